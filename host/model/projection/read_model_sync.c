#include "model/projection/read_model_sync.h"

#include "base/map.h"
#include "base/sizes.h"
#include "driver/db/shape.h"
#include "sql_statements.h"
#include "store/topic/message.h"
#include "store/topic/models/read_model_switch.h"

struct entry {
    bool has_row, has_epoch, differs;
    struct read_model_message message;
};

struct batch {
    struct read_model_sync *sync;
    struct arena *arena;
    struct entry *entries; /* in key order */
    size_t count, bytes;
    struct map places;
    bool more;
};

static enum status take_key(void *arg, struct db_rows *row, struct diag *diag)
{
    struct batch *b = arg;
    struct text key = arena_copy(b->arena, db_get_text(row, 0));
    bool added;

    (void)diag;
    (void)map_put(&b->places, key, (int64_t)b->count, &added);
    b->entries[b->count++] = (struct entry){
        .has_row = db_get_int64(row, 1) != 0,
        .has_epoch = db_get_int64(row, 2) != 0,
        .message = {.key = key,
                    .metadata = TEXT_LITERAL(READ_MODEL_REBUILT),
                    .cascade_depth = 1},
    };
    b->more = b->count == SIZE(SYNC_BATCH_KEYS);
    return STATUS_OK;
}

/* Reads the next keys that occur in the table, the epoch rows or the topic. */
static enum status read_keys(struct batch *b, struct diag *diag)
{
    const struct read_model_sync *s = b->sync;
    const struct db_value params[] = {db_string(s->projection),
                                      db_string(s->through),
                                      db_integer(SIZE(SYNC_BATCH_KEYS))};
    struct buffer text = BUFFER_EMPTY;
    struct db_sql sql;
    enum status status;

    buffer_append_string(
        &text,
        "SELECT k, max(r), max(e) FROM ("
        "SELECT k, 1 AS r, 0 AS e FROM (SELECT read_model_id AS k FROM ");
    db_print_name(s->db, s->table, &text);
    buffer_printf(
        &text,
        " WHERE read_model_id > ?2 ORDER BY 1 LIMIT ?3) AS a"
        " UNION ALL SELECT k, 0, 1 FROM (SELECT read_model_key AS k FROM %s"
        " WHERE projection = ?1 AND read_model_key > ?2"
        " ORDER BY 1 LIMIT ?3) AS b"
        " UNION ALL SELECT k, 0, 0 FROM (SELECT DISTINCT read_model_key AS k"
        " FROM %s WHERE topic = ?1 AND read_model_key > ?2"
        " ORDER BY 1 LIMIT ?3) AS c) AS u GROUP BY k ORDER BY k LIMIT ?3",
        s->names->table[TABLE_EPOCHS],
        s->names->table[TABLE_READ_MODEL_RECORDS]);
    sql = db_sql_make(buffer_text(&text), DB_HOST);
    status = db_rows_each(s->db, DB_BIND_ALL(&sql, params), take_key, b, diag);
    buffer_free(&text);
    return status;
}

static struct entry *entry_of(const struct batch *b, struct db_rows *row)
{
    int64_t place = map_get(&b->places, db_get_text(row, 0));

    return place != MAP_ABSENT && (size_t)place < b->count ? &b->entries[place]
                                                           : NULL;
}

/* Stores the entry's state, and ends the batch at this entry if the states are
 * too large. */
static void keep_state(struct batch *b, struct entry *entry, struct text state)
{
    entry->differs = true;
    entry->message.state = arena_copy(b->arena, state);
    b->bytes += state.len;
    if (b->bytes >= SIZE(SYNC_BATCH_BYTES)) {
        b->count = (size_t)(entry - b->entries) + 1;
        b->more = true;
    }
}

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    struct entry *entry = entry_of(arg, row);

    (void)diag;
    if (entry != NULL) {
        entry->message.id = db_get_uuid(row, 2);
        keep_state(arg, entry, db_get_text(row, 1));
    }
    return STATUS_OK;
}

static enum status take_latest(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    struct entry *entry = entry_of(arg, row);

    (void)diag;
    if (entry == NULL)
        return STATUS_OK;
    entry->message.deleted = entry->message.state.data == NULL;
    if (entry->message.deleted)
        keep_state(arg, entry, db_get_text(row, 1));
    else
        entry->differs = !text_equal(entry->message.state, db_get_text(row, 1));
    return STATUS_OK;
}

static enum status compare(struct batch *b, struct diag *diag)
{
    const struct read_model_sync *s = b->sync;
    struct db_value params[] = {
        db_string(s->projection), db_string(s->through),
        db_text_value(b->entries[b->count - 1].message.key)};
    struct buffer text = BUFFER_EMPTY;
    struct db_sql sql;
    enum status status;

