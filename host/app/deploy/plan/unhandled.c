#include "app/deploy/plan/unhandled.h"

#include "app/deploy/facts/progress.h"
#include "app/deploy/facts/type_change.h"

#include <stdio.h>
#include <stdlib.h>

/* A row's name has the consumer's id, its epoch and the source, so a seek
 * backward outdates it. The key is the type, and the value "AFTER UPTO". */
#define KIND "passed-type"
#define OPEN INT64_MAX

struct ranges {
    struct progress progress;
    char name[128];
    struct state_row *rows;
    size_t count;
};

static enum status read_ranges(const struct moves *m, const struct party *p,
                               size_t source, struct ranges *r,
                               struct diag *diag)
{
    enum status status;

    *r = (struct ranges){.progress = {.app = m->app,
                                      .d = declaration_source(p->d, source),
                                      .own_key = p->former.own_key}};
    if (!p->former.known || !progress_can_search(p->d->sources[source]))
        return STATUS_OK;
    (void)snprintf(r->name, sizeof(r->name), "%s %lld %s", p->row.id,
                   (long long)p->row.epoch, p->d->sources[source]);
    status = state_table_list(m->state, KIND, r->name, m->arena, &r->rows,
                              &r->count, diag);
    if (status != STATUS_OK ||
        (r->count == 0 && strcmp(p->former.owner.version, p->d->version) == 0))
        return status;
    return progress_read(&r->progress, p->row.id, m->arena, diag);
}

/* Returns whether the range is open. It then ends at the highest checkpoint. */
static bool range_of(const struct ranges *r, size_t i, int64_t *after,
                     int64_t *upto)
{
    char *rest;

    *after = strtoll(r->rows[i].value, &rest, 10);
    *upto = strtoll(rest, NULL, 10);
    if (*upto != OPEN)
        return false;
    *upto = checkpoints_highest(&r->progress.checkpoints);
    return true;
}

static bool goes_back(const struct moves *m, const struct party *p)
{
    return p->former.ntypes > p->former.nread ||
           (m->release.number > 0 && m->release.number < p->former.release);
}

static bool is_dropped(const struct moves *m, const struct party *p,
                       struct text type)
{
    return !type_change_handles(p->d, type) &&
           !moves_involve(m, p->d->name, type);
}

static enum status report_passed(struct plan *plan, const struct ranges *r,
                                 const char *title, struct diag *diag)
{
    const struct declaration *d = r->progress.d;
    struct buffer seek = BUFFER_EMPTY;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < r->count; i++) {
        const struct text type = text_of(r->rows[i].key);
        int64_t after, upto, first;

        (void)range_of(r, i, &after, &upto);
        status = progress_find(&r->progress, &type, 1, PROGRESS_ALL, after,
                               upto, &first, diag);
        buffer_clear(&seek);
        if (d->kind != DECLARATION_SAGA)
            buffer_printf(
                &seek,
                ", or pause it, run `moontide seek %s %lld%s%s` and resume it, "
                "which also repeats its other events since then",
                d->name, (long long)first - 1,
                d->nsources > 1 ? " --source " : "",
                d->nsources > 1 ? d->source : "");
        if (status == STATUS_OK && first <= upto)
            plan_add(
                plan, CHANGE_UNHANDLED, d->name,
                "%s has passed events of type '%s' without a handler after a "
                "rollback, between positions %lld and %lld of %s; "
                "deploy the handler, and then write those events again%s; "
                "deploying with `moontide reload --accept` ends this warning",
                title, type.data, (long long)first, (long long)upto, d->source,
                buffer_text(&seek).data);
    }
    buffer_free(&seek);
    return status;
}

enum status unhandled_inspect(struct plan *plan, const struct declaration *d,
                              const char *title, struct diag *diag)
{
    const struct moves *m = &plan->moves;
    const struct party *p = NULL;
    struct text named = TEXT_NONE;
    bool waiting = false, further = false;
    enum status status = STATUS_OK;

    for (size_t i = 0; i < m->nparties; i++)
        p = m->parties[i].d == d ? &m->parties[i] : p;
    if (p == NULL)
        return STATUS_OK;
    for (size_t i = 0; status == STATUS_OK && i < d->nsources; i++) {
        struct ranges r;

        status = read_ranges(m, p, i, &r, diag);
        if (status == STATUS_OK)
            status = report_passed(plan, &r, title, diag);
        for (size_t t = 0; status == STATUS_OK && t < p->former.ntypes; t++) {
            const struct text type = p->former.types[t];
            /* Without a host, the mark stays below the latest events. */
            const int64_t end = r.progress.mark.end;
            int64_t first;

            if (!is_dropped(m, p, type))
                continue;
            status = progress_find_unread(&r.progress, type, end, &first, diag);
            waiting |= first <= end;
            named = named.data == NULL ? type : named;
            further |= !text_equal(named, type);
        }
    }
    if (p->former.known && !predecessor_reads_same(&p->former, d))
        plan_add(plan, CHANGE_UNHANDLED, d->name,
                 "%s reads other sources or aggregates, so it no longer "
                 "handles the messages that only the former ones have",
                 title);
    else if (named.data != NULL && (waiting || goes_back(m, p)))
        plan_add(plan, CHANGE_UNHANDLED, d->name,
                 "%s no longer handles '" TEXT_FORMAT
                 "'%s, so it passes such events%s; deploying the handler again "
                 "will not apply them",
                 title, TEXT_ARGS(named), further ? " and further types" : "",
                 waiting ? ", of which some are waiting" : "");
    return status;
}

static enum status put(const struct moves *m, const struct ranges *r,
                       const char *type, int64_t after, int64_t upto,
                       struct diag *diag)
{
    char value[48];

    (void)snprintf(value, sizeof(value), "%lld %lld", (long long)after,
                   (long long)upto);
    return state_table_put(m->state, KIND, r->name, type, value, diag);
}

static enum status record(const struct moves *m, const struct party *p,
                          size_t source, bool accept, struct diag *diag)
{
    struct ranges r;
    int64_t after, upto;
    enum status status = read_ranges(m, p, source, &r, diag);

    for (size_t i = 0; status == STATUS_OK && i < r.count; i++)
        if (accept)
            status = state_table_delete(m->state, KIND, r.name, r.rows[i].key,
                                        diag);
        else if (range_of(&r, i, &after, &upto) &&
                 type_change_handles(p->d, text_of(r.rows[i].key)))
            status = put(m, &r, r.rows[i].key, after, upto, diag);
    for (size_t t = 0; status == STATUS_OK && t < p->former.ntypes; t++) {
        const struct text type = p->former.types[t];

        if (!r.progress.subscribed || !goes_back(m, p) ||
            !is_dropped(m, p, type))
            continue;
        status = progress_find_unread(&r.progress, type, r.progress.mark.mark,
                                      &after, diag);
        if (status == STATUS_OK)
            status = put(m, &r, type.data, after - 1, OPEN, diag);
    }
    return status;
}

enum status unhandled_record(const struct moves *m, bool accept,
                             struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; m->state->writable && i < m->nparties; i++) {
        const struct party *p = &m->parties[i];

        for (size_t s = 0;
             status == STATUS_OK && p->d != NULL && s < p->d->nsources; s++)
            status = record(m, p, s, accept, diag);
    }
    return status;
}
