#include "app/deploy/plan/plan_sagas.h"

#include "app/deploy/facts/event_search.h"
#include "app/deploy/facts/formats.h"
#include "app/deploy/facts/progress.h"
#include "model/saga/saga_steps.h"

/* The stored types that start a saga, directly or after an upcast step. */
static struct event_filter start_filter(struct plan *plan,
                                        const struct declaration *d)
{
    const struct event_types *declared = script_event_types(plan->script);
    struct text *types = arena_alloc(&plan->arena, d->nstored * sizeof(*types));
    size_t count = 0;

    for (size_t i = 0; i < d->nstored; i++)
        if (i < d->ntypes
                ? d->starts[i]
                : event_types_lead(declared, d->stored[i], types, count))
            types[count++] = d->stored[i];
    return progress_filter(&(struct progress){.d = d}, types, count);
}

static enum status warn_of_past(struct plan *plan, const struct declaration *d,
                                struct diag *diag)
{
    struct event_search search = {
        .app = plan->app, .topic = d->source, .filter = start_filter(plan, d)};
    enum status status;

    if (!progress_can_search(d->source))
        return STATUS_OK;
    status = db_begin_read(plan->app->db, diag);
    if (status == STATUS_OK)
        status = event_search_after(&search, 0, EVENT_SEARCH_ALL, diag);
    db_rollback(plan->app->db);
    if (search.found > 0)
        plan_add(plan, CHANGE_PAST_EVENTS, d->name,
                 "%s:%d: saga '%s' is new, and will act on past events, from "
                 "position %lld of %s; set start = \"now\" to skip them, or "
                 "start = \"beginning\" to confirm",
                 d->file, d->line, d->name, (long long)search.found, d->source);
    return status;
}

void plan_sagas_inspect_payloads(struct plan *plan, const struct declaration *d,
                                 const char *stored_name)
{
    const struct formats members = formats_read(
        &plan->previous, stored_name, FORMATS_ID_MEMBERS, &plan->arena);

    for (size_t i = 0; i < 2 * d->nsteps; i++) {
        const struct saga_step_message *m = i % 2 ? &d->steps[i / 2].back
                                                  : &d->steps[i / 2].forward;
        const char *was = m->id_member.data != NULL
                              ? formats_get(&members, m->command)
                              : NULL;

        if (was != NULL && !text_equal(text_of(was), m->id_member))
            plan_add(
                plan, CHANGE_STEP_PAYLOAD, d->name,
                "%s:%d: the new id function of saga '%s' renames the member "
                "'%s' to '" TEXT_FORMAT "' in the payload of '" TEXT_FORMAT
                "'; to keep the name, give that command a `message` function",
                d->file, d->line, d->name, was, TEXT_ARGS(m->id_member),
                TEXT_ARGS(m->command));
    }
}

static enum status inspect(struct plan *plan, const struct declaration *d,
                           struct diag *diag)
{
    /* At a start, the saga itself warns. */
    const bool searches = !d->states_start && !plan->for_status &&
                          plan->occasion != PLAN_START &&
                          plan_has(plan, CHANGE_ADDED, d->name);
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && searches && i < d->nsources; i++)
        status = warn_of_past(plan, declaration_source(d, i), diag);
    return status;
}

enum status plan_sagas(struct plan *plan, struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_declarations(plan->script, &count);
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        if (list[i].kind == DECLARATION_SAGA)
            status = inspect(plan, &list[i], diag);
    return status;
}
