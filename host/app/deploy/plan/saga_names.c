#include "app/deploy/plan/saga_names.h"

#include "app/deploy/facts/formats.h"
#include "app/deploy/facts/removed_deadlines.h"
#include "app/deploy/facts/step_order.h"
#include "app/deploy/plan/undeclared.h"
#include "model/saga/saga_association_store.h"
#include "model/saga/saga_declared.h"
#include "model/saga/saga_table.h"
#include "sql_statements.h"

#include <inttypes.h>

/* Waiting work loses nothing, so it must not prevent a rollback. */
static enum change unless_rollback(const struct saga_names *s,
                                   enum change change)
{
    return s->plan->lineage.goes_back ? CHANGE_UNHANDLED : change;
}

static bool removes_step(const struct saga_names *s)
{
    const struct formats steps = formats_read(
        &s->plan->previous, s->stored->name, FORMATS_STEPS, &s->plan->arena);
    size_t kept = 0;

    for (size_t i = 0; i < s->stored->nsteps; i++)
        kept += formats_get(&steps, s->stored->steps[i].name) != NULL;
    return !steps.known || 2 * kept < steps.count;
}

static enum status check_steps(const struct saga_names *s, struct diag *diag)
{
    struct plan *plan = s->plan;
    struct saga_declared steps = {.db = plan->app->db,
                                  .names = &plan->app->settings->names,
                                  .declaration = s->stored};
    enum status status = saga_declared_inspect(&steps, diag);

    if (steps.missing.len > 0)
        plan_add(plan, CHANGE_STEP, s->name, "%s would stall: %s", s->title,
                 steps.missing.data);
    else if (steps.suspended.len > 0 && removes_step(s))
        plan_add(plan, unless_rollback(s, CHANGE_STRANDED), s->name, "%s: %s",
                 s->title, steps.suspended.data);
    saga_declared_free(&steps);
    return status;
}

/* `status` reports these sagas as a problem of their own. */
static enum status check_order(const struct saga_names *s, struct diag *diag)
{
    struct plan *plan = s->plan;
    const struct state_row order = step_order_entry(&plan->previous, s->stored,
                                                    &plan->arena);

    if (plan->for_status)
        return STATUS_OK;
    return plan_take(plan, CHANGE_STRANDED, s->name,
                     step_order_check(plan->app, s->stored, order.value, diag),
                     diag);
}

static bool accepts(const struct saga_names *s, const struct text *replies,
                    size_t count, struct text type)
{
    for (size_t i = 0; i < count; i++)
        if (text_equal(replies[i], type))
            return true;
    return event_types_lead(script_event_types(s->plan->script), type, replies,
                            count);
}

static bool loses_reply(const struct saga_names *s, struct text step,
                        struct text type)
{
    for (size_t i = 0; i < s->stored->nsteps; i++) {
        const struct saga_step_rule *r = &s->stored->steps[i];

        if (text_equal(r->name, step))
            return !accepts(s, r->forward.succeeds, r->forward.nsucceeds,
                            type) &&
                   !accepts(s, r->fails, r->nfails, type) &&
                   !accepts(s, r->back.succeeds, r->back.nsucceeds, type);
    }
    return false;
}

/* Without the list of confirmations, the reply may answer either message. */
static enum status count_awaiting(const struct saga_names *s, struct text step,
                                  struct text type, int64_t *awaiting,
                                  struct diag *diag)
{
    struct plan *plan = s->plan;
    const struct declaration without_steps = {.name = s->stored->name};
    const struct formats back = formats_read(
        &plan->previous, s->stored->name, FORMATS_CONFIRMATIONS, &plan->arena);
    const bool confirms = formats_get(&back, type) != NULL;
    struct saga_need *needs;
    size_t count;
    enum status status = saga_declared_needs(
        plan->app->db, &without_steps, &plan->arena, &needs, &count, diag);

    for (size_t i = 0; i < count; i++)
        if (text_equal(needs[i].step, step) &&
            ((needs[i].awaits_reply && !confirms) ||
             (needs[i].awaits_confirmation && (confirms || !back.known))))
            *awaiting += needs[i].count;
    return status;
}

/* check_steps covers the replies of a removed step. */
static enum status check_replies(const struct saga_names *s, struct diag *diag)
{
    size_t count;
    const struct text *pairs = manifest_list_read(s->replies, &s->plan->arena,
                                                  &count);
    enum status status = STATUS_OK;
    int64_t active = -1;

