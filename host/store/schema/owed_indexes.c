#include "store/schema/owed_indexes.h"

#include "driver/db/catalog.h"
#include "driver/db/db_cluster.h"
#include "sql_statements.h"
#include "store/schema/generated_ddl.h"

static struct db_sql statement(const struct db *db, enum sql_statement name)
{
    return db_sql_make(catalog_raw(db_dialect(db), name), DB_HOST);
}

enum status owed_indexes_record(struct db *db, const char *table,
                                const char *column, int64_t through,
                                struct diag *diag)
{
    return generated_ddl_run(db,
                             SQL(OWED_INDEX_MARK, db_string(table),
                                 db_string(column), db_integer(through)),
                             diag);
}

static enum status take_table(void *arg, struct db_rows *row, struct diag *diag)
{
    struct owed_list *list = arg;

    (void)diag;
    list->tables = arena_grow(&list->arena, list->tables, list->count,
                              sizeof(*list->tables));
    list->tables[list->count++] = (struct owed_table){
        .name = arena_string(&list->arena, db_get_text(row, 0)),
        .columns = arena_string(&list->arena, db_get_text(row, 1)),
        .through = db_get_int64(row, 2),
        .owned = db_get_bool(row, 3),
        .busy = db_get_bool(row, 4)};
    return STATUS_OK;
}

enum status owed_indexes_list(struct db *db, struct owed_list *list,
                              struct diag *diag)
{
    struct db_sql query;

    arena_free(&list->arena);
    *list = (struct owed_list){.count = 0};
    if (catalog_raw(db_dialect(db), SQL_OWED_INDEX_LIST).data == NULL)
        return STATUS_OK;
    query = statement(db, SQL_OWED_INDEX_LIST);
    return db_rows_each(db, DB_BIND(&query), take_table, list, diag);
}

static enum status take_reader(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    struct owed_list *list = arg;

    (void)diag;
    list->readers = arena_grow(&list->arena, list->readers, list->nreaders,
                               sizeof(*list->readers));
    list->readers[list->nreaders++] = arena_string(&list->arena,
                                                   db_get_text(row, 0));
    return STATUS_OK;
}

enum status owed_indexes_read_readers(struct db *db, struct owed_list *list,
                                      struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < list->count; i++)
        status = db_rows_each(
            db, SQL(OWED_INDEX_READERS, db_string(list->tables[i].name)),
            take_reader, list, diag);
    return status;
}

static enum status run_steps(struct db *db, const char *table,
                             const char *unwanted, struct diag *diag)
{
    const struct db_sql query = statement(db, SQL_OWED_INDEX_STEPS);
    const bool concurrent = !db_in_transaction(db);
    struct generated_ddl steps = {.count = 0};
    enum status status = generated_ddl_read(
        db,
        DB_BIND(&query, db_string(table), db_string(unwanted),
                db_string(concurrent ? "CONCURRENTLY" : "")),
        &steps, diag);

    for (size_t i = 0; status == STATUS_OK && i < steps.count; i++) {
        struct db_sql sql = db_sql_make(text_of(steps.lines[i]), DB_HOST);

        sql.alone = concurrent;
        status = db_execute(db, DB_BIND(&sql), NULL, diag);
    }
    arena_free(&steps.arena);
    return status;
}

/* A concurrent creation waits for every older snapshot, such as a backup's. A
 * transaction does not, but it blocks the projection, whose messages fail after
 * too many lock timeouts. So only a table that is quick to index gets one. */
enum status owed_indexes_create(struct db *db, const char *table,
                                const char *unwanted, struct diag *diag)
{
    const struct db_sql claim = statement(db, SQL_OWED_INDEX_CLAIM);
    bool claimed;
    int64_t one;
    enum status status = db_query_int64(
        db,
        DB_BIND(&claim, db_string(table),
                db_boolean(db_cluster_builds_online(db))),
        &one, &claimed, diag);

    if (status != STATUS_OK)
        return status;
    if (!claimed)
        return diag_set(diag, STATUS_BUSY, "another session is indexing it");
    status = db_begin(db, diag);
    if (status == STATUS_OK)
        status = run_steps(db, table, unwanted, diag);
    status = db_end(db, status, diag);
    return status == STATUS_LOST ? status
                                 : run_steps(db, table, unwanted, diag);
}
