#include "store/topic/events/erased_events.h"

static enum status take_row(void *arg, size_t index, struct db_rows *row,
                            struct diag *diag)
{
    (void)row;
    (void)diag;
    ((bool *)arg)[index] = true;
    return STATUS_OK;
}

enum status erased_events_find(struct db *db, const char *table,
                               const struct text *ids, size_t count,
                               bool *erased, struct diag *diag)
{
    static const struct db_column columns[] = {
        {"event_id", DB_UUID, DB_KEY},
        {"erasure_id", DB_UUID, DB_SET},
    };
    const struct db_table rows = {table, columns, 2, DB_HOST};

    if (count == 0)
        return STATUS_OK;
    memset(erased, 0, count * sizeof(*erased));
    return db_lookup(db, &rows, ids, count, take_row, erased, diag);
}
