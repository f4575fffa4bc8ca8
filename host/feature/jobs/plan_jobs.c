#include "feature/jobs/plan_jobs.h"

#include "app/typed_events.h"
#include "feature/jobs/job_gaps.h"
#include "feature/jobs/job_upkeep.h"
#include "feature/jobs/job_view.h"
#include "feature/jobs/schedules.h"
#include "feature/jobs/status_jobs.h"
#include "model/saga/saga_round.h"

static void add_listener(struct plan *plan, const struct declaration *d,
                         const struct job_heads *heads)
{
    const bool is_call = d->delivery.saga != NULL;

    for (size_t i = 0; i < heads->count; i++)
        if (job_belongs_to(heads->items[i].listener, d)) {
            plan_add(plan, CHANGE_RENAMED, d->name,
                     "%s:%d: %s '%s' takes over the jobs of '%s'", d->file,
                     d->line, is_call ? "call" : "listener", d->name,
                     heads->items[i].listener);
            return;
        }
    if (is_call)
        plan_add(plan, CHANGE_ADDED, d->name,
                 "%s:%d: step '%s' of saga '%s' has a new call, '%s'", d->file,
                 d->line, d->delivery.step, d->delivery.saga, d->name);
    else
        plan_add(plan, CHANGE_ADDED, d->name,
                 "%s:%d: listener '%s' is new, and gets jobs for later events",
                 d->file, d->line, d->name);
}

static enum status add_removed(struct plan *plan, const struct typed_env *env,
                               const char *name, struct diag *diag)
{
    struct job_page calls = {.limit = 1};
    const enum status status = job_view_page(
        env, &(struct job_filter){.listener = name, .type = SAGA_ROUND_CALL},
        &calls, diag);

    if (calls.jobs.count > 0)
        plan_add(plan, CHANGE_REMOVED, name,
                 "call '%s' has unfinished jobs, but these scripts do not "
                 "declare it; keep the call while sagas await it, and if "
                 "its saga was renamed, set the saga's renamed_from; see "
                 "`moontide jobs --listener %s`",
                 name, name);
    else
        plan_add(plan, CHANGE_REMOVED, name,
                 "listener '%s' has unfinished jobs, but these scripts do not "
                 "declare it; if it was renamed, set renamed_from, and "
                 "otherwise see `moontide jobs --listener %s`",
                 name, name);
    return status;
}

static bool has_listener(const struct event_types *types, const char *name)
{
    for (size_t i = 0; i < types->nlisteners; i++)
        if (types->listeners[i].delivery.mode == DELIVERY_DEFERRED &&
            job_belongs_to(name, &types->listeners[i]))
            return true;
    return false;
}

/* Old hosts create the jobs of their own listeners and of the newest ones. */
static void warn_of_successor(struct plan *plan, const struct typed_env *env,
                              const struct job_loss *loss)
{
    const struct declaration *d = loss->successor;
    const char *former = loss->route.listener.name;
    const bool stays = has_listener(env->types, former);

    plan_add(plan, CHANGE_MOVED, d->name,
             "%s:%d: deferred listener '%s' replaces '%s' for events of type "
             "'%s', so both get a job for each event that a host with the "
             "previous scripts emits; %s",
             d->file, d->line, d->name, former, loss->route.type,
             stays ? "if they do the same work, stop those hosts first"
                   : "if it is the same listener, set renamed_from");
}

static void warn_of_gap(void *plan, const char *listener, const char *sentence)
{
    plan_add(plan, CHANGE_UNHANDLED, listener, "%s", sentence);
}

static enum status warn_of_routes(struct plan *plan,
                                  const struct typed_env *env,
                                  struct diag *diag)
{
    struct job_losses losses;
    enum status status = job_gaps_losses(env, &plan->state, &losses, diag);

