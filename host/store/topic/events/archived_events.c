#include "store/topic/events/archived_events.h"

#include "base/telemetry/traceparent.h"
#include "sql_statements.h"
#include "store/topic/events/append_call.h"
#include "store/topic/events/event_store_parts.h"

#include <inttypes.h>
#include <sodium.h>

/* The parts of a digest; see the table's script. */
enum part { IDENTITY, PAYLOAD, METADATA, OTHER_METADATA, PARTS };
#define PART_LEN  ((size_t)16)
#define WHOLE_LEN (PARTS * PART_LEN)

/* In a looked-up row. */
enum { POSITION, SEQUENCE, OCCURRED_AT, DIGEST };

static const struct db_column COLUMNS[] = {
    {"event_id", DB_UUID, DB_KEY},     {"global_position", DB_INT64, DB_SET},
    {"sequence_no", DB_INT64, DB_SET}, {"occurred_at", DB_TIMESTAMP, DB_SET},
    {"digest", DB_TEXT, DB_SET},
};
#define WIDTH (sizeof(COLUMNS) / sizeof(*COLUMNS))

static struct db_table table_of(const struct event_store *store, size_t width)
{
    return (struct db_table){
        store->topic.tables->fill[TABLE_ARCHIVED_EVENTS].value, COLUMNS, width,
        DB_HOST};
}

static struct topic_table *events_of(struct event_store *store,
                                     const struct message *event)
{
    return &store->topic
                .tables[topic_table_of(&store->topic, event->aggregate_type)];
}

static void hash_part(struct text text, enum part part, char *digest)
{
    unsigned char hash[crypto_hash_sha256_BYTES];

    crypto_hash_sha256(
        hash, (const unsigned char *)(text.len > 0 ? text.data : ""), text.len);
    sodium_bin2hex(digest + part * PART_LEN, PART_LEN + 1, hash, PART_LEN / 2);
}

static void digest_of(const struct append_event *e, struct buffer *scratch,
                      char digest[WHOLE_LEN + 1])
{
    buffer_clear(scratch);
    buffer_printf(scratch, TEXT_FORMAT "\n" TEXT_FORMAT "\n" TEXT_FORMAT "\n%d",
                  TEXT_ARGS(e->aggregate_type), TEXT_ARGS(e->aggregate_id),
                  TEXT_ARGS(e->type), e->revision);
    hash_part(buffer_text(scratch), IDENTITY, digest);
    hash_part(e->payload, PAYLOAD, digest);
    hash_part(e->metadata, METADATA, digest);
    buffer_clear(scratch);
    hash_part(traceparent_write_others(e->metadata, scratch)
                  ? buffer_text(scratch)
                  : e->metadata,
              OTHER_METADATA, digest);
}

static struct append_event event_of(const struct message *m)
{
    return (struct append_event){.aggregate_type = m->aggregate_type,
                                 .aggregate_id = m->aggregate_id,
                                 .type = m->type,
                                 .revision = m->revision,
                                 .payload = m->payload,
                                 .metadata = m->metadata,
                                 .has_occurred_at = true,
                                 .occurred_at = m->occurred_at};
}

static bool same_part(const char *a, struct text b, enum part part)
{
    return b.len == WHOLE_LEN &&
           memcmp(a + part * PART_LEN, b.data + part * PART_LEN, PART_LEN) == 0;
}

static const char *difference(const struct append_event *event,
                              struct db_rows *row)
{
    const struct text stored = db_get_text(row, DIGEST);
    struct buffer scratch = BUFFER_EMPTY;
    char digest[WHOLE_LEN + 1];

    digest_of(event, &scratch, digest);
    buffer_free(&scratch);
    if (!same_part(digest, stored, IDENTITY))
        return "stream, type or revision";
    if (!same_part(digest, stored, PAYLOAD))
        return "payload";
    if (!same_part(digest, stored, OTHER_METADATA))
        return "metadata";
    if (event->has_occurred_at &&
        event->occurred_at != db_get_timestamp(row, OCCURRED_AT))
        return "occurred_at";
    return NULL;
}

void archived_events_expect(struct event_store *store)
{
    store->archives = true;
}

