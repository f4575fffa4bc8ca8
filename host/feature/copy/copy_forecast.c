#include "feature/copy/copy_forecast.h"

#include "app/declared_table.h"
#include "app/tables_files.h"
#include "app/typed_events.h"
#include "driver/db/url.h"
#include "model/typed/typed_store.h"

static void add_files(struct tables_files *files,
                      const struct declaration *list, size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (list[i].tables_sql.data != NULL)
            tables_files_add(files, &list[i]);
}

/* Leaves out a table that SQLite refuses, such as one with a wide decimal. */
static void keep_if(struct db *model, enum status status)
{
    struct diag ignored;

    if (status != STATUS_OK || db_commit(model, NULL, &ignored) != STATUS_OK)
        db_rollback(model);
}

static void create_tables(struct copy *c, struct db *model)
{
    size_t count;
    const struct declaration *list = script_declarations(c->to->script, &count);
    const struct typed_env env = typed_events_env(c->to, c->to->script,
                                                  &c->plan.arena);
    struct tables_files files = {.db = model, .arena = &c->plan.arena};
    struct diag why;
    enum status status;

    for (size_t i = 0; i < count; i++)
        if (list[i].kind == DECLARATION_PROJECTION &&
            db_begin_schema(model, &why) == STATUS_OK)
            keep_if(model, declared_table_create(model, &list[i], &why));
    for (size_t i = 0; i < env.types->count; i++) {
        const struct typed_layout *layout = env.types->items[i].layout;

        for (size_t t = 0; layout != NULL && t < layout->ntables; t++) {
            const struct db_shape shape = typed_store_shape(&env,
                                                            &layout->tables[t]);

            if (db_begin_schema(model, &why) == STATUS_OK)
                keep_if(model, db_create_table(model, &shape, &why));
        }
    }
    /* All or none, because one file can alter the table of another. */
    add_files(&files, list, count);
    add_files(&files, env.types->listeners, env.types->nlisteners);
    status = db_begin_schema(model, &why);
    if (status == STATUS_OK)
        status = tables_files_create(&files, &why);
    keep_if(model, status);
}

enum status copy_forecast(struct copy *c, struct db *target, struct diag *diag)
{
    struct db *model = NULL;
    enum status status = db_open(&(struct db_options){.url = DB_URL_TEMPORARY},
                                 &model, diag);

    if (status == STATUS_OK)
        create_tables(c, model);
    for (size_t i = 0; status == STATUS_OK && i < c->plan.count; i++) {
        struct copy_table *t = &c->plan.items[i].table;
        const char *real = copy_plan_find(&c->plan, COPY_TO,
                                          t->name[COPY_FROM]);
        bool exists;

        t->db[COPY_FROM] = c->from->db;
        t->db[COPY_TO] = real != NULL ? target : model;
        t->name[COPY_TO] = real != NULL ? real : t->name[COPY_FROM];
        status = copy_plan_pair_item(&c->plan, &c->plan.items[i], &exists,
                                     diag);
        t->db[COPY_TO] = NULL;
    }
    db_close(model);
    return status;
}
