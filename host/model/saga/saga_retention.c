#include "model/saga/saga_retention.h"

#include "model/saga/saga_delete.h"
#include "sql_statements.h"

struct batch {
    struct arena arena;
    struct saga_deleted *rows;
    size_t count;
};

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    struct batch *batch = arg;
    struct saga_deleted *expired = &batch->rows[batch->count++];

    (void)diag;
    expired->id = db_get_uuid(row, 0);
    expired->saga_type = arena_string(&batch->arena, db_get_text(row, 1));
    expired->saga_id = arena_copy(&batch->arena, db_get_text(row, 2));
    expired->version = db_get_int64(row, 3);
    return STATUS_OK;
}

static enum status delete_from(struct db *db, const struct catalog *catalog,
                               const char *table, int64_t before_us,
                               size_t limit, size_t *count, struct diag *diag)
{
    const struct db_value params[] = {db_timestamp(before_us),
                                      db_integer((int64_t)limit)};
    struct batch batch = {.arena = ARENA_EMPTY};
    enum status status;

    batch.rows = arena_alloc(&batch.arena, limit * sizeof(*batch.rows));
    status = db_rows_each(
        db,
        DB_BIND_ALL(catalog_sql(catalog, SQL_SAGA_INSTANCES_EXPIRED), params),
        take_row, &batch, diag);
    if (status == STATUS_OK && batch.count > 0)
        status = saga_delete_rows(db, table, batch.rows, batch.count,
                                  &batch.arena, diag);
    *count += batch.count;
    arena_free(&batch.arena);
    return status;
}

enum status saga_retention_delete(struct db *db, const struct names *names,
                                  int64_t before_us, size_t limit,
                                  size_t *count, struct diag *diag)
{
    enum status status;

    *count = 0;
    status = delete_from(db, db_catalog(db), names->table[TABLE_SAGA_INSTANCES],
                         before_us, limit, count, diag);
    for (size_t i = 0;
         status == STATUS_OK && *count < limit && i < names->nsagas; i++) {
        const struct saga_table *own = &names->sagas[i];

        status = delete_from(
            db, catalog_variant(db_catalog(db), text_of(own->saga_type)),
            own->name, before_us, limit - *count, count, diag);
    }
    return status;
}
