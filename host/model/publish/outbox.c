#include "model/publish/outbox.h"

#include "base/hash.h"
#include "base/map.h"
#include "model/publish/outbox_delay.h"
#include "model/publish/outbox_stamp.h"
#include "sql_statements.h"

#include <string.h>

enum {
    COLUMN_ID,
    COLUMN_ROUTE,
    COLUMN_EVENT_ID,
    COLUMN_TYPE,
    COLUMN_TENANT,
    COLUMN_EXECUTION,
    COLUMN_CORRELATION,
    COLUMN_CAUSATION,
    COLUMN_OCCURRED_AT,
    COLUMN_PAYLOAD,
    COLUMN_STATUS,
    COLUMN_CREATED_AT,
    COLUMN_AVAILABLE_AT,
    COLUMN_ORDERING_KEY,
    COLUMN_TRACEPARENT,
    COLUMN_METADATA,
    COLUMN_HLC,
    COLUMNS
};

static const struct db_column columns[COLUMNS] = {
    [COLUMN_ID] = {"id", DB_UUID, DB_KEY},
    [COLUMN_ROUTE] = {"outbox_route", DB_TEXT, DB_SET},
    [COLUMN_EVENT_ID] = {"event_id", DB_UUID, DB_SET},
    [COLUMN_TYPE] = {"event_type", DB_TEXT, DB_SET},
    [COLUMN_TENANT] = {"tenant_id", DB_UUID, DB_SET},
    [COLUMN_EXECUTION] = {"execution_id", DB_UUID, DB_SET},
    [COLUMN_CORRELATION] = {"correlation_id", DB_UUID, DB_SET},
    [COLUMN_CAUSATION] = {"causation_id", DB_UUID, DB_SET},
    [COLUMN_OCCURRED_AT] = {"occurred_at", DB_TIMESTAMP, DB_SET},
    [COLUMN_PAYLOAD] = {"payload", DB_TEXT, DB_SET},
    [COLUMN_STATUS] = {"status", DB_TEXT, DB_SET},
    [COLUMN_CREATED_AT] = {"created_at", DB_TIMESTAMP, DB_SET},
    [COLUMN_AVAILABLE_AT] = {"available_at", DB_TIMESTAMP, DB_SET},
    [COLUMN_ORDERING_KEY] = {"ordering_key", DB_TEXT, DB_SET},
    [COLUMN_TRACEPARENT] = {"traceparent", DB_TEXT, DB_SET},
    [COLUMN_METADATA] = {"metadata", DB_TEXT, DB_SET},
    [COLUMN_HLC] = {"hlc", DB_INT64, DB_SET},
};

/* --- messages that are already staged ------------------------------------- */

/* State of one staging call. Messages with the same route and id form a chain:
 * the map holds the last message, and `before` links to the earlier
 * messages. */
struct staging {
    const struct outgoing *messages;
    size_t count;
    bool delays;   /* some message is not due yet */
    bool *staged;  /* per message: needs no insert */
    bool *renewed; /* per message: its derived id is in use */
    bool *known;   /* per resent message: its row exists */
    struct map named;
    int64_t *before;
    struct buffer scratch;
    size_t *bad;
    struct arena *arena;
    struct text *stored; /* per known message: the metadata of its row */
};

static bool same_text(struct text a, struct text b)
{
    if (a.data == NULL || b.data == NULL)
        return a.data == b.data;
    return text_equal(a, b);
}

static bool same_uuid(const struct uuid *a, const struct uuid *b)
{
    return (a == NULL) == (b == NULL) && (a == NULL || uuid_equal(a, b));
}

/* The first part in which two messages of one route and id differ, or NULL. */
static const char *difference(const struct outgoing *a,
                              const struct outgoing *b)
{
    if (!text_equal(a->type, b->type))
        return "type";
    if (!text_equal(a->payload, b->payload))
        return "payload";
    if (!same_text(a->ordering_key, b->ordering_key))
        return "ordering key";
    if (!same_uuid(a->tenant_id, b->tenant_id))
        return "tenant_id";
    if (!same_uuid(a->execution_id, b->execution_id))
        return "execution_id";
    return NULL;
}

