#include "app/deploy/plan/plan_one_way.h"

#include "app/deploy/facts/event_search.h"
#include "app/deploy/facts/formats.h"
#include "app/deploy/facts/progress.h"
#include "model/saga/saga_steps.h"

#include <stdlib.h>

static bool is_newer(void *arg, const struct message *event)
{
    return event->revision > *(const int *)arg;
}

static enum status find_newer(struct plan *plan, const struct declaration *d,
                              struct text type, int revision, struct diag *diag)
{
    const bool aggregate = d->kind == DECLARATION_AGGREGATE;
    struct event_search search = {.app = plan->app,
                                  .filter = {.types = &type, .ntypes = 1},
                                  .matches = is_newer,
                                  .arg = &revision};
    enum status status = db_begin_read(plan->app->db, diag);

    for (size_t i = 0; status == STATUS_OK && search.found == 0 &&
                       i < (aggregate ? 1 : d->nsources);
         i++) {
        search.topic = aggregate ? TOPIC_EVENT_STORE : d->sources[i];
        if (progress_can_search(search.topic))
            status = event_search_latest(&search, EVENT_SEARCH_ALL, diag);
    }
    db_rollback(plan->app->db);
    if (search.found > 0)
        plan_add(plan, CHANGE_STRANDED, type.data,
                 "the scripts know event type '%s' only up to revision %d, but "
                 "a newer event is stored at position %lld of %s; keep the "
                 "type's revision and upcast steps",
                 type.data, revision, (long long)search.found, search.topic);
    return status;
}

static enum status inspect_revision(struct plan *plan,
                                    const struct declaration *d,
                                    struct text name, long deployed,
                                    struct diag *diag)
{
    const struct event_type *type = event_types_find(
        script_event_types(plan->script), name);
    const int revision = type != NULL ? type->revision : 0;

    if (plan_has(plan, CHANGE_ONE_WAY, name.data) ||
        plan_has(plan, CHANGE_STRANDED, name.data))
        return STATUS_OK;
    if (type != NULL && revision > deployed)
        plan_add(plan, CHANGE_ONE_WAY, name.data,
                 "%s:%d: event type '%s' gets revision %d; after a rollback, "
                 "the previous scripts cannot read such events",
                 type->file, type->line, name.data, revision);
    /* An undeclared type is read as stored. New scripts may intend that. */
    if (revision < deployed && declaration_reads(d, name) &&
        ((type != NULL && !type->any_revision) || plan->lineage.goes_back))
        return find_newer(plan, d, name, revision, diag);
    return STATUS_OK;
}

static void note_applied(struct plan *plan, const struct declaration *d,
                         const struct formats *applied)
{
    if (!applied->known || d->by_tags ||
        formats_get(applied, DECLARATION_ANY_TYPE) != NULL)
        return;
    for (size_t i = 0; i < d->ntypes; i++)
        if (formats_get(applied, d->types[i]) == NULL)
            plan_add(plan, CHANGE_ONE_WAY, d->name,
                     "%s:%d: aggregate '%s' gains the type '" TEXT_FORMAT
                     "'; after a rollback, commands fail for each stream that "
                     "has such an event, so deploy its apply function before "
                     "the code that writes it",
                     d->file, d->line, d->name, TEXT_ARGS(d->types[i]));
}

/* A rollback loses the type again, which halts the projection once it has
 * passed such an event. With on_change, it is rebuilt instead. */
static void note_projection(struct plan *plan, const struct declaration *d,
                            const struct formats *read)
{
    if (!read->known || d->follows_code ||
        ((d->rebuild_on_change || d->side_by_side) &&
         !plan_has(plan, CHANGE_TYPES, d->name)))
        return;
    for (size_t i = 0; i < d->nstored; i++)
        if (formats_get(read, d->stored[i]) == NULL)
            plan_add(plan, CHANGE_ONE_WAY, d->name,
                     "%s:%d: projection '%s' gains the type '" TEXT_FORMAT
                     "'; once it has passed such an event, a rollback halts it "
                     "until `moontide rebuild %s` or `moontide resume %s "
                     "--accept`",
                     d->file, d->line, d->name, TEXT_ARGS(d->stored[i]),
                     d->name, d->name);
}

static void note_saga(struct plan *plan, const struct declaration *d)
{
    const struct formats steps = formats_read(&plan->previous, d->name,
                                              FORMATS_STEPS, &plan->arena);
    const struct formats state = formats_read(&plan->previous, d->name,
                                              FORMATS_STATE, &plan->arena);
    const char *revision = formats_get(&state, TEXT_LITERAL(FORMATS_STATE));

    if (revision != NULL && d->state_revision > strtol(revision, NULL, 10))
        plan_add(plan, CHANGE_ONE_WAY, d->name,
                 "%s:%d: saga '%s' gets revision %d; after a rollback, the "
                 "sagas with such a state wait",
                 d->file, d->line, d->name, d->state_revision);
    for (size_t i = 0; steps.known && i < d->nsteps; i++) {
        const struct saga_step_rule *r = &d->steps[i];
        const bool required = r->compensated || r->pivot;
        const bool awaited = r->forward.nsucceeds > 0 ||
                             r->forward.listener.data != NULL ||
                             (r->retriable &&
                              r->forward.aggregate.data != NULL);

        if ((required || awaited) && formats_get(&steps, r->name) == NULL)
            plan_add(plan, CHANGE_ONE_WAY, d->name,
                     "%s:%d: saga '%s' gains the step '" TEXT_FORMAT
                     "'; after a rollback, %s",
                     d->file, d->line, d->name, TEXT_ARGS(r->name),
                     required
                         ? "all its sagas stall if an active one has reached "
                           "that step"
                         : "the sagas that await that step cannot continue");
    }
}

static enum status inspect(struct plan *plan, const struct declaration *d,
                           struct diag *diag)
{
    const bool aggregate = d->kind == DECLARATION_AGGREGATE;
    const struct formats types = formats_read(
        &plan->previous, d->name, aggregate ? FORMATS_APPLIED : FORMATS_READ,
        &plan->arena);
    enum status status = STATUS_OK;

    if (aggregate)
        note_applied(plan, d, &types);
    else if (plan_has(plan, CHANGE_RENAMED, d->name))
        plan_add(plan, CHANGE_ONE_WAY, d->name,
                 "%s:%d: after this rename, the previous scripts can be "
                 "deployed only with renamed_from = \"%s\"",
                 d->file, d->line, d->name);
    else if (d->kind == DECLARATION_SAGA)
        note_saga(plan, d);
    else if (declaration_is_projection(d))
        note_projection(plan, d, &types);
    for (size_t i = 0; status == STATUS_OK && i + 1 < types.count; i += 2)
        status = inspect_revision(plan, d, types.items[i],
                                  strtol(types.items[i + 1].data, NULL, 10),
                                  diag);
    return status;
}

enum status plan_one_way(struct plan *plan, struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_declarations(plan->script, &count);
    enum status status = STATUS_OK;

    if (plan->for_status)
        return STATUS_OK;
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        status = inspect(plan, &list[i], diag);
    list = script_aggregates(plan->script, &count);
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        status = inspect(plan, &list[i], diag);
    return status;
}