    buffer_append_string(&text,
                         "SELECT read_model_id, state, message_id FROM ");
    db_print_name(s->db, s->table, &text);
    buffer_append_string(
        &text, " WHERE read_model_id > ?1 AND read_model_id <= ?2 ORDER BY 1");
    sql = db_sql_make(buffer_text(&text), DB_HOST);
    sql.large = true;
    status = db_rows_each(s->db, DB_BIND_N(&sql, params + 1, 2), take_row, b,
                          diag);
    buffer_free(&text);
    if (status != STATUS_OK)
        return status;
    b->bytes = 0;
    params[2] = db_text_value(b->entries[b->count - 1].message.key);
    sql = *db_sql_of(s->db, SQL_READ_MODEL_LATEST);
    sql.large = true;
    return db_rows_each(s->db, DB_BIND_ALL(&sql, params), take_latest, b, diag);
}

/* Writes the epoch rows. For a row without an epoch, an in-place rebuild would
 * replay events on top of the existing state. */
static enum status write_epochs(const struct batch *b, struct diag *diag)
{
    static const struct db_column columns[] = {
        {"projection", DB_TEXT, DB_KEY},
        {"read_model_key", DB_TEXT, DB_KEY},
        {"epoch", DB_INT64, DB_SET}};
    const struct read_model_sync *s = b->sync;
    const struct db_table table = {s->names->table[TABLE_EPOCHS], columns, 3,
                                   DB_HOST};
    struct db_value *values = arena_alloc(b->arena,
                                          3 * b->count * sizeof(*values));
    struct text *gone = arena_alloc(b->arena, b->count * sizeof(*gone));
    size_t n = 0, ngone = 0;
    enum status status = STATUS_OK;

    for (const struct entry *e = b->entries; e < b->entries + b->count; e++) {
        if (e->has_epoch && !e->has_row)
            gone[ngone++] = e->message.key;
        if (e->has_epoch || !e->has_row)
            continue;
        values[n++] = db_string(s->projection);
        values[n++] = db_text_value(e->message.key);
        values[n++] = db_integer(0);
    }
    if (ngone > 0) {
        status = db_write(
            s->db,
            SQL(EPOCHS_DELETE, db_string(s->projection), db_texts(gone, ngone)),
            diag);
    }
    if (status == STATUS_OK && n > 0)
        status = db_queue_bulk(s->db, DB_INSERT, &table, values, n / 3, -1,
                               diag);
    return status == STATUS_OK ? db_flush(s->db, NULL, diag) : status;
}

/* Gives a restored row a new message_id, because the topic may already contain
 * its old id. */
static enum status publish(const struct batch *b,
                           const struct read_model_writer *writer,
                           struct uuid_source *ids, int64_t now_us,
                           struct diag *diag)
{
    static const struct db_column columns[] = {
        {"read_model_id", DB_TEXT, DB_KEY}, {"message_id", DB_UUID, DB_SET}};
    const struct read_model_sync *s = b->sync;
    const struct db_table table = {s->table, columns, 2, DB_HOST};
    struct db_value *values = arena_alloc(b->arena,
                                          2 * b->count * sizeof(*values));
    struct read_model_message *messages = arena_alloc(
        b->arena, b->count * sizeof(*messages));
    size_t n = 0, count = 0;
    enum status status = STATUS_OK;

    for (struct entry *e = b->entries; e < b->entries + b->count; e++) {
        if (!e->differs || (e->has_row && !e->has_epoch && !s->replaced))
            continue;
        if (e->message.deleted || s->restored)
            e->message.id = uuid_v7(ids, now_us);
        if (!e->message.deleted && s->restored) {
            values[n++] = db_text_value(e->message.key);
            values[n++] = db_uuid(e->message.id);
        }
        messages[count++] = e->message;
    }
    if (n > 0)
        status = db_queue_bulk(s->db, DB_UPDATE, &table, values, n / 2, -1,
                               diag);
    if (status == STATUS_OK && count > 0)
        status = read_model_append(writer, s->db, now_us, messages, count,
                                   b->arena, diag);
    return status == STATUS_OK ? db_flush(s->db, NULL, diag) : status;
}

enum status read_model_sync(struct read_model_sync *s,
                            const struct read_model_writer *writer,
                            struct uuid_source *ids, int64_t now_us,
                            struct diag *diag)
{
    struct batch b = {.sync = s, .arena = s->arena};
    struct read_model_switch topic;
    enum status status = read_model_switch_read(s->db, s->projection, b.arena,
                                                &topic, diag);

    b.entries = arena_alloc(b.arena,
                            SIZE(SYNC_BATCH_KEYS) * sizeof(*b.entries));
    if (s->through == NULL)
        s->through = "";
    if (status == STATUS_OK && (topic.on || s->replaced))
        status = read_keys(&b, diag);
    if (status == STATUS_OK && b.count > 0 && topic.on)
        status = compare(&b, diag);
    if (status == STATUS_OK && b.count > 0 && s->replaced)
        status = write_epochs(&b, diag);
    if (status == STATUS_OK && b.count > 0)
        status = publish(&b, writer, ids, now_us, diag);
    s->through = b.more
                     ? arena_string(b.arena, b.entries[b.count - 1].message.key)
                     : NULL;
    map_free(&b.places);
    return status;
}