    for (size_t i = 0; status == STATUS_OK && i + 1 < count; i += 2) {
        int64_t awaiting = 0;

        if (!loses_reply(s, pairs[i], pairs[i + 1]))
            continue;
        if (active < 0)
            status = undeclared_sagas(s->plan->app, CONSUMER_TYPE_SAGA,
                                      s->stored->name, &active, diag);
        if (status == STATUS_OK)
            status = count_awaiting(s, pairs[i], pairs[i + 1], &awaiting, diag);
        if (status == STATUS_OK && awaiting > 0)
            plan_add(s->plan, CHANGE_STRANDED, s->name,
                     "%s: its step '" TEXT_FORMAT
                     "' no longer accepts the reply '" TEXT_FORMAT
                     "', which %" PRId64
                     " %s; keep the step as it was until the replies have "
                     "arrived, or drop them with `moontide deploy --accept`",
                     s->title, TEXT_ARGS(pairs[i]), TEXT_ARGS(pairs[i + 1]),
                     awaiting, awaiting == 1 ? "saga awaits" : "sagas await");
        else if (status == STATUS_OK && active > 0)
            plan_add(
                s->plan, CHANGE_UNHANDLED, s->name,
                "%s has %" PRId64 " in progress, and its step '" TEXT_FORMAT
                "' no longer accepts the reply '" TEXT_FORMAT
                "'; a saga that awaits this reply would time out, so keep "
                "it listed until they have ended",
                s->title, active, TEXT_ARGS(pairs[i]), TEXT_ARGS(pairs[i + 1]));
    }
    return status;
}

/* Only the former kind can finish a message that it has begun. check_replies
 * covers a message that was published. */
static enum status check_kind(const struct saga_names *s,
                              const struct saga_step_rule *r, bool back,
                              const struct formats *kinds, struct diag *diag)
{
    const struct declaration without_steps = {.name = s->stored->name};
    const char *was = formats_get(kinds, r->name);
    const char *kind = formats_kind(back ? &r->back : &r->forward);
    struct saga_need *needs;
    size_t count;
    int64_t awaiting = 0;
    enum status status;

    if (was == NULL || kind == NULL || strcmp(was, kind) == 0 ||
        strcmp(was, "to") == 0)
        return STATUS_OK;
    status = saga_declared_needs(s->plan->app->db, &without_steps,
                                 &s->plan->arena, &needs, &count, diag);
    for (size_t i = 0; i < count; i++)
        if (text_equal(needs[i].step, r->name) &&
            (back ? needs[i].awaits_confirmation : needs[i].awaits_reply))
            awaiting += needs[i].count;
    if (status == STATUS_OK && awaiting > 0)
        plan_add(s->plan, CHANGE_STRANDED, s->name,
                 "%s: %s '" TEXT_FORMAT
                 "' changes from `%s` to `%s` while %" PRId64
                 " %s it; keep `%s` until none does, or add a step with "
                 "another name",
                 s->title, back ? "the compensation of its step" : "its step",
                 TEXT_ARGS(r->name), was, kind, awaiting,
                 awaiting == 1 ? "saga awaits" : "sagas await", was);
    return status;
}

static enum status check_kinds(const struct saga_names *s, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (int back = 0; back < 2; back++) {
        const struct formats kinds = formats_read(
            &s->plan->previous, s->stored->name,
            back ? FORMATS_BACK_KINDS : FORMATS_KINDS, &s->plan->arena);

        for (size_t i = 0; status == STATUS_OK && i < s->stored->nsteps; i++)
            status = check_kind(s, &s->stored->steps[i], back, &kinds, diag);
    }
    return status;
}

/* The timeout of a request is called HANDLER#COMMAND_ID. */
static enum status count_deadlines(const struct saga_names *s,
                                   struct text handler, int64_t *count,
                                   struct diag *diag)
{
    struct application *app = s->plan->app;
    struct buffer pattern = BUFFER_EMPTY;
    bool found;
    enum status status;

    for (size_t i = 0; i < handler.len; i++) {
        if (strchr("!%_", handler.data[i]) != NULL)
            buffer_append_char(&pattern, '!');
        buffer_append_char(&pattern, handler.data[i]);
    }
    buffer_append_string(&pattern, "#________-____-____-____-____________");
    status = db_query_int64(app->db,
                            SQL(DEADLINE_NAMED, db_string(s->stored->name),
                                db_text_value(handler),
                                db_string(pattern.data)),
                            count, &found, diag);
    buffer_free(&pattern);
    return status;
}

