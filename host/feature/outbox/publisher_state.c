#include "feature/outbox/publisher_state.h"

#include "sql_statements.h"

static enum status store(const struct outbox *outbox,
                         const struct db_column *columns,
                         const struct db_value *values, size_t count,
                         struct diag *diag)
{
    const struct db_table table = {
        outbox->names->table[TABLE_OUTBOX_PUBLISHERS], columns, count, DB_HOST};
    enum status status = db_begin(outbox->db, diag);

    if (status == STATUS_OK)
        status = db_queue_bulk(outbox->db, DB_UPSERT, &table, values, 1, -1,
                               diag);
    return db_end(outbox->db, status, diag);
}

enum status publisher_state_pause(const struct outbox *outbox, const char *name,
                                  bool paused, const char *reason,
                                  struct diag *diag)
{
    static const struct db_column columns[] = {
        {"publisher_name", DB_TEXT, DB_KEY},
        {"paused", DB_BOOL, DB_SET},
        {"pause_reason", DB_TEXT, DB_SET},
    };
    const struct db_value values[] = {db_string(name), db_boolean(paused),
                                      db_string(reason)};

    return store(outbox, columns, values, 3, diag);
}

enum status publisher_state_outage(const struct outbox *outbox,
                                   const char *name, const char *error,
                                   int64_t delay_us, bool asked,
                                   struct diag *diag)
{
    static const struct db_column columns[] = {
        {"publisher_name", DB_TEXT, DB_KEY},
        {"outage", DB_TEXT, DB_SET},
        {"retry_at", DB_TIMESTAMP, DB_SET},
        {"retry_asked", DB_BOOL, DB_SET},
    };
    int64_t now = 0;
    enum status status = db_clock(outbox->db, &now, diag);
    const struct db_value values[] = {
        db_string(name), db_string(error),
        error != NULL ? db_timestamp(now + delay_us) : db_null(),
        db_boolean(asked)};

    return status == STATUS_OK ? store(outbox, columns, values, 4, diag)
                               : status;
}

struct reading {
    struct arena *arena;
    struct publisher_states *states;
};

static enum status take_state(void *arg, struct db_rows *row, struct diag *diag)
{
    const struct reading *reading = arg;
    struct publisher_states *states = reading->states;

    (void)diag;
    states->items = arena_grow(reading->arena, states->items, states->count,
                               sizeof(*states->items));
    states->items[states->count++] = (struct publisher_state){
        .name = arena_string(reading->arena, db_get_text(row, 0)),
        .paused = db_get_bool(row, 1),
        .pause_reason = arena_string(reading->arena, outbox_text(row, 2)),
        .outage = arena_string(reading->arena, outbox_text(row, 3)),
        .retry_at = outbox_time(row, 4),
        .asked = db_get_bool(row, 5),
    };
    return STATUS_OK;
}

enum status publisher_states_read(const struct outbox *outbox,
                                  struct arena *arena,
                                  struct publisher_states *states,
                                  struct diag *diag)
{
    struct reading reading = {arena, states};

    *states = (struct publisher_states){.count = 0};
    return db_rows_each(outbox->db, SQL(OUTBOX_PUBLISHERS), take_state,
                        &reading, diag);
}

struct publisher_state
publisher_states_find(const struct publisher_states *states, const char *name)
{
    for (size_t i = 0; i < states->count; i++)
        if (strcmp(states->items[i].name, name) == 0)
            return states->items[i];
    return (struct publisher_state){.name = name};
}