struct finding {
    const struct append_event *const *events;
    archived_events_fn *fn;
    void *arg;
};

static enum status take_found(void *arg, size_t index, struct db_rows *row,
                              struct diag *diag)
{
    const struct finding *f = arg;

    (void)diag;
    f->fn(f->arg, index, db_get_int64(row, SEQUENCE),
          db_get_int64(row, POSITION), difference(f->events[index], row));
    return STATUS_OK;
}

enum status archived_events_find(struct event_store *store, struct db *db,
                                 const struct text *ids,
                                 const struct append_event *const *events,
                                 size_t count, archived_events_fn *fn,
                                 void *arg, struct diag *diag)
{
    const struct db_table table = table_of(store, WIDTH);
    struct finding finding = {events, fn, arg};
    int64_t through = 0;
    bool used;
    enum status status = db_query_int64(db, SQL(ARCHIVE_MARK), &through, &used,
                                        diag);

    if (status != STATUS_OK || through == 0)
        return status;
    return db_lookup(db, &table, ids, count, take_found, &finding, diag);
}

/* Sends the rows at once, because the queue only borrows `table`. */
static enum status write_rows(struct db *db, enum db_bulk what,
                              const struct db_table *table,
                              const struct db_value *rows, size_t count,
                              struct diag *diag)
{
    enum status status = count > 0 ? db_queue_bulk(db, what, table, rows, count,
                                                   -1, diag)
                                   : STATUS_OK;

    return status == STATUS_OK ? db_flush(db, NULL, diag) : status;
}

enum status archived_events_delete(struct event_store *store, struct db *db,
                                   const struct message *events, size_t count,
                                   struct arena *arena, struct diag *diag)
{
    static const struct db_column keys[] = {
        {"global_position", DB_INT64, DB_KEY}, {"id", DB_UUID, DB_GUARD}};
    const struct db_table digests = table_of(store, WIDTH);
    const struct db_table stored = {events_of(store, events)->name, keys, 2,
                                    DB_HOST};
    struct db_value *kept = arena_alloc(arena, count * WIDTH * sizeof(*kept));
    struct db_value *gone = arena_alloc(arena, count * 2 * sizeof(*gone));
    struct buffer scratch = BUFFER_EMPTY;
    enum status status;

    for (size_t i = 0; i < count; i++) {
        const struct append_event event = event_of(&events[i]);
        struct db_value *row = kept + i * WIDTH;
        char *digest = arena_alloc(arena, WHOLE_LEN + 1);

        digest_of(&event, &scratch, digest);
        gone[2 * i + 1] = row[0] = db_uuid(events[i].id);
        gone[2 * i] = row[1 + POSITION] = db_integer(events[i].position);
        row[1 + SEQUENCE] = db_integer(events[i].sequence);
        row[1 + OCCURRED_AT] = db_timestamp(events[i].occurred_at);
        row[1 + DIGEST] = db_string(digest);
    }
    buffer_free(&scratch);
    status = write_rows(db, DB_DELETE, &stored, gone, count, diag);
    return status == STATUS_OK
               ? write_rows(db, DB_INSERT, &digests, kept, count, diag)
               : status;
}

struct tracing {
    const struct message *events;
    struct archived_trace *traces;
    struct arena *arena;
};

static enum status take_present(void *arg, size_t index, struct db_rows *row,
                                struct diag *diag)
{
    struct tracing *r = arg;
    const int64_t position = db_get_int64(row, TOPIC_POSITION - 1);

    r->traces[index].present = true;
    if (position == r->events[index].position)
        return STATUS_OK;
    return diag_set(diag, STATUS_REFUSED,
                    "the event at position %" PRId64 " has the id of the "
                    "archived event of position %" PRId64
                    "; give it another id",
                    position, r->events[index].position);
}

static void digest_message(const struct message *m, char digest[WHOLE_LEN + 1])
{
    const struct append_event event = event_of(m);
    struct buffer scratch = BUFFER_EMPTY;

    digest_of(&event, &scratch, digest);
    buffer_free(&scratch);
}

