#include "app/deploy/plan/plan_late.h"

#include "app/deploy/facts/event_search.h"
#include "app/deploy/facts/late_success.h"
#include "model/saga/saga_declared.h"

struct subject {
    struct plan *plan;
    struct late_step step;
};

static void add_success(void *arg, const char *sentence)
{
    const struct subject *s = arg;
    const struct declaration *d = s->step.saga;

    plan_add(s->plan, CHANGE_UNHANDLED, d->name, "%s:%d: saga '%s': %s",
             d->file, d->line, d->name, sentence);
}

static bool is_removed_now(const struct subject *s)
{
    struct arena *arena = &s->plan->arena;
    size_t count;
    const struct text *pairs = manifest_list_read(
        manifest_get(&s->plan->previous, s->step.saga->name, MANIFEST_REPLIES),
        arena, &count);

    for (size_t i = 0; i < count; i += 2)
        if (strcmp(saga_declared_key(pairs[i], arena), s->step.key) == 0)
            return true;
    return false;
}

static void warn_of_unanswered(const struct subject *s)
{
    const struct declaration *d = s->step.saga;
    const struct late_command *first = NULL;
    size_t count = 0;

    for (size_t i = 0; i < s->step.ncommands; i++) {
        const struct late_command *c = &s->step.commands[i];

        if (!c->failed && !c->found && count++ == 0)
            first = c;
    }
    if (first != NULL)
        plan_add(s->plan, CHANGE_UNHANDLED, d->name,
                 "%s:%d: saga '%s' loses the step '" TEXT_FORMAT
                 "', which has %zu unanswered command%s, for example in saga "
                 "'" TEXT_FORMAT
                 "'; nothing would compensate a late success, so "
                 "keep the step until sagas.keep has expired",
                 d->file, d->line, d->name, TEXT_ARGS(first->step), count,
                 count == 1 ? "" : "s", TEXT_ARGS(first->saga_id));
}

/* After a start or a reload, the host searches in the background. */
static enum status inspect(struct subject *s, struct diag *diag)
{
    const struct declaration *d = s->step.saga;
    const bool searches = s->plan->occasion == PLAN_PREVIEW;
    const bool warns = s->step.required && is_removed_now(s);
    enum status status;

    if (!searches && !warns)
        return STATUS_OK;
    status = db_begin_read(s->plan->app->db, diag);
    if (status == STATUS_OK)
        status = late_step_load(&s->step, diag);
    for (size_t i = 0; status == STATUS_OK && searches && i < d->nsources; i++)
        status = late_step_search(
            &s->step,
            &(struct late_search){declaration_source(d, i), 0, EVENT_SEARCH_ALL,
                                  add_success, s, LATE_RAISES_NONE},
            diag);
    db_rollback(s->plan->app->db);
    if (status == STATUS_OK && warns)
        warn_of_unanswered(s);
    return status;
}

/* This reads all steps of a saga type, which is too much for `status`. */
enum status plan_late(struct plan *plan, struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_declarations(plan->script, &count);
    const struct manifest *previous = &plan->previous;
    enum status status = STATUS_OK;

    for (size_t i = 0; !plan->for_status && i < count; i++)
        for (size_t k = 0; status == STATUS_OK && k < previous->count &&
                           list[i].kind == DECLARATION_SAGA;
             k++) {
            struct subject s = {plan,
                                {.app = plan->app,
                                 .script = plan->script,
                                 .saga = &list[i],
                                 .arena = &plan->arena}};

            if (!late_step_open(&s.step, previous, &previous->entries[k]))
                continue;
            status = inspect(&s, diag);
            late_step_free(&s.step);
        }
    return status;
}
