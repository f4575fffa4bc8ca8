#include "store/topic/events/event_stream.h"

#include "base/sizes.h"
#include "driver/db/db_sets.h"
#include "sql_statements.h"
#include "store/topic/events/event_store_parts.h"

struct reading {
    struct arena *arena;
    struct message *messages;
    size_t count, limit;
};

static enum status take_row(void *arg, struct db_rows *rows, struct diag *diag)
{
    struct reading *reading = arg;

    (void)diag;
    if (reading->count < reading->limit)
        topic_message_copy(reading->arena, rows,
                           &reading->messages[reading->count++]);
    return STATUS_OK;
}

enum status event_stream_read(struct event_store *store, struct db *db,
                              struct text aggregate_type,
                              struct text aggregate_id, int64_t from,
                              size_t limit, struct arena *arena,
                              struct message **messages, size_t *count,
                              struct diag *diag)
{
    size_t table = topic_table_of(&store->topic, aggregate_type);
    const struct db_value params[] = {
        db_text_value(aggregate_type),
        db_text_value(aggregate_id),
        db_integer(from),
        db_integer((int64_t)limit),
    };
    struct reading reading = {.arena = arena, .limit = limit};
    enum status status;

    reading.messages = arena_alloc(arena, limit * sizeof(*reading.messages));
    status = db_rows_each(db, DB_BIND_ALL(&store->streams[table].read, params),
                          take_row, &reading, diag);
    *messages = reading.messages;
    *count = reading.count;
    return status;
}

#define AGGREGATE_ID_COLUMN 3

struct short_streams {
    struct arena *arena;
    struct event_stream *streams;
    size_t count;
    int64_t max_events, total;
    size_t bytes; /* limit of the arena; 0: none */
    struct text *wanted;
    struct map places; /* wanted id -> index in `streams` */
};

static enum status take_end(void *arg, struct db_rows *row, struct diag *diag)
{
    struct short_streams *s = arg;
    int64_t place = db_get_int64(row, 0);
    int64_t last = db_is_null(row, 1) ? -1 : db_get_int64(row, 1);
    bool added;

    (void)diag;
    if ((uint64_t)place >= s->count || last >= s->max_events ||
        s->total + last >= SIZE(SHORT_STREAMS_EVENTS))
        return STATUS_OK;
    s->streams[place].whole = true;
    if (last < 0)
        return STATUS_OK;
    s->total += last + 1;
    s->wanted[s->places.count] = s->streams[place].id;
    map_put(&s->places, s->streams[place].id, place, &added);
    return STATUS_OK;
}

static enum status take_event(void *arg, struct db_rows *row, struct diag *diag)
{
    struct short_streams *s = arg;
    struct event_stream *stream;
    struct message message;
    int64_t place;
    size_t at;

    (void)diag;
    place = map_get(&s->places, db_get_text(row, AGGREGATE_ID_COLUMN));
    if (place == MAP_ABSENT)
        return STATUS_OK;
    stream = &s->streams[place];
    stream->whole &= s->bytes == 0 || s->arena->used < s->bytes;
    if (!stream->whole)
        return STATUS_OK;
    topic_message_copy(s->arena, row, &message);
    stream->messages = arena_grow(s->arena, stream->messages, stream->count,
                                  sizeof(message));
    for (at = stream->count++;
         at > 0 && stream->messages[at - 1].sequence > message.sequence; at--)
        stream->messages[at] = stream->messages[at - 1];
    stream->messages[at] = message;
    return STATUS_OK;
}

enum status event_stream_read_short(struct event_store *store, struct db *db,
                                    struct text aggregate_type,
                                    struct event_stream *streams, size_t count,
                                    int64_t max_events, struct arena *arena,
                                    struct diag *diag)
{
    const struct stream_sql
        *sql = &store->streams[topic_table_of(&store->topic, aggregate_type)];
    struct text *ids = arena_alloc(arena, 2 * count * sizeof(*ids));
    struct short_streams s = {.arena = arena,
                              .streams = streams,
                              .count = count,
                              .max_events = max_events,
                              .wanted = ids + count};
    struct db_value params[2] = {db_text_value(aggregate_type)};
    enum status status;

    for (size_t i = 0; i < count; i++)
        ids[i] = streams[i].id;
    params[1] = db_texts(ids, count);
    status = db_rows_each(db, DB_BIND_ALL(&sql->sql, params), take_end, &s,
                          diag);
    params[1] = db_texts(s.wanted, s.places.count);
    if (status == STATUS_OK && s.places.count > 0)
        status = db_rows_each(db, DB_BIND_ALL(&sql->many, params), take_event,
                              &s, diag);
    map_free(&s.places);
    return status;
}

static enum status read_by_sets(struct event_store *store, struct db *db,
                                struct text aggregate_type,
                                struct short_streams *s, struct diag *diag)
{
    enum { WIDTH = 4 };
    const struct db_value nothing[WIDTH] = {db_text_value(aggregate_type),
                                            db_string(""), db_integer(0),
                                            db_integer(s->max_events)};
    struct db_value *params = arena_alloc(s->arena, s->count * sizeof(nothing));