static enum status take_as_staged(struct staging *staging, size_t i,
                                  const struct outgoing *was, struct diag *diag)
{
    const struct outgoing *m = &staging->messages[i];
    const char *differs;
    char id[UUID_TEXT_LEN + 1];

    if (m->derived) {
        staging->renewed[i] = true;
        return STATUS_OK;
    }
    staging->staged[i] = true;
    if (m->again) {
        staging->known[i] = true;
        staging->stored[i] = arena_copy(staging->arena, was->metadata);
        return STATUS_OK;
    }
    differs = difference(m, was);
    if (differs == NULL)
        return STATUS_OK;
    *staging->bad = i;
    uuid_format(&m->event_id, id);
    return diag_set(diag, STATUS_REFUSED,
                    "the message %s for '%.*s' is in the outbox with a "
                    "different %s; give the new message a different id",
                    id, TEXT_ARGS(m->route), differs);
}

static const struct uuid *uuid_or_none(struct db_rows *row, size_t column,
                                       struct uuid *id)
{
    if (db_is_null(row, column) || !uuid_parse(db_get_text(row, column), id))
        return NULL;
    return id;
}

/* Builds a map key from the id and the route, in the scratch buffer. */
static struct text name_of(struct staging *staging, const struct uuid *id,
                           struct text route)
{
    char text[UUID_TEXT_LEN + 1];

    uuid_format(id, text);
    buffer_clear(&staging->scratch);
    buffer_append_string(&staging->scratch, text);
    buffer_append_text(&staging->scratch, route);
    return buffer_text(&staging->scratch);
}

static enum status take_known(void *arg, struct db_rows *row, struct diag *diag)
{
    struct staging *staging = arg;
    struct uuid tenant, execution;
    struct outgoing was = {
        .route = db_get_text(row, 1),
        .type = db_get_text(row, 2),
        .payload = db_get_text(row, 3),
        .ordering_key = outbox_text(row, 4),
        .metadata = outbox_text(row, 7),
        .tenant_id = uuid_or_none(row, 5, &tenant),
        .execution_id = uuid_or_none(row, 6, &execution),
    };
    enum status status = STATUS_OK;

    if (!uuid_parse(db_get_text(row, 0), &was.event_id))
        return diag_set(diag, STATUS_PERMANENT,
                        "the outbox holds an event id that is not a UUID: %.*s",
                        TEXT_ARGS(db_get_text(row, 0)));
    for (int64_t i = map_get(&staging->named,
                             name_of(staging, &was.event_id, was.route));
         status == STATUS_OK && i != MAP_ABSENT; i = staging->before[i])
        status = take_as_staged(staging, (size_t)i, &was, diag);
    return status;
}

/* If several messages in one call have the same route and id, only the first is
 * staged. */
static enum status find_twins(struct staging *staging, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < staging->count; i++)
        for (int64_t j = staging->before[i];
             status == STATUS_OK && j != MAP_ABSENT; j = staging->before[j])
            if (!staging->staged[j] && !staging->messages[j].again)
                status = take_as_staged(staging, i, &staging->messages[j],
                                        diag);
    return status;
}

static enum status find_missing(struct staging *staging, struct diag *diag)
{
    char id[UUID_TEXT_LEN + 1];

    for (size_t i = 0; i < staging->count; i++) {
        const struct outgoing *m = &staging->messages[i];

        if (!m->again || staging->known[i] || m->payload.len > 0)
            continue; /* a message with a payload is staged again */
        *staging->bad = i;
        uuid_format(&m->event_id, id);
        return diag_set(diag, STATUS_REFUSED,
                        "the message %s for '%.*s' cannot be sent again: it is "
                        "no longer in the outbox",
                        id, TEXT_ARGS(m->route));
    }
    return STATUS_OK;
}

