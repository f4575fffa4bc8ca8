#include "model/publish/outbox_delay.h"

#include "base/sizes.h"
#include "sql_statements.h"
#include "store/topic/notify.h"

/* outbox_delay_due.sql reads the columns before CREATED_AT in this order. */
enum {
    ID,
    ROUTE,
    EVENT_ID,
    TYPE,
    TENANT,
    EXECUTION,
    CORRELATION,
    CAUSATION,
    OCCURRED_AT,
    PAYLOAD,
    ORDERING_KEY,
    TRACEPARENT,
    METADATA,
    CREATED_AT,
    DUE_AT,
    COLUMNS
};

static const struct db_column columns[COLUMNS] = {
    [ID] = {"id", DB_UUID, DB_KEY},
    [ROUTE] = {"outbox_route", DB_TEXT, DB_SET},
    [EVENT_ID] = {"event_id", DB_UUID, DB_SET},
    [TYPE] = {"event_type", DB_TEXT, DB_SET},
    [TENANT] = {"tenant_id", DB_UUID, DB_SET},
    [EXECUTION] = {"execution_id", DB_UUID, DB_SET},
    [CORRELATION] = {"correlation_id", DB_UUID, DB_SET},
    [CAUSATION] = {"causation_id", DB_UUID, DB_SET},
    [OCCURRED_AT] = {"occurred_at", DB_TIMESTAMP, DB_SET},
    [PAYLOAD] = {"payload", DB_TEXT, DB_SET},
    [ORDERING_KEY] = {"ordering_key", DB_TEXT, DB_SET},
    [TRACEPARENT] = {"traceparent", DB_TEXT, DB_SET},
    [METADATA] = {"metadata", DB_TEXT, DB_SET},
    [CREATED_AT] = {"created_at", DB_TIMESTAMP, DB_SET},
    [DUE_AT] = {"due_at", DB_TIMESTAMP, DB_SET},
};

/* Queues an insert of whole rows, or a deletion by id. */
static enum status queue(const struct outbox *outbox, enum db_bulk what,
                         const struct db_value *values, size_t rows,
                         struct arena *arena, struct diag *diag)
{
    struct db_table *table;

    if (rows == 0)
        return STATUS_OK;
    table = arena_alloc(arena, sizeof(*table));
    *table = (struct db_table){outbox->names->table[TABLE_OUTBOX_DELAYS],
                               columns, what == DB_INSERT ? COLUMNS : 1,
                               DB_HOST};
    return db_queue_bulk(outbox->db, what, table, values, rows, -1, diag);
}

bool outbox_delay_applies(const struct outgoing *message, int64_t now)
{
    return append_job_due(&message->delay, now) > now;
}

enum status outbox_delay_insert(const struct outbox *outbox,
                                const struct outgoing *messages, size_t count,
                                bool *staged, int64_t now, struct arena *arena,
                                struct diag *diag)
{
    struct db_value *values = NULL;
    size_t rows = 0;

    for (size_t i = 0; i < count; i++) {
        const struct outgoing *m = &messages[i];
        struct db_value *v;

        if (staged[i] || !outbox_delay_applies(m, now))
            continue;
        staged[i] = true;
        values = arena_grow(arena, values, rows, COLUMNS * sizeof(*v));
        v = values + COLUMNS * rows++;
        v[ID] = db_uuid(uuid_v7(outbox->ids, now));
        v[ROUTE] = db_text_value(m->route);
        v[EVENT_ID] = db_uuid(m->event_id);
        v[TYPE] = db_text_value(m->type);
        v[TENANT] = outbox_uuid(m->tenant_id);
        v[EXECUTION] = outbox_uuid(m->execution_id);
        v[CORRELATION] = outbox_uuid(m->correlation_id);
        v[CAUSATION] = outbox_uuid(m->causation_id);
        v[OCCURRED_AT] = db_timestamp(m->occurred_at);
        v[PAYLOAD] = db_text_value(m->payload);
        v[ORDERING_KEY] = db_text_value(m->ordering_key);
        v[TRACEPARENT] = db_text_value(m->traceparent);
        v[METADATA] = db_text_value(m->metadata);
        v[CREATED_AT] = db_timestamp(now);
        v[DUE_AT] = db_timestamp(append_job_due(&m->delay, now));
    }
    return queue(outbox, DB_INSERT, values, rows, arena, diag);
}

/* --- releasing ------------------------------------------------------------ */

