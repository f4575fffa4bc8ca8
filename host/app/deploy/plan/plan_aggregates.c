#include "app/deploy/plan/plan_aggregates.h"

#include "app/deploy/facts/event_search.h"
#include "app/deploy/facts/lost_types.h"
#include "model/aggregate/applied_types.h"

static void add(struct plan *plan, enum change change, const char *name,
                int64_t found, struct buffer *message)
{
    if (found > 0)
        buffer_printf(message, "; the first such event is at position %lld",
                      (long long)found);
    plan_add(plan, change, name, "%s", message->data);
    buffer_free(message);
}

/* A loss needs --accept only once, but is reported while commands fail. */
static void report_type(struct plan *plan, const struct lost_type *lost)
{
    const struct declaration *d = lost->aggregate;
    struct buffer message = BUFFER_EMPTY;

    if (lost->deployed && lost->found == 0)
        return;
    buffer_printf(&message,
                  "%s:%d: aggregate '%s' has lost its apply function for '%s', "
                  "so commands fail for each stream that has such an event; "
                  "restore it, or rename the type with an upcast step",
                  d->file, d->line, d->name, lost->type);
    add(plan,
        lost->deployed    ? CHANGE_FAILING
        : lost->found > 0 ? CHANGE_STRANDED
                          : CHANGE_AGGREGATE,
        d->name, lost->found, &message);
}

static bool declares(const struct script *script, const char *name)
{
    size_t count;
    const struct declaration *list = script_aggregates(script, &count);

    for (size_t i = 0; i < count; i++)
        if (strcmp(list[i].name, name) == 0)
            return true;
    return false;
}

static enum status inspect_removed(struct plan *plan, const char *name,
                                   struct diag *diag)
{
    const struct text aggregate = text_of(name);
    const bool own = lineage_declares(&plan->lineage, &plan->previous, name);
    struct event_search search = {
        .app = plan->app,
        .topic = TOPIC_EVENT_STORE,
        .filter = {.aggregates = &aggregate, .naggregates = 1}};
    struct buffer message = BUFFER_EMPTY;
    enum status status = STATUS_OK;

    if (!own && (plan->lineage.has_former ||
                 lineage_is_foreign(&plan->lineage, &plan->previous, name)))
        return STATUS_OK;
    /* Scripts that were deployed before have never declared it. */
    if (plan->lineage.was_deployed) {
        plan_add(plan, CHANGE_AGGREGATE, name,
                 "aggregate '%s' is declared only by other releases, so its "
                 "commands fail until one is deployed",
                 name);
        return STATUS_OK;
    }
    if (own && !plan->for_status) {
        status = db_begin_read(plan->app->db, diag);
        if (status == STATUS_OK)
            status = event_search_after(&search, 0, EVENT_SEARCH_ALL, diag);
        db_rollback(plan->app->db);
    }
    buffer_printf(&message,
                  "aggregate '%s' is no longer declared; if it was renamed, "
                  "restore the name, because its events are stored under "
                  "it, and a new name starts with none",
                  name);
    add(plan, search.found > 0 ? CHANGE_STRANDED : CHANGE_AGGREGATE, name,
        search.found, &message);
    return status;
}

enum status plan_aggregates_lost(struct plan *plan, struct diag *diag)
{
    struct lost_types lost = {.app = plan->app,
                              .script = plan->script,
                              .state = &plan->state,
                              .arena = &plan->arena,
                              .brief = plan->for_status};
    enum status status = lost_types_find(&lost, diag);

    for (size_t i = 0; i < lost.count; i++)
        report_type(plan, &lost.items[i]);
    return status;
}

enum status plan_aggregates(struct plan *plan, struct diag *diag)
{
    struct state_row *rows = NULL;
    size_t count = 0;
    enum status status = plan_aggregates_lost(plan, diag);

    if (status == STATUS_OK)
        status = applied_types_read(&plan->state, &plan->arena, &rows, &count,
                                    diag);
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        if (!declares(plan->script, rows[i].name) &&
            (i == 0 || strcmp(rows[i - 1].name, rows[i].name) != 0))
            status = inspect_removed(plan, rows[i].name, diag);
    return status;
}