/* Adds the messages that have their own ids to the map, and counts them. */
static size_t enter_names(struct staging *staging, struct text *ids,
                          struct arena *arena)
{
    size_t count = 0;

    for (size_t i = 0; i < staging->count; i++) {
        const struct outgoing *m = &staging->messages[i];
        struct text name;
        bool added;

        staging->before[i] = MAP_ABSENT;
        if (!m->own_id && !m->again && !m->derived)
            continue;
        name = arena_copy(arena, name_of(staging, &m->event_id, m->route));
        ids[count++] = (struct text){name.data, UUID_TEXT_LEN};
        staging->before[i] = map_put(&staging->named, name, (int64_t)i, &added);
        if (added)
            staging->before[i] = MAP_ABSENT;
        else
            map_set(&staging->named, name, (int64_t)i);
    }
    return count;
}

static enum status find_known(const struct outbox *outbox,
                              struct staging *staging, struct arena *arena,
                              struct diag *diag)
{
    struct text *ids = arena_alloc(arena, (staging->count + 1) * sizeof(*ids));
    size_t count = enter_names(staging, ids, arena);
    struct db_value param = db_texts(ids, count);
    enum status status;

    if (count == 0)
        return STATUS_OK;
    status = db_rows_each(outbox->db, SQL(OUTBOX_KNOWN, param), take_known,
                          staging, diag);
    if (status == STATUS_OK && staging->delays)
        status = db_rows_each(outbox->db, SQL(OUTBOX_DELAY_KNOWN, param),
                              take_known, staging, diag);
    if (status == STATUS_OK)
        status = find_twins(staging, diag);
    return status == STATUS_OK ? find_missing(staging, diag) : status;
}

/* Returns the messages, with new ids in place of the derived ones in use. */
static const struct outgoing *renew(const struct outbox *outbox,
                                    const struct staging *staging,
                                    int64_t now_us)
{
    const size_t size = staging->count * sizeof(struct outgoing);
    struct outgoing *copy = NULL;

    for (size_t i = 0; i < staging->count; i++) {
        if (!staging->renewed[i])
            continue;
        if (copy == NULL)
            copy = memcpy(arena_alloc(staging->arena, size), staging->messages,
                          size);
        copy[i].event_id = uuid_v7(outbox->ids, now_us);
    }
    return copy != NULL ? copy : staging->messages;
}

/* --- staging -------------------------------------------------------------- */

static void fill_row(const struct outbox *outbox, const struct outgoing *m,
                     int64_t now_us, struct arena *arena, struct db_value *v)
{
    v[COLUMN_ID] = db_uuid(uuid_v7(outbox->ids, now_us));
    v[COLUMN_ROUTE] = db_text_value(m->route);
    v[COLUMN_EVENT_ID] = db_uuid(m->event_id);
    v[COLUMN_TYPE] = db_text_value(m->type);
    v[COLUMN_TENANT] = outbox_uuid(m->tenant_id);
    v[COLUMN_EXECUTION] = outbox_uuid(m->execution_id);
    v[COLUMN_CORRELATION] = outbox_uuid(m->correlation_id);
    v[COLUMN_CAUSATION] = outbox_uuid(m->causation_id);
    v[COLUMN_OCCURRED_AT] = db_timestamp(m->occurred_at);
    v[COLUMN_PAYLOAD] = db_text_value(m->payload);
    v[COLUMN_STATUS] = db_string("pending");
    v[COLUMN_CREATED_AT] = db_timestamp(now_us);
    v[COLUMN_AVAILABLE_AT] = db_timestamp(now_us);
    v[COLUMN_ORDERING_KEY] = db_text_value(m->ordering_key);
    v[COLUMN_TRACEPARENT] = db_text_value(m->traceparent);
    v[COLUMN_METADATA] = db_text_value(m->metadata);
    v[COLUMN_HLC] = db_null();
    if (outbox->hlc == NULL)
        return;
    v[COLUMN_HLC] = db_integer(hlc_next(outbox->hlc, now_us));
    if (m->again)
        v[COLUMN_METADATA] = db_text_value(
            outbox_stamp_resend(m->metadata, m->resend, arena));
}

