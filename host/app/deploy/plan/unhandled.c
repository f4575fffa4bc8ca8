#include "app/deploy/plan/unhandled.h"

#include "app/deploy/facts/dropped_types.h"
#include "app/deploy/facts/progress.h"
#include "app/deploy/plan/returning.h"
#include "engine/rows/missed_range.h"

/* A range can grow without limit, so only `moontide plan` searches more than
 * this many of its positions. */
#define SEARCHED_POSITIONS 1000

static int64_t span_of(const struct plan *plan)
{
    return plan->occasion == PLAN_PREVIEW && !plan->for_status
               ? INT64_MAX
               : SEARCHED_POSITIONS;
}

/* Finds the first position up to `upto` that may hold a missed event. */
static enum status find_first(const struct progress *s,
                              const struct missed_range *r, int64_t upto,
                              int64_t *first, struct diag *diag)
{
    struct progress left = *s;
    int64_t unread = 0;
    enum status status = progress_find(s, &r->type, 1, PROGRESS_ALL, r->after,
                                       upto, first, diag);

    if (status != STATUS_OK || *first > upto || r->phase == MISSED_INEXACT ||
        *first > checkpoints_highest(&r->left.at))
        return status;
    left.checkpoints = r->left.at;
    left.own_key = r->left.key != MISSED_STREAM_KEY;
    status = progress_find_unread(&left, r->type, upto, &unread, diag);
    *first = unread > *first ? unread : *first;
    return status;
}

static void write_remedy(const struct declaration *d, bool exact, int64_t first,
                         struct buffer *text)
{
    if (exact) {
        buffer_append_string(
            text,
            "they become dead letters when it runs with the handler again");
        return;
    }
    buffer_append_string(
        text, "deploy the handler, and then write those events again");
    if (d->kind != DECLARATION_SAGA)
        buffer_printf(
            text,
            ", or pause it, run `moontide seek %s %lld%s%s` and resume it, "
            "which also repeats its other events since then",
            d->name, (long long)first - 1, d->nsources > 1 ? " --source " : "",
            d->nsources > 1 ? d->source : "");
    buffer_append_string(
        text, "; deploying with `moontide reload --accept` ends this warning");
}

static enum status report_range(struct plan *plan, const struct progress *s,
                                const struct missed_range *r, const char *title,
                                struct diag *diag)
{
    const int64_t upto = r->upto == MISSED_NO_END
                             ? checkpoints_highest(&s->checkpoints)
                             : r->upto;
    const bool whole = upto - r->after <= span_of(plan);
    const int64_t searched = whole ? upto : r->after + SEARCHED_POSITIONS;
    struct buffer remedy = BUFFER_EMPTY;
    int64_t first;
    enum status status = find_first(s, r, searched, &first, diag);

    if (status != STATUS_OK || first > upto)
        return status;
    write_remedy(s->d, r->phase != MISSED_INEXACT, first, &remedy);
    plan_add(plan, CHANGE_UNHANDLED, s->d->name,
             "%s %s passed events of type '%s' without a handler%s, "
             "between positions %lld and %lld of %s%s; %s",
             title,
             first <= searched && progress_can_search(s->d->source) &&
                     !missed_range_is_wildcard(r)
                 ? "has"
                 : "may have",
             r->type.data,
             missed_range_is_ordinary(r) ? "" : " after a rollback",
             (long long)first, (long long)upto, s->d->source,
             first > searched ? " (`moontide plan` searches for them)" : "",
             remedy.data);
    plan->findings[plan->count - 1].is_in_effect = true;
    buffer_free(&remedy);
    return STATUS_OK;
}

/* Reports the source's ranges. Sets *waiting if it has unread events of a
 * dropped type. */
