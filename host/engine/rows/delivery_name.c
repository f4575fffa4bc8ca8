#include "engine/rows/delivery_name.h"

#include "sql_statements.h"

#define KIND "delivery-keyed"

struct reading {
    struct buffer *stored;
    bool taken; /* a renamed consumer still uses the current name */
};

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    struct reading *reading = arg;

    (void)diag;
    buffer_append_text(reading->stored, db_get_text(row, 0));
    reading->taken = db_get_int64(row, 1) > 0;
    return STATUS_OK;
}

enum status delivery_name_load(struct db *db, const struct catalog *catalog,
                               const struct consumer_name *name,
                               const char *consumer_id, struct buffer *out,
                               struct diag *diag)
{
    struct db_value params[] = {db_string(consumer_id), db_string(name->name),
                                db_string(name->type)};
    struct reading reading = {.stored = out};
    enum status status;

    buffer_clear(out);
    status = db_rows_each(db, catalog_sql(catalog, SQL_DELIVERY_NAME_READ),
                          params, 3, take_row, &reading, diag);
    if (status != STATUS_OK || out->len > 0)
        return status;
    /* If a renamed consumer still uses this name, use the id instead. With
     * equal idempotency keys, a service would skip the calls of one
     * consumer. */
    buffer_append_string(out, reading.taken ? consumer_id : name->name);
    params[1] = db_text_value(buffer_text(out));
    status = db_begin(db, diag);
    if (status == STATUS_OK)
        status = db_queue(db, catalog_sql(catalog, SQL_DELIVERY_NAME_WRITE),
                          params, 2, DB_ANY_ROWS, -1, diag);
    if (status == STATUS_OK)
        status = db_commit(db, NULL, diag);
    db_rollback(db);
    return status;
}

enum status delivery_name_load_keyed(const struct state_table *state,
                                     const char *consumer_id, bool *keyed,
                                     struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    const char *stored;
    enum status status = state_table_get(state, KIND, consumer_id, "", &arena,
                                         &stored, diag);

    if (status == STATUS_OK && stored != NULL)
        *keyed = strcmp(stored, "true") == 0;
    else if (status == STATUS_OK && state->writable)
        status = state_table_put(state, KIND, consumer_id, "",
                                 *keyed ? "true" : "false", diag);
    arena_free(&arena);
    return status;
}