    for (size_t i = 0; status == STATUS_OK && i < losses.count; i++) {
        const struct job_route *lost = &losses.items[i].route;

        if (losses.items[i].successor != NULL)
            warn_of_successor(plan, env, &losses.items[i]);
        if (release_goes_back(
                &plan->release,
                release_of_name(&plan->previous, lost->listener.name)))
            plan_add(
                plan, CHANGE_UNHANDLED, lost->listener.name,
                "deferred listener '%s' gets no jobs for events of type '%s' "
                "after this rollback, and its return will not create them; "
                "keep the listener in the scripts if it must miss none",
                lost->listener.name, lost->type);
    }
    return status == STATUS_OK
               ? job_gaps_preview(env, &plan->state, warn_of_gap, plan, diag)
               : status;
}

enum status plan_jobs_listeners(struct plan *plan, struct diag *diag)
{
    const struct typed_env env = typed_events_env(plan->app, plan->script,
                                                  &plan->arena);
    struct job_heads heads = {.count = 0};
    enum status status = STATUS_OK;

    if (plan->for_status) /* it reports the blocked jobs itself */
        return STATUS_OK;
    status = job_store_heads(&env, &heads, diag);
    for (size_t i = 0; status == STATUS_OK && i < env.types->nlisteners; i++) {
        const struct declaration *d = &env.types->listeners[i];

        if (d->delivery.mode == DELIVERY_DEFERRED &&
            job_upkeep_head(&heads, d->name) == NULL)
            add_listener(plan, d, &heads);
    }
    for (size_t i = 0; status == STATUS_OK && i < heads.count; i++) {
        const char *name = heads.items[i].listener;

        if (job_upkeep_has_jobs(&heads.items[i]) &&
            !has_listener(env.types, name))
            status = add_removed(plan, &env, name, diag);
    }
    return status == STATUS_OK ? warn_of_routes(plan, &env, diag) : status;
}

static void add_removed_schedules(struct plan *plan,
                                  const struct schedule_rows *rows)
{
    const struct schedule_declarations *list = script_schedules(plan->script);

    for (size_t r = 0; r < rows->count; r++) {
        const struct schedule_row *row = &rows->items[r];
        bool declared = false;

        for (size_t i = 0; i < list->count; i++)
            declared |= schedules_row(plan->script, &list->items[i], rows) ==
                        row;
        if (!declared)
            plan_add(plan, CHANGE_SCHEDULE, row->name,
                     "schedule '%s' is not declared, so these scripts do not "
                     "fire it",
                     row->name);
    }
}

enum status plan_jobs_schedules(struct plan *plan, struct diag *diag)
{
    const struct schedule_declarations *list = script_schedules(plan->script);
    const struct typed_env env = typed_events_env(plan->app, plan->script,
                                                  &plan->arena);
    struct schedule_rows rows = {.count = 0};
    enum status status = STATUS_OK;

    if (plan->report != NULL && !plan->report->alone)
        rows = status_jobs_of(plan->report)->intake.stored;
    else
        status = schedule_store_list(&env, &rows, diag);
    add_removed_schedules(plan, &rows);
    for (size_t i = 0; status == STATUS_OK && i < list->count; i++) {
        const struct schedule_declaration *s = &list->items[i];
        const struct schedule_row *row = schedules_row(plan->script, s, &rows);
        int64_t next;

        if (row == NULL || strcmp(row->definition, s->digest) != 0) {
            plan_add(plan, CHANGE_SCHEDULE, s->name, "%s:%d: schedule '%s' %s",
                     s->file, s->line, s->name,
                     row == NULL                       ? "is new"
                     : strcmp(row->name, s->name) != 0 ? "is renamed"
                                                       : "has changed");
            continue;
        }
        if (row->next_at == CLOCK_MAX)
            continue;
        status = script_schedule_next(plan->script, s, row->next_at - 1, &next,
                                      diag);
        if (status == STATUS_OK && next != row->next_at)
            plan_add(plan, CHANGE_TIME_ZONE, s->name,
                     "%s:%d: schedule '%s' gets another due time, because the "
                     "rules of its time zone differ from those of the last "
                     "host; keep tzdata the same on all hosts",
                     s->file, s->line, s->name);
    }
    return status;
}