static enum status take_digest(void *arg, size_t index, struct db_rows *row,
                               struct diag *diag)
{
    struct tracing *r = arg;
    const struct message *m = &r->events[index];
    const struct text stored = arena_copy(r->arena, db_get_text(row, DIGEST));
    char digest[WHOLE_LEN + 1];

    r->traces[index].digest = stored;
    digest_message(m, digest);
    if (same_part(digest, stored, IDENTITY) &&
        db_get_int64(row, POSITION) == m->position &&
        db_get_int64(row, SEQUENCE) == m->sequence &&
        db_get_timestamp(row, OCCURRED_AT) == m->occurred_at)
        return STATUS_OK;
    return diag_set(diag, STATUS_REFUSED,
                    "the file's event of position %" PRId64 " differs from the "
                    "one that was deleted; use another copy of the file",
                    m->position);
}

enum status archived_events_trace(struct event_store *store, struct db *db,
                                  const struct message *events, size_t count,
                                  struct arena *arena,
                                  struct archived_trace *traces,
                                  struct diag *diag)
{
    const struct db_table digests = table_of(store, WIDTH);
    struct text *ids = arena_alloc(arena, count * sizeof(*ids));
    struct tracing r = {events, traces, arena};
    enum status status;

    for (size_t i = 0; i < count; i++) {
        ids[i] = append_id_text(arena, &events[i].id);
        traces[i] = (struct archived_trace){.digest = TEXT_NONE};
    }
    status = db_lookup(db, &events_of(store, events)->rows, ids, count,
                       take_present, &r, diag);
    return status == STATUS_OK
               ? db_lookup(db, &digests, ids, count, take_digest, &r, diag)
               : status;
}

bool archived_events_unchanged(const struct message *event,
                               const struct archived_trace *trace)
{
    char digest[WHOLE_LEN + 1];

    digest_message(event, digest);
    return same_part(digest, trace->digest, PAYLOAD) &&
           same_part(digest, trace->digest, OTHER_METADATA);
}

enum status archived_events_reclaim(struct event_store *store, struct db *db,
                                    const struct message *events,
                                    const struct archived_trace *traces,
                                    size_t count, struct arena *arena,
                                    struct diag *diag)
{
    const struct db_table keys = table_of(store, 1);
    struct db_value *ids = arena_alloc(arena, count * sizeof(*ids));
    size_t nids = 0;

    for (size_t i = 0; i < count; i++)
        if (traces[i].digest.data != NULL)
            ids[nids++] = db_uuid(events[i].id);
    return write_rows(db, DB_DELETE, &keys, ids, nids, diag);
}

enum status archived_events_insert(struct event_store *store, struct db *db,
                                   const struct message *events, size_t count,
                                   struct arena *arena, struct diag *diag)
{
    struct db_value *rows = arena_alloc(arena,
                                        count * EVENT_COLUMNS * sizeof(*rows));
    enum status status = STATUS_OK;

    for (size_t i = 0; i < count; i++) {
        const struct message *e = &events[i];
        struct db_value *row = rows + i * EVENT_COLUMNS;

        row[TOPIC_ID] = db_uuid(e->id);
        row[TOPIC_TYPE] = db_text_value(e->type);
        row[TOPIC_REVISION] = db_integer(e->revision);
        row[TOPIC_PAYLOAD] = db_text_value(e->payload);
        row[TOPIC_METADATA] = db_text_value(e->metadata);
        row[TOPIC_OCCURRED_AT] = db_timestamp(e->occurred_at);
        row[TOPIC_PARTITION] = db_integer(e->partition);
        row[TOPIC_POSITION] = db_integer(e->position);
        row[EVENT_AGGREGATE_TYPE] = db_text_value(e->aggregate_type);
        row[EVENT_AGGREGATE_ID] = db_text_value(e->aggregate_id);
        row[EVENT_SEQUENCE] = db_integer(e->sequence);
    }
    if (event_tags_by_trigger(db))
        status = db_write(db, SQL(ARCHIVE_RESTORING), diag);
    return status == STATUS_OK
               ? write_rows(db, DB_INSERT, &events_of(store, events)->rows,
                            rows, count, diag)
               : status;
}
