#include "model/aggregate/event_place.h"

#include "base/memory.h"

static enum status take(void *arg, size_t index, struct db_rows *row,
                        struct diag *diag)
{
    struct event_place *places = arg;

    (void)diag;
    places[index].sequence = db_get_int64(row, 0);
    places[index].position = db_get_int64(row, 1);
    return STATUS_OK;
}

enum status event_place_find(struct db *db, struct event_place *places,
                             size_t count, struct diag *diag)
{
    static const struct db_column columns[] = {
        {"id", DB_UUID, DB_KEY},
        {"sequence_no", DB_INT64, DB_SET},
        {"global_position", DB_INT64, DB_SET}};
    struct text *ids = mem_alloc(count * sizeof(*ids));
    enum status status = STATUS_OK;

    for (size_t n; status == STATUS_OK && count > 0; places += n, count -= n) {
        const struct db_table table = {places->table, columns, 3, DB_HOST};

        for (n = 0; n < count && strcmp(places[n].table, table.name) == 0; n++)
            ids[n] = text_of(places[n].id);
        status = db_lookup(db, &table, ids, n, take, places, diag);
    }
    mem_free(ids);
    return status;
}
