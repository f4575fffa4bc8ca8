#include "feature/query/plan_queries.h"

#include "feature/query/query.h"

/* The server has prepared a statement that runs this long. */
#define TRIAL_US (CLOCK_SECOND / 4)

/* Returns a projection of the query whose tables this deployment may change. */
static const char *changing(const struct plan *plan,
                            const struct query_declaration *query)
{
    static const enum change changes[] = {CHANGE_ADDED, CHANGE_RENAMED,
                                          CHANGE_DECLARATION, CHANGE_REBUILD,
                                          CHANGE_SIDE_BY_SIDE};

    for (size_t i = 0; i < query->nreads; i++)
        for (size_t k = 0; k < sizeof(changes) / sizeof(*changes); k++)
            if (plan_has(plan, changes[k], query->reads[i]))
                return query->reads[i];
    return NULL;
}

/* It has the type with which the argument is bound. Text has none, and a column
 * of another type could refuse any sample of it. */
static struct db_value sample_of(const struct declaration_field *arg)
{
    switch (arg->type) {
    case FIELD_INTEGER:
        return db_integer(1);
    case FIELD_DOUBLE:
        return db_number(1);
    case FIELD_DECIMAL:
        return db_decimal(TEXT_LITERAL("1"));
    case FIELD_BOOLEAN:
        return db_boolean(true);
    case FIELD_TIMESTAMP:
        return db_timestamp(clock_now(NULL));
    case FIELD_BYTES:
        return db_bytes(TEXT_LITERAL("a"));
    default:
        return db_null();
    }
}

static enum status try_query(struct plan *plan,
                             const struct query_declaration *query,
                             struct diag *diag)
{
    struct db_value *values = arena_alloc(&plan->arena,
                                          (query->nargs + 1) * sizeof(*values));
    const char *projection = changing(plan, query);
    enum status status;

    if (query->problem != NULL)
        return STATUS_OK;
    for (size_t i = 0; i < query->nargs; i++)
        values[i] = sample_of(&query->args[i]);
    status = query_run(plan->app->db, query, values, TRIAL_US, NULL, diag);
    if (status == STATUS_OK || status == STATUS_FAILED)
        return STATUS_OK;
    if (status != STATUS_PERMANENT && status != STATUS_INVALID &&
        status != STATUS_CONFLICT)
        return status;
    if (projection != NULL && plan->occasion != PLAN_PREVIEW)
        return STATUS_OK;
    if (projection != NULL)
        plan_add(plan, CHANGE_NOT_CHECKED, query->name,
                 "%s:%d: query '%s' needs the new tables of '%s', so it was "
                 "not checked",
                 query->file, query->line, query->name, projection);
    else if (status == STATUS_CONFLICT ||
             db_missing_table(plan->app->db)[0] != '\0' || diag->denied)
        plan_add(plan, CHANGE_NOT_CHECKED, query->name,
                 "%s:%d: query '%s' was not checked: %s", query->file,
                 query->line, query->name, diag->message);
    else
        plan_add(plan, CHANGE_QUERY, query->name,
                 "%s:%d: query '%s' would fail: %s", query->file, query->line,
                 query->name, diag->message);
    return STATUS_OK;
}

enum status plan_queries(struct plan *plan, struct diag *diag)
{
    const struct query_declarations *all = script_queries(plan->script);
    const size_t first = plan->count;
    enum status status = STATUS_OK;

    for (size_t i = 0;
         status == STATUS_OK && !plan->for_status && i < all->count; i++)
        status = try_query(plan, &all->items[i], diag);
    /* A refusal would keep no working release. The testing kit also starts
     * this way, and its database may not support every query. */
    if (plan->former == NULL)
        plan_excuse(plan, first);
    return status;
}