/* Only the removal itself needs --accept, and not each later deployment. */
static enum status check_deadlines(const struct saga_names *s,
                                   struct diag *diag)
{
    struct plan *plan = s->plan;
    const struct removed_deadlines removed = removed_deadlines_of(
        &plan->previous, s->stored, &plan->arena);
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < removed.count; i++) {
        const bool earlier = i < removed.nearlier;
        const enum change change = earlier
                                       ? CHANGE_UNHANDLED
                                       : unless_rollback(s, CHANGE_DEADLINE);
        int64_t count = 0;

        status = count_deadlines(s, removed.names[i], &count, diag);
        if (count == 0)
            continue;
        plan_add(plan, change, s->name,
                 "%s has %" PRId64 " waiting deadline%s called '" TEXT_FORMAT
                 "', but no longer a handler for that name; such deadlines "
                 "wait until the "
                 "handler returns, or until `moontide deadlines delete`%s",
                 s->title, count, count == 1 ? "" : "s",
                 TEXT_ARGS(removed.names[i]),
                 change == CHANGE_DEADLINE ? "; to remove the handler anyway, "
                                             "run `moontide deploy --accept`"
                                           : "");
        plan->findings[plan->count - 1].is_in_effect = earlier;
    }
    return status;
}

/* This reads all associations, which is too much for `status`. */
static enum status check_associations(const struct saga_names *s,
                                      struct diag *diag)
{
    struct application *app = s->plan->app;

    if (s->stored->nassociations == 0 || s->plan->for_status)
        return STATUS_OK;
    return plan_take(s->plan, CHANGE_ASSOCIATION, s->name,
                     saga_association_store_check(app->db, s->stored, diag),
                     diag);
}

struct old_states {
    int64_t count, lowest;
};

static enum status take_old(void *arg, struct db_rows *row, struct diag *diag)
{
    struct old_states *old = arg;

    (void)diag;
    old->count = db_get_int64(row, 0);
    old->lowest = old->count > 0 ? db_get_int64(row, 1) : 0;
    return STATUS_OK;
}

/* A completed saga with steps still compensates a late success. */
static enum status count_states(struct application *app,
                                const struct declaration *d,
                                enum sql_statement beyond, int revision,
                                struct old_states *old, struct diag *diag)
{
    return db_rows_each(
        app->db,
        DB_BIND(saga_table_sql(app->db, text_of(d->name), beyond),
                db_string(d->name), db_integer(revision),
                db_integer(d->nsteps > 0)),
        take_old, old, diag);
}

/* This may read all instances, which is too much for `status`. */
static enum status check_revisions(const struct saga_names *s,
                                   struct diag *diag)
{
    struct application *app = s->plan->app;
    const struct declaration *d = s->stored;
    const struct consumer_name name = {CONSUMER_TYPE_SAGA, d->name};
    struct old_states old = {0, 0};
    struct consumer_row row = {.exists = false};
    enum status status = s->plan->for_status
                             ? STATUS_OK
                             : registry_read(app->db, &name, &row, diag);

    if (status == STATUS_OK && row.exists && d->state_oldest > 0)
        status = count_states(app, d, SQL_SAGA_REVISIONS_OLDER, d->state_oldest,
                              &old, diag);
    if (status == STATUS_OK && row.exists && old.count == 0)
        status = count_states(app, d, SQL_SAGA_REVISIONS_NEWER,
                              d->state_revision, &old, diag);
    if (old.count > 0 && old.lowest < d->state_oldest)
        plan_add(s->plan, CHANGE_STATE, s->name,
                 "%s cannot read the state of %" PRId64
                 " saga%s, so their messages would fail; add the upcast steps "
                 "from upcast[%" PRId64 "] on",
                 s->title, old.count, old.count == 1 ? "" : "s", old.lowest);
    else if (old.count > 0)
        plan_add(s->plan, CHANGE_STATE, s->name,
                 "%s has revision %d, so %" PRId64
                 " saga%s with a newer state would wait; deploy scripts that "
                 "know revision %" PRId64,
                 s->title, d->state_revision, old.count,
                 old.count == 1 ? "" : "s", old.lowest);
    return status;
}

enum status saga_names_inspect(const struct saga_names *saga, struct diag *diag)
{
    enum status status = check_steps(saga, diag);

    if (status == STATUS_OK)
        status = check_order(saga, diag);
    if (status == STATUS_OK)
        status = check_replies(saga, diag);
    if (status == STATUS_OK)
        status = check_kinds(saga, diag);
    if (status == STATUS_OK)
        status = check_deadlines(saga, diag);
    if (status == STATUS_OK)
        status = check_associations(saga, diag);
    return status == STATUS_OK ? check_revisions(saga, diag) : status;
}