static enum status insert(const struct outbox *outbox,
                          const struct staging *staging, int64_t now_us,
                          struct arena *arena, struct diag *diag)
{
    struct db_table *table = arena_alloc_zero(arena, sizeof(*table));
    struct db_value *values = arena_alloc(
        arena, (staging->count * COLUMNS + 1) * sizeof(*values));
    size_t rows = 0;

    for (size_t i = 0; i < staging->count; i++)
        if (!staging->staged[i])
            fill_row(outbox, &staging->messages[i], now_us, arena,
                     values + rows++ * COLUMNS);
    if (rows == 0)
        return STATUS_OK;
    *table = (struct db_table){
        .name = outbox->names->table[TABLE_OUTBOX],
        .columns = columns,
        .ncolumns = COLUMNS,
        .origin = DB_HOST,
    };
    return db_queue_bulk(outbox->db, DB_INSERT, table, values, rows, -1, diag);
}

/* Updates the resend counters. It also clears any claim, because acknowledging
 * that claim would mark the resend as sent. */
static enum status count_resends(const struct outbox *outbox,
                                 const struct staging *staging,
                                 struct diag *diag)
{
    enum { WIDTH = 5 };
    static const struct db_column counted[WIDTH] = {
        {"event_id", DB_UUID, DB_KEY},
        {"outbox_route", DB_TEXT, DB_KEY},
        {"metadata", DB_TEXT, DB_SET},
        {"claim_token", DB_UUID, DB_SET},
        {"claim_expires_at", DB_TIMESTAMP, DB_SET},
    };
    struct db_table *table = arena_alloc(staging->arena, sizeof(*table));
    struct db_value *values = arena_alloc(
        staging->arena, (WIDTH * staging->count + 1) * sizeof(*values));
    bool *repeated = arena_alloc_zero(staging->arena, staging->count + 1);
    size_t rows = 0;

    for (size_t i = staging->count; i-- > 0;) {
        const struct outgoing *m = &staging->messages[i];
        struct db_value *v = values + WIDTH * rows;

        if (!staging->known[i])
            continue;
        if (staging->before[i] != MAP_ABSENT)
            repeated[staging->before[i]] = true;
        if (repeated[i])
            continue;
        v[0] = db_uuid(m->event_id);
        v[1] = db_text_value(m->route);
        v[2] = db_text_value(
            outbox_stamp_resend(staging->stored[i], m->resend, staging->arena));
        v[3] = v[4] = db_null();
        rows++;
    }
    if (rows == 0)
        return STATUS_OK;
    *table = (struct db_table){outbox->names->table[TABLE_OUTBOX], counted,
                               WIDTH, DB_HOST};
    return db_queue_bulk(outbox->db, DB_UPDATE, table, values, rows, -1, diag);
}

static enum status resend(const struct outbox *outbox,
                          const struct staging *staging, int64_t now_us,
                          struct arena *arena, struct diag *diag)
{
    struct text *routes = arena_alloc(arena, (staging->count + 1) * 2 *
                                                 sizeof(*routes));
    struct text *ids = routes + staging->count + 1;
    struct db_value params[3];
    size_t count = 0;

    for (size_t i = 0; i < staging->count; i++) {
        const struct outgoing *m = &staging->messages[i];
        char id[UUID_TEXT_LEN + 1];

        if (!m->again)
            continue;
        uuid_format(&m->event_id, id);
        routes[count] = m->route;
        ids[count++] = arena_copy(arena, text_of(id));
    }
    if (count == 0)
        return STATUS_OK;
    params[0] = db_texts(routes, count);
    params[1] = db_texts(ids, count);
    params[2] = db_timestamp(now_us);
    return db_write(outbox->db, DB_BIND_N(SQL_OUTBOX_RESEND, params, 3), diag);
}