static enum status inspect_source(struct plan *plan, const struct party *p,
                                  size_t source, const char *title,
                                  bool *waiting, struct diag *diag)
{
    const struct moves *m = &plan->moves;
    struct progress s = {.app = plan->app,
                         .d = declaration_source(p->d, source),
                         .own_key = p->former.own_key};
    const struct aggregate_set declared = scope_declared(p->d, s.d->source);
    struct aggregate_set searched = declared;
    struct missed_ranges ranges = {&plan->state, &p->row, s.d->source,
                                   .arena = m->arena};
    enum status status = missed_ranges_read_all(&ranges, diag);

    s.aggregates = &searched;
    if (status == STATUS_OK && ranges.count > 0)
        status = progress_read(&s, p->row.id, m->arena, diag);
    if (status == STATUS_OK)
        status = returning_inspect(plan, p, &s, &ranges, span_of(plan), title,
                                   diag);
    for (size_t i = 0; status == STATUS_OK && i < ranges.count; i++) {
        struct missed_range *r = &ranges.list[i];

        /* Removing a handler is ordinary, and no cause for a warning. */
        if ((r->phase == MISSED_OPEN && missed_range_is_ordinary(r)) ||
            (r->deferred && p->former.owner.role == OWNER_ANY))
            continue;
        if (r->deferred ||
            dropped_types_only_warns(&p->former, r, s.d->source, m->arena))
            r->phase = MISSED_INEXACT;
        searched = aggregate_set_both(declared, r->aggregates, m->arena);
        status = report_range(plan, &s, r, title, diag);
    }
    for (size_t t = 0; status == STATUS_OK && t < p->former.ntypes; t++) {
        int64_t first = INT64_MAX;

        searched = aggregate_set_both(
            declared,
            dropped_types_aggregates(m, p, p->former.types[t], s.d->source),
            m->arena);
        if (aggregate_set_is_empty(searched))
            continue;
        if (!s.subscribed)
            status = progress_read(&s, p->row.id, m->arena, diag);
        /* Without a host, the mark stays below the latest events. */
        if (status == STATUS_OK)
            status = progress_find_unread(&s, p->former.types[t], s.mark.end,
                                          &first, diag);
        *waiting |= first <= s.mark.end;
    }
    return status;
}

static const struct party *party_of(const struct moves *m,
                                    const struct declaration *d)
{
    for (size_t i = 0; i < m->nparties; i++)
        if (m->parties[i].d == d)
            return &m->parties[i];
    return NULL;
}

const char *unhandled_types(struct plan *plan, const struct declaration *d)
{
    const struct party *p = party_of(&plan->moves, d);
    struct buffer list = BUFFER_EMPTY;
    const char *kept;

    for (size_t t = 0; p != NULL && t < p->former.ntypes; t++)
        if (dropped_types_include(&plan->moves, p, p->former.types[t]))
            buffer_printf(&list, "%s'" TEXT_FORMAT "'",
                          list.len > 0 ? ", " : "",
                          TEXT_ARGS(p->former.types[t]));
    kept = arena_string(&plan->arena, buffer_text(&list));
    buffer_free(&list);
    return kept;
}

enum status unhandled_inspect(struct plan *plan, const struct declaration *d,
                              const char *title, struct diag *diag)
{
    const struct moves *m = &plan->moves;
    const struct party *p = party_of(m, d);
    const char *dropped = unhandled_types(plan, d);
    bool waiting = false;
    enum status status = STATUS_OK;

    if (p == NULL || !p->row.exists)
        return STATUS_OK;
    for (size_t i = 0; status == STATUS_OK && i < d->nsources; i++)
        status = inspect_source(plan, p, i, title, &waiting, diag);
    if (p->former.known && !predecessor_reads_same(&p->former, d))
        plan_add(plan, CHANGE_UNHANDLED, d->name,
                 "%s reads other sources or aggregates, so it no longer "
                 "handles the messages that only the former ones have",
                 title);
    else if (*dropped != '\0' &&
             (waiting || dropped_types_by_rollback(&m->release, &p->former, d)))
        plan_add(plan, CHANGE_UNHANDLED, d->name,
                 "%s no longer handles %s, so it passes such events%s; %s",
                 title, dropped, waiting ? ", of which some are waiting" : "",
                 dropped_types_by_rollback(&m->release, &p->former, d)
                     ? "they become dead letters when the handler returns"
                 : m->keep_missed > 0
                     ? "they become dead letters if the handler returns within "
                       "deploy.keep_missed"
                     : "deploying the handler again will not apply them");
    return status;
}
