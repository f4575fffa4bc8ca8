#include "deploy/undeclared.h"

#include "consumer/store/registry.h"
#include "consumer/store/shadow.h"
#include "sql_statements.h"

#include <inttypes.h>

static enum status take_count(void *arg, struct db_rows *row, struct diag *diag)
{
    (void)diag;
    *(int64_t *)arg = db_get_int64(row, 0);
    return STATUS_OK;
}

enum status undeclared_sagas(struct application *app, const char *type,
                             const char *name, int64_t *count,
                             struct diag *diag)
{
    const struct db_value params[] = {
        db_string(name), db_null(), db_boolean(true), db_null(), db_null(),
        db_null(),       db_null(), db_null(),        db_null()};

    *count = 0;
    if (strcmp(type, CONSUMER_TYPE_SAGA) != 0)
        return STATUS_OK;
    return db_rows_each(
        app->db,
        catalog_sql(catalog_variant(app->catalog, text_of(name)),
                    SQL_SAGAS_COUNT),
        params, sizeof(params) / sizeof(*params), take_count, count, diag);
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
                  "; if it was renamed, restore the old name, because a new "
                  "name starts a new consumer; to remove its checkpoints, run "
                  "`moontide unsubscribe %s`",
                  name);
    if (strcmp(type, CONSUMER_TYPE_SAGA) == 0 && sagas > 0)
        buffer_printf(
            sentence,
            ", and `moontide sagas delete %s ID --force` deletes a saga", name);
}

void undeclared_add(struct buffer *declared, const char *name)
{
    buffer_append_string(declared, name);
    buffer_append_char(declared, '\0');
}

static bool is_declared(struct text declared, const char *name)
{
    const char *at = declared.data;
    const char *end = at + declared.len;

    while (at < end && strcmp(at, name) != 0)
        at += strlen(at) + 1;
    return at < end;
}

/* An undeclared consumer. Its strings live in the list's arena. */
struct undeclared {
    const char *type;
    const char *name;
    int64_t sagas;
};

struct undeclared_list {
    struct text declared;
    struct arena arena;
    struct undeclared *items;
    size_t count;
};

static enum status take_consumer(void *arg, struct db_rows *row,
                                 struct diag *diag)
{
    struct undeclared_list *list = arg;
    const char *name = arena_string(&list->arena, db_get_text(row, 2));

    (void)diag;
    if (is_declared(list->declared, name) || shadow_name_stem(name) > 0)
        return STATUS_OK;
    list->items = arena_grow(&list->arena, list->items, list->count,
                             sizeof(*list->items));
    list->items[list->count++] = (struct undeclared){
        .type = arena_string(&list->arena, db_get_text(row, 1)),
        .name = name,
    };
    return STATUS_OK;
}

static enum status find(struct application *app, struct undeclared_list *list,
                        struct diag *diag)
{
    enum status status = db_begin_read(app->db, diag);

    if (status == STATUS_OK)
        status = db_rows_each(app->db,
                              catalog_sql(app->catalog, SQL_STATUS_CONSUMERS),
                              NULL, 0, take_consumer, list, diag);
    for (size_t i = 0; status == STATUS_OK && i < list->count; i++)
        status = undeclared_sagas(app, list->items[i].type, list->items[i].name,
                                  &list->items[i].sagas, diag);
    db_rollback(app->db);
    return status;
}

/* Adds the findings to `plan`, or logs them if it is NULL. */
static enum status report(struct application *app, struct text declared,
                          struct plan *plan, struct diag *diag)
{
    struct undeclared_list list = {.declared = declared, .arena = ARENA_EMPTY};
    struct buffer remedy = BUFFER_EMPTY;
    enum status status = find(app, &list, diag);

    for (size_t i = 0; status == STATUS_OK && i < list.count; i++) {
        const struct undeclared *one = &list.items[i];

        buffer_clear(&remedy);
        undeclared_remedy(one->type, one->name, one->sagas, &remedy);
        if (plan != NULL)
            plan_add(plan, CHANGE_REMOVED, one->name,
                     "%s '%s' is not declared: it does not run here%s",
                     one->type, one->name, remedy.data);
        else
            log_write(
                &app->log, LOG_WARN, &(struct log_about){.consumer = one->name},
                "the %s is registered in the database, but no script of this "
                "host declares it: it does not run here%s",
                one->type, remedy.data);
    }
    buffer_free(&remedy);
    arena_free(&list.arena);
    return status;
}

enum status undeclared_log(struct application *app, struct text declared,
                           struct diag *diag)
{
    return report(app, declared, NULL, diag);
}

static enum status report_scripts(struct application *app, struct plan *plan,
                                  struct diag *diag)
{
    struct buffer declared = BUFFER_EMPTY;
    size_t count = 0;
    const struct declaration *list = script_declarations(app->script, &count);
    enum status status;

    for (const struct declaration *d = list; d < list + count; d++) {
        undeclared_add(&declared, d->name);
        for (size_t i = 0; plan != NULL && i < d->nrenamed_from; i++)
            if (plan_has(plan, CHANGE_RENAMED, d->name))
                undeclared_add(&declared, d->renamed_from[i].data);
    }
    status = report(app, buffer_text(&declared), plan, diag);
    buffer_free(&declared);
    return status;
}

enum status undeclared_log_scripts(struct application *app, struct diag *diag)
{
    return report_scripts(app, NULL, diag);
}

enum status undeclared_inspect(struct plan *plan, struct diag *diag)
{
    return plan->occasion == PLAN_PREVIEW
               ? report_scripts(plan->app, plan, diag)
               : STATUS_OK;
}