    for (size_t i = 0; i < s->count; i++) {
        memcpy(params + i * WIDTH, nothing, sizeof(nothing));
        params[i * WIDTH + 1] = db_text_value(s->streams[i].id);
        params[i * WIDTH + 2] = db_integer(s->streams[i].from);
    }
    return db_sets_each(
        db, &store->streams[topic_table_of(&store->topic, aggregate_type)].read,
        params, WIDTH, s->count, nothing, take_event, s, diag);
}

static enum status read_by_arrays(struct event_store *store, struct db *db,
                                  struct text aggregate_type,
                                  struct short_streams *s, struct diag *diag)
{
    const size_t table = topic_table_of(&store->topic, aggregate_type);
    struct stream_sql *sql = &store->streams[table];
    struct text *ids = arena_alloc(s->arena, s->count * sizeof(*ids));
    int64_t *firsts = arena_alloc(s->arena, s->count * sizeof(*firsts));
    const struct db_value params[] = {
        db_text_value(aggregate_type), db_texts(ids, s->count),
        db_integers(firsts, s->count), db_integer(s->max_events)};
    enum status status = STATUS_OK;

    for (size_t i = 0; i < s->count; i++) {
        ids[i] = s->streams[i].id;
        firsts[i] = s->streams[i].from;
    }
    if (sql->tails_text.len == 0)
        status = topic_statement(&store->topic, table, SQL_EVENT_STREAM_TAILS,
                                 &sql->tails_text, &sql->tails, diag);
    sql->tails.large = true;
    return status == STATUS_OK
               ? db_rows_each(db, DB_BIND_ALL(&sql->tails, params), take_event,
                              s, diag)
               : status;
}

enum status event_stream_read_tails(struct event_store *store, struct db *db,
                                    struct text aggregate_type,
                                    struct event_stream *streams, size_t count,
                                    size_t limit, size_t bytes,
                                    struct arena *arena, struct diag *diag)
{
    struct short_streams s = {.arena = arena,
                              .streams = streams,
                              .count = count,
                              .max_events = (int64_t)limit,
                              .bytes = bytes};
    bool added;
    enum status status;

    for (size_t i = 0; i < count; i++) {
        map_put(&s.places, streams[i].id, (int64_t)i, &added);
        streams[i].whole = true;
    }
    status = count > 1 && (db_abilities(db) & DB_CAN_SEQUENCE) != 0
                 ? read_by_arrays(store, db, aggregate_type, &s, diag)
                 : read_by_sets(store, db, aggregate_type, &s, diag);
    for (size_t i = 0; i < count; i++)
        streams[i].whole &= status == STATUS_OK && streams[i].count < limit;
    map_free(&s.places);
    return status;
}

enum status event_stream_read_rest(struct event_store *store, struct db *db,
                                   struct text aggregate_type,
                                   struct event_stream *stream, size_t limit,
                                   size_t bytes, struct arena *arena,
                                   struct diag *diag)
{
    const struct db_sql *sql =
        &store->streams[topic_table_of(&store->topic, aggregate_type)].read;
    struct short_streams s = {
        .arena = arena, .streams = stream, .bytes = bytes};
    enum status status;
    size_t before;
    bool added;

    map_put(&s.places, stream->id, 0, &added);
    stream->whole = true;
    do {
        before = stream->count;
        status = db_rows_each(
            db,
            DB_BIND(
                sql, db_text_value(aggregate_type), db_text_value(stream->id),
                db_integer(stream->messages[stream->count - 1].sequence + 1),
                db_integer((int64_t)limit)),
            take_event, &s, diag);
        stream->whole &= status == STATUS_OK;
    } while (stream->whole && stream->count - before == limit);
    map_free(&s.places);
    return status;
}

static enum status take_last(void *arg, struct db_rows *row, struct diag *diag)
{
    int64_t *ends = arg;

    (void)diag;
    if (!db_is_null(row, 1))
        ends[db_get_int64(row, 0)] = db_get_int64(row, 1);
    return STATUS_OK;
}

enum status event_stream_ends(struct event_store *store, struct db *db,
                              struct text aggregate_type,
                              const struct text *ids, size_t count,
                              int64_t *ends, struct diag *diag)
{
    for (size_t i = 0; i < count; i++)
        ends[i] = -1;
    return db_rows_each(
        db,
        DB_BIND(
            &store->streams[topic_table_of(&store->topic, aggregate_type)].sql,
            db_text_value(aggregate_type), db_texts(ids, count)),
        take_last, ends, diag);
}

static enum status take_closing(void *arg, struct db_rows *row,
                                struct diag *diag)
{
    bool *closed = arg;

    (void)diag;
    if (!db_is_null(row, 2) &&
        text_equal(db_get_text(row, 2), TEXT_LITERAL(MESSAGE_CLOSED)))
        closed[db_get_int64(row, 0)] = true;
    return STATUS_OK;
}

enum status event_stream_closings(struct event_store *store, struct db *db,
                                  struct text aggregate_type,
                                  const struct text *ids, size_t count,
                                  bool *closed, struct diag *diag)
{
    return db_rows_each(
        db,
        DB_BIND(
            &store->streams[topic_table_of(&store->topic, aggregate_type)].sql,
            db_text_value(aggregate_type), db_texts(ids, count)),
        take_closing, closed, diag);
}
