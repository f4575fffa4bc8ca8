#include "app/deploy/plan/undeclared.h"

#include "engine/rows/registry.h"
#include "engine/rows/shadow.h"
#include "model/saga/saga_table.h"
#include "sql_statements.h"

#include <inttypes.h>

enum status undeclared_sagas(struct application *app, const char *type,
                             const char *name, int64_t *count,
                             struct diag *diag)
{
    const struct db_value params[] = {
        db_string(name), db_null(), db_boolean(true), db_null(), db_null(),
        db_null(),       db_null(), db_null(),        db_null()};
    bool found;

    *count = 0;
    if (strcmp(type, CONSUMER_TYPE_SAGA) != 0)
        return STATUS_OK;
    return db_query_int64(
        app->db,
        DB_BIND_ALL(saga_table_sql(app->db, text_of(name), SQL_SAGAS_COUNT),
                    params),
        count, &found, diag);
}

void undeclared_remedy(const char *type, const char *name, int64_t sagas,
                       struct buffer *sentence)
{
    if (sagas > 0)
        buffer_printf(sentence,
                      ", and %" PRId64 " %s in progress wait%s forever "
                      "(`moontide sagas list %s` shows %s)",
                      sagas, sagas == 1 ? "saga" : "sagas",
                      sagas == 1 ? "s" : "", name, sagas == 1 ? "it" : "them");
    buffer_printf(sentence,
                  "; if it was renamed, set renamed_from, because a new "
                  "name starts a new consumer; to remove its checkpoints, run "
                  "`moontide unsubscribe %s`",
                  name);
    if (strcmp(type, CONSUMER_TYPE_SAGA) == 0 && sagas > 0)
        buffer_printf(
            sentence,
            ", and `moontide sagas delete %s ID --force` deletes a saga", name);
}

static bool is_declared(const struct plan *plan, const char *name)
{
    size_t count;
    const struct declaration *list = script_declarations(plan->script, &count);

    for (const struct declaration *d = list; d < list + count; d++) {
        if (strcmp(d->name, name) == 0)
            return true;
        for (size_t i = 0; i < d->nrenamed_from; i++)
            if (text_equal(d->renamed_from[i], text_of(name)) &&
                plan_has(plan, CHANGE_RENAMED, d->name))
                return true;
    }
    return shadow_name_stem(name) > 0;
}

struct undeclared {
    struct plan *plan;
    struct consumer_name *items;
    size_t count;
};

static enum status take_consumer(void *arg, struct db_rows *row,
                                 struct diag *diag)
{
    struct undeclared *list = arg;
    struct arena *arena = &list->plan->arena;
    const char *name = arena_string(arena, db_get_text(row, 2));

    (void)diag;
    if (is_declared(list->plan, name) ||
        lineage_is_foreign(&list->plan->lineage, &list->plan->previous, name))
        return STATUS_OK;
    list->items = arena_grow(arena, list->items, list->count,
                             sizeof(*list->items));
    list->items[list->count++] = (struct consumer_name){
        arena_string(arena, db_get_text(row, 1)), name};
    return STATUS_OK;
}

enum status undeclared_inspect(struct plan *plan, struct diag *diag)
{
    struct application *app = plan->app;
    struct undeclared list = {.plan = plan};
    struct buffer remedy = BUFFER_EMPTY;
    enum status status = db_begin_read(app->db, diag);

    if (status == STATUS_OK)
        status = db_rows_each(app->db, SQL(STATUS_CONSUMERS), take_consumer,
                              &list, diag);
    /* After a refused rename, the remedy would delete a consumer that is in
     * use. */
    if (plan_has(plan, CHANGE_NO_RENAME, NULL))
        list.count = 0;
    for (size_t i = 0; status == STATUS_OK && i < list.count; i++) {
        const struct consumer_name *one = &list.items[i];
        int64_t sagas;

        status = undeclared_sagas(app, one->type, one->name, &sagas, diag);
        buffer_clear(&remedy);
        undeclared_remedy(one->type, one->name, sagas, &remedy);
        plan_add(plan, CHANGE_REMOVED, one->name,
                 "%s '%s' is registered in the database, but no script "
                 "declares it: it does not run%s",
                 one->type, one->name, remedy.data);
    }
    db_rollback(app->db);
    buffer_free(&remedy);
    return status;
}