enum status outbox_stage(const struct outbox *outbox,
                         const struct outgoing *messages, size_t count,
                         int64_t now_us, struct arena *arena, size_t *bad,
                         struct diag *diag)
{
    struct staging staging = {
        .messages = messages,
        .count = count,
        .staged = arena_alloc_zero(arena, 3 * count + 1),
        .named = MAP_EMPTY,
        .before = arena_alloc(arena, (count + 1) * sizeof(*staging.before)),
        .scratch = BUFFER_EMPTY,
        .bad = bad,
        .arena = arena,
        .stored = arena_alloc(arena, (count + 1) * sizeof(*staging.stored)),
    };
    enum status status = STATUS_OK;

    staging.known = staging.staged + count;
    staging.renewed = staging.known + count;
    *bad = 0;
    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        *bad = i;
        status = outgoing_check(&messages[i], diag);
        staging.delays |= outbox_delay_applies(&messages[i], now_us);
    }
    if (status == STATUS_OK && outbox->hlc != NULL)
        status = outbox_stamp_queue(outbox, diag);
    if (status == STATUS_OK)
        status = find_known(outbox, &staging, arena, diag);
    map_free(&staging.named);
    buffer_free(&staging.scratch);
    messages = staging.messages = renew(outbox, &staging, now_us);
    if (status == STATUS_OK && outbox->hlc != NULL)
        status = outbox_stamp_begin(outbox, messages, count, now_us, diag);
    if (status == STATUS_OK && staging.delays)
        status = outbox_delay_insert(outbox, messages, count, staging.staged,
                                     now_us, arena, diag);
    if (status == STATUS_OK)
        status = insert(outbox, &staging, now_us, arena, diag);
    if (status == STATUS_OK && outbox->hlc != NULL)
        status = count_resends(outbox, &staging, diag);
    if (status == STATUS_OK)
        status = resend(outbox, &staging, now_us, arena, diag);
    if (status == STATUS_OK && outbox->hlc != NULL)
        status = outbox_stamp_end(outbox, messages, count, arena, diag);
    return status;
}

uint64_t outbox_route_bit(struct text route)
{
    return UINT64_C(1) << hash_fnv1a64(route) % 64;
}

static enum status stage(void *self, const struct outgoing *messages,
                         size_t count, int64_t now_us, struct arena *arena,
                         size_t *bad, struct diag *diag)
{
    struct outbox *outbox = self;

    for (size_t i = 0; i < count; i++)
        outbox->staged_routes |= outbox_route_bit(messages[i].route);
    return outbox_stage(outbox, messages, count, now_us, arena, bad, diag);
}

struct outgoing_stage outbox_outgoing(struct outbox *outbox)
{
    return (struct outgoing_stage){.stage = stage, .self = outbox};
}

int64_t outbox_time(struct db_rows *row, size_t column)
{
    enum db_type type = db_column_type(row, column);
    int64_t time = 0;
    char zoned[48];

    if (type == DB_TIMESTAMP)
        return db_get_timestamp(row, column);
    if (type == DB_INT64) {
        time = db_get_int64(row, column);
        if (time < 0 || time > CLOCK_MAX / 1000)
            return 0;
        return time * (time > CLOCK_MAX / CLOCK_SECOND ? 1000 : CLOCK_SECOND);
    }
    if (type != DB_TEXT ||
        clock_parse(db_get_text(row, column), &time, NULL) == STATUS_OK)
        return time;
    snprintf(zoned, sizeof(zoned), "%.*sZ",
             TEXT_ARGS(db_get_text(row, column)));
    return clock_parse(text_of(zoned), &time, NULL) == STATUS_OK ? time : 0;
}
