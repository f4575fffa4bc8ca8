#include "model/saga/saga_retention.h"

#include "model/saga/saga_delete.h"
#include "model/saga/saga_problem.h"
#include "sql_statements.h"

struct batch {
    struct arena arena;
    struct saga_deleted *rows;
    size_t count;
    bool has_steps;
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
    batch->has_steps |= db_get_int64(row, 4) > 0;
    return STATUS_OK;
}

static enum status delete_from(struct db *db, const struct catalog *catalog,
                               const struct names *names, const char *table,
                               int64_t before_us, size_t limit, size_t *count,
                               struct diag *diag)
{
    const struct db_value params[] = {db_timestamp(before_us),
                                      db_integer((int64_t)limit)};
    struct batch batch = {.arena = ARENA_EMPTY};
    bool has_problems = false;
    enum status status;

    batch.rows = arena_alloc(&batch.arena, limit * sizeof(*batch.rows));
    status = db_rows_each(
        db,
        DB_BIND_ALL(catalog_sql(catalog, SQL_SAGA_INSTANCES_EXPIRED), params),
        take_row, &batch, diag);
    /* Only a saga with steps can have a problem, and their table is optional.
     */
    if (status == STATUS_OK && batch.has_steps)
        status = saga_problems_readable(db, names, &has_problems, diag);
    if (status == STATUS_OK && has_problems) {
        batch.count = 0;
        status = db_rows_each(
            db,
            DB_BIND_ALL(
                catalog_sql(catalog, SQL_SAGA_INSTANCES_EXPIRED_RESOLVED),
                params),
            take_row, &batch, diag);
    }
    if (status == STATUS_OK && batch.count > 0)
        status = saga_delete_rows(db, names, table, batch.rows, batch.count,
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
    status = delete_from(db, db_catalog(db), names,
                         names->table[TABLE_SAGA_INSTANCES], before_us, limit,
                         count, diag);
    for (size_t i = 0;
         status == STATUS_OK && *count < limit && i < names->nsagas; i++) {
        const struct saga_table *own = &names->sagas[i];

        status = delete_from(
            db, catalog_variant(db_catalog(db), text_of(own->saga_type)), names,
            own->name, before_us, limit - *count, count, diag);
    }
    return status;
}

struct page {
    struct arena arena;
    struct uuid last;
    size_t rows;
    struct text *orphans; /* instance ids */
    size_t norphans;
};

static enum status take_owner(void *arg, struct db_rows *row, struct diag *diag)
{
    struct page *page = arg;
    const struct uuid owner = db_get_uuid(row, 0);
    char id[UUID_TEXT_LEN + 1];

    (void)diag;
    if (db_get_int64(row, 1) == 0 && !uuid_equal(&owner, &page->last)) {
        uuid_format(&owner, id);
        page->orphans = arena_grow(&page->arena, page->orphans, page->norphans,
                                   sizeof(*page->orphans));
        page->orphans[page->norphans++] = arena_copy(&page->arena, text_of(id));
    }
    page->last = owner;
    page->rows++;
    return STATUS_OK;
}

static enum status delete_orphans(struct db *db, const struct page *page,
                                  struct diag *diag)
{
    enum status status = db_begin(db, diag);

    if (status == STATUS_OK)
        status = db_execute(
            db,
            SQL(SAGA_ROUNDS_DELETE, db_texts(page->orphans, page->norphans)),
            NULL, diag);
    return db_end(db, status, diag);
}

enum status saga_retention_sweep(struct db *db, struct uuid *after,
                                 size_t limit, bool *more, struct diag *diag)
{
    struct page page = {.arena = ARENA_EMPTY};
    enum status status = db_rows_each(
        db,
        SQL(SAGA_ROUNDS_OWNERS, db_uuid(*after), db_integer((int64_t)limit)),
        take_owner, &page, diag);

    if (status == STATUS_OK && page.norphans > 0)
        status = delete_orphans(db, &page, diag);
    if (status == STATUS_OK)
        *after = page.rows == limit ? page.last : (struct uuid){{0}};
    *more = page.rows == limit && page.norphans > 0;
    arena_free(&page.arena);
    return status;
}
