#include "store/topic/event_metadata.h"

#include "store/topic/topic_parts.h"

struct reading {
    struct arena *arena;
    struct text *metadata;
};

static enum status take(void *arg, size_t index, struct db_rows *row,
                        struct diag *diag)
{
    const struct reading *reading = arg;

    (void)index, (void)diag;
    *reading->metadata = db_is_null(row, 0)
                             ? TEXT_LITERAL("")
                             : arena_copy(reading->arena, db_get_text(row, 0));
    return STATUS_OK;
}

enum status event_metadata_read(const struct topic *topic, struct db *db,
                                struct text id, struct arena *arena,
                                struct text *metadata, struct diag *diag)
{
    static const struct db_column columns[] = {{"id", DB_UUID, DB_KEY},
                                               {"metadata", DB_TEXT, DB_SET}};
    struct reading reading = {arena, metadata};
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < topic->ntables; i++) {
        const struct db_table table = {
            .name = topic->tables[i].name, .columns = columns, .ncolumns = 2};

        status = db_lookup(db, &table, &id, 1, take, &reading, diag);
    }
    return status;
}
