#include "feature/jobs/plan_jobs.h"

#include "app/typed_events.h"
#include "base/json.h"
#include "base/shell.h"
#include "feature/jobs/job_subscribe.h"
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

/* Whether the listener newly gets the jobs of this type. */
static bool gains(const struct job_fates *fates, const struct declaration *d,
                  const char *type)
{
    for (size_t i = 0; i < fates->count; i++)
        if (fates->items[i].listener == d &&
            fates->items[i].stored.release != NULL &&
            strcmp(fates->items[i].stored.type, type) == 0)
            return false;
    return d->delivery.mode == DELIVERY_DEFERRED &&
           declaration_reads(d, text_of(type));
}

static void warn_of_removal(struct plan *plan, const struct event_types *types,
                            const struct job_fates *fates,
                            const struct job_fate *fate)
{
    const struct job_subscription *s = &fate->stored;
    struct buffer sentence = BUFFER_EMPTY;

    job_subscribe_describe(fate, &sentence);
    plan_add(plan, CHANGE_UNHANDLED, s->listener.name,
             "%s after the deployment", sentence.data);
    buffer_free(&sentence);
    for (size_t i = 0; i < types->nlisteners; i++) {
        const struct declaration *d = &types->listeners[i];

        if (gains(fates, d, s->type))
            plan_add(plan, CHANGE_MOVED, d->name,
                     "%s:%d: deferred listener '%s' replaces '%s' for events "
                     "of type '%s'; both get a job for each event, so a "
                     "rollback repeats the work; %s",
                     d->file, d->line, d->name, s->listener.name, s->type,
                     fate->listener != NULL
                         ? "if it is the same work, unsubscribe the former one"
                         : "if it is the same listener, set renamed_from");
    }
}

static void warn_of_missed(struct plan *plan, const struct job_fate *fate)
{
    const char *name = fate->listener->name;
    struct json_members times = json_members_of(
        json_first(fate->stored.missed));
    struct json_value from, to;
    int64_t since, until;

    while (json_items_next(&times, &from) && json_items_next(&times, &to) &&
           json_decode_int64(from, &since) && json_decode_int64(to, &until)) {
        struct buffer words = BUFFER_EMPTY;
        char first[CLOCK_TEXT_SIZE], last[CLOCK_TEXT_SIZE];

        clock_format(since, first);
        clock_format(until, last);
        shell_append_word(&words, text_of(name));
        buffer_append_string(&words, " --missing --type ");
        shell_append_word(&words, text_of(fate->stored.type));
        plan_add(plan, CHANGE_UNHANDLED, name,
                 "listener '%s' got no jobs while its handler was absent "
                 "before the upgrade; if the type was recorded, `moontide jobs "
                 "replay %s --since %s --until %s` creates them after the "
                 "deployment",
                 name, words.data, first, last);
        buffer_free(&words);
    }
}

static enum status compare_subscriptions(struct plan *plan,
                                         const struct typed_env *env,
                                         struct diag *diag)
{
    struct job_fates fates;
    const enum status status = job_subscribe_compare(
        env, plan->app->settings->application, &fates, diag);

    for (size_t i = 0; status == STATUS_OK && i < fates.count; i++) {
        const struct job_fate *fate = &fates.items[i];

        if (fate->handled && fate->stored.missed.data != NULL)
            warn_of_missed(plan, fate);
        if (!fate->handled && fate->stored.release != NULL &&
            typed_find(env->types, text_of(fate->stored.type)) != NULL)
            warn_of_removal(plan, env->types, &fates, fate);
    }
    return status;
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
    return status == STATUS_OK ? compare_subscriptions(plan, &env, diag)
                               : status;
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
        if (!declared &&
            (row->application == NULL || schedules_is_own(plan->app, row)))
            plan_add(plan, CHANGE_SCHEDULE, row->name,
                     "schedule '%s' is not declared, so it does not fire",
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