static enum status take_time(void *arg, struct db_rows *row, struct diag *diag)
{
    (void)diag;
    *(int64_t *)arg = db_get_timestamp(row, 0);
    return STATUS_OK;
}

enum status outbox_delay_first(const struct outbox *outbox, int64_t *due_at,
                               struct diag *diag)
{
    *due_at = INT64_MAX;
    return db_rows_each(outbox->db, SQL(OUTBOX_DELAY_FIRST), take_time, due_at,
                        diag);
}

struct release {
    struct arena arena;
    struct outgoing *messages;
    struct db_value *ids;
    size_t count;
};

static const struct uuid *uuid_at(struct release *r, struct db_rows *row,
                                  size_t column)
{
    struct uuid *id;

    if (db_is_null(row, column))
        return NULL;
    id = arena_alloc(&r->arena, sizeof(*id));
    *id = db_get_uuid(row, column);
    return id;
}

static struct text text_at(struct release *r, struct db_rows *row,
                           size_t column)
{
    return arena_copy(&r->arena, outbox_text(row, column));
}

static enum status take_due(void *arg, struct db_rows *row, struct diag *diag)
{
    struct release *r = arg;

    (void)diag;
    r->ids[r->count] = db_uuid(db_get_uuid(row, ID));
    r->messages[r->count++] = (struct outgoing){
        .route = text_at(r, row, ROUTE),
        .event_id = db_get_uuid(row, EVENT_ID),
        .own_id = true,
        .type = text_at(r, row, TYPE),
        .tenant_id = uuid_at(r, row, TENANT),
        .execution_id = uuid_at(r, row, EXECUTION),
        .correlation_id = uuid_at(r, row, CORRELATION),
        .causation_id = uuid_at(r, row, CAUSATION),
        .occurred_at = db_get_timestamp(row, OCCURRED_AT),
        .payload = text_at(r, row, PAYLOAD),
        .ordering_key = text_at(r, row, ORDERING_KEY),
        .traceparent = text_at(r, row, TRACEPARENT),
        .metadata = text_at(r, row, METADATA),
    };
    return STATUS_OK;
}

/* A different message may have taken a delayed message's id during the delay.
 * The delayed message then gets a new id, because its handler has finished and
 * can no longer be failed. */
static enum status stage(const struct outbox *outbox, struct release *r,
                         int64_t now, struct diag *diag)
{
    for (;;) {
        size_t bad = 0;
        enum status status = outbox_stage(outbox, r->messages, r->count, now,
                                          &r->arena, &bad, diag);

        if (status != STATUS_REFUSED)
            return status;
        log_write(outbox->log, LOG_WARN, NULL,
                  "a delayed message is sent with a new id: %s", diag->message);
        r->messages[bad].event_id = uuid_v7(outbox->ids, now);
    }
}

enum status outbox_delay_release(const struct outbox *outbox, int64_t now,
                                 bool notify, struct diag *diag)
{
    struct release r = {.count = 0};
    enum status status = db_begin(outbox->db, diag);

    r.messages = arena_alloc(&r.arena,
                             SIZE(DELAYED_RELEASE_ROWS) * sizeof(*r.messages));
    r.ids = arena_alloc(&r.arena, SIZE(DELAYED_RELEASE_ROWS) * sizeof(*r.ids));
    if (status == STATUS_OK)
        status = db_rows_each(outbox->db,
                              SQL(OUTBOX_DELAY_DUE, db_timestamp(now),
                                  db_integer(SIZE(DELAYED_RELEASE_ROWS))),
                              take_due, &r, diag);
    if (status == STATUS_OK && r.count > 0)
        status = stage(outbox, &r, now, diag);
    if (status == STATUS_OK)
        status = queue(outbox, DB_DELETE, r.ids, r.count, &r.arena, diag);
    if (status == STATUS_OK && notify && r.count > 0)
        status = notify_send(outbox->db, diag);
    status = db_end(outbox->db, status, diag);
    arena_free(&r.arena);
    if (status == STATUS_UNIQUE)
        status = diag->status = STATUS_CONFLICT;
    return status;
}

enum status outbox_delay_delete(const struct outbox *outbox,
                                const struct db_value *ids, size_t count,
                                struct arena *arena, struct diag *diag)
{
    enum status status = db_begin(outbox->db, diag);

    if (status == STATUS_OK)
        status = queue(outbox, DB_DELETE, ids, count, arena, diag);
    return db_end(outbox->db, status, diag);
}
