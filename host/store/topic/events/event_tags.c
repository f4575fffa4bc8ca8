#include "store/topic/events/event_tags.h"

#include "base/memory.h"
#include "base/sizes.h"
#include "driver/db/db_queue_copy.h"
#include "driver/db/db_queue_query.h"
#include "driver/db/db_race.h"
#include "sql_statements.h"
#include "store/topic/events/append_call.h"
#include "store/topic/events/event_store_parts.h"
#include "store/topic/high_water_mark.h"

#include <stdlib.h>

void tag_rows_add(struct tag_rows *rows, struct text tag, int64_t position)
{
    rows->items = arena_grow(rows->arena, rows->items, rows->count,
                             sizeof(*rows->items));
    rows->items[rows->count++] = (struct tag_row){arena_copy(rows->arena, tag),
                                                  position};
}

static int row_by_tag(const void *a, const void *b)
{
    const struct tag_row *x = a, *y = b;

    return text_compare(x->tag, y->tag);
}

static int row_by_position(const void *a, const void *b)
{
    const struct tag_row *x = a, *y = b;

    return (x->position > y->position) - (x->position < y->position);
}

void tag_rows_distinct(struct tag_rows *rows, size_t first, bool by_position)
{
    int (*order)(const void *, const void *) = by_position ? row_by_position
                                                           : row_by_tag;
    size_t kept = first + 1;

    if (rows->count <= kept)
        return;
    qsort(rows->items + first, rows->count - first, sizeof(*rows->items),
          order);
    for (size_t i = kept; i < rows->count; i++)
        if (order(&rows->items[kept - 1], &rows->items[i]) != 0)
            rows->items[kept++] = rows->items[i];
    rows->count = kept;
}

bool event_tags_by_trigger(const struct db *db)
{
    return (db_abilities(db) & DB_CAN_SEQUENCE) != 0;
}

char *event_tags_key(struct event_store *store)
{
    return store->tag_key;
}

void event_tags_expect(struct event_store *store)
{
    if (store->tags == TAGS_NONE)
        store->tags = TAGS_UNKNOWN;
}

size_t event_tags_tables(const struct event_store *store)
{
    return store->topic.ntables;
}

enum status event_tags_trigger(struct event_store *store, struct db *db,
                               size_t table, struct tag_trigger *trigger,
                               struct diag *diag)
{
    const struct db_value name = db_string(store->topic.tables[table].name);

    *trigger = (struct tag_trigger){.table = store->topic.tables[table].name};
    return db_query_int64(db, SQL(TAG_TRIGGER_READ, name), &trigger->version,
                          &trigger->exists, diag);
}

static enum status queue_locks(struct append_call *call, struct diag *diag)
{
    struct arena *arena = &call->topic->scratch;
    struct text *types = arena_alloc(arena, call->nnew * sizeof(*types));
    struct text *payloads = arena_alloc(arena, call->nnew * sizeof(*payloads));
    int64_t *revisions = arena_alloc(arena, call->nnew * sizeof(*revisions));
    size_t count = 0;

    for (size_t i = 0; i < call->count; i++) {
        if (!append_is_new(&call->items[i]))
            continue;
        types[count] = call->events[i].type;
        revisions[count] = call->events[i].revision;
        payloads[count++] = call->events[i].payload;
    }
    return db_queue(call->db,
                    SQL(TAG_EVENTS_LOCK, db_texts(types, count),
                        db_integers(revisions, count),
                        db_texts(payloads, count)),
                    DB_ANY_ROWS, 0, diag);
}

enum status event_tags_lock_new(struct append_call *call, struct diag *diag)
{
    struct event_store *store = call->store;

    /* A conflict may come from tags that another program has declared. */
    if (store->races_lost != db_race_losses(call->db))
        event_tags_expect(store);
    store->races_lost = db_race_losses(call->db);
    if (store->tags == TAGS_NONE || call->options->tags_locked ||
        !event_tags_by_trigger(call->db))
        return STATUS_OK;
    if (store->tags == TAGS_UNKNOWN) {
        struct tag_trigger trigger;
        enum status status = event_tags_trigger(store, call->db, 0, &trigger,
                                                diag);

        if (status != STATUS_OK)
            return status;
        store->tags = trigger.exists ? TAGS_WATCHED : TAGS_NONE;
    }
    return store->tags == TAGS_WATCHED ? queue_locks(call, diag) : STATUS_OK;
}

static enum status set_trigger(struct db *db, const char *table, bool wanted,
                               struct diag *diag)
{
    return db_execute(
        db, SQL(TAG_TRIGGER_SET, db_string(table), db_boolean(wanted)), NULL,
        diag);
}

enum status event_tags_renew(struct event_store *store, struct db *db,
                             size_t table, struct tag_trigger *trigger,
                             struct diag *diag)
{
    enum status status = STATUS_OK;

    if (trigger->exists)
        status = set_trigger(db, trigger->table, false, diag);
    if (status == STATUS_OK)
        status = set_trigger(db, trigger->table, true, diag);
    return status == STATUS_OK
               ? event_tags_trigger(store, db, table, trigger, diag)
               : status;
}

enum status event_tags_unwatch(struct event_store *store, struct db *db,
                               struct diag *diag)
{
    enum status status = STATUS_OK;

    if (!event_tags_by_trigger(db))
        return STATUS_OK;
    for (size_t t = 0; status == STATUS_OK && t < store->topic.ntables; t++) {
        struct tag_trigger trigger;

        status = event_tags_trigger(store, db, t, &trigger, diag);
        if (status == STATUS_OK && trigger.exists)
            status = set_trigger(db, trigger.table, false, diag);
    }
    return status;
}

void event_tags_trust(struct event_store *store, int64_t versions)
{
    store->tag_triggers = versions;
}

bool event_tags_are_trusted(const struct event_store *store)
{
    return store->tag_triggers != 0;
}

enum status event_tags_compare(struct event_store *store, struct db *db,
                               struct diag *diag)
{
    const size_t count = store->topic.ntables;
    struct text *tables = mem_alloc(count * sizeof(*tables));
    enum status status;

    for (size_t t = 0; t < count; t++)
        tables[t] = text_of(store->topic.tables[t].name);
    status = db_queue(db,
                      SQL(TAG_TRIGGERS_SAME, db_texts(tables, count),
                          db_integer(store->tag_triggers)),
                      1, 0, diag);
    mem_free(tables);
    return status;
}

static enum status drop_row(void *arg, struct db_rows *row, struct diag *diag)
{
    (void)arg;
    (void)row;
    (void)diag;
    return STATUS_OK;
}

enum status event_tags_lock_rules(struct db *db, struct diag *diag)
{
    return db_queue_query(db, SQL(TAG_RULES_LOCK), drop_row, NULL, -1, diag);
}

enum status event_tags_lock(struct db *db, const struct text *tags,
                            size_t count, bool alone, struct diag *diag)
{
    if (event_tags_by_trigger(db))
        return db_queue(
            db,
            DB_BIND(alone ? SQL_TAG_HEADS_LOCK_ALONE : SQL_TAG_HEADS_LOCK,
                    db_texts(tags, count)),
            DB_ANY_ROWS, 0, diag);
    return db_queue_query(db, SQL(TAG_APPENDS_LOCK), drop_row, NULL, -1, diag);
}

enum status event_tags_decided(struct db *db, const struct text *tags,
                               size_t count, int64_t position,
                               struct diag *diag)
{
    if (!event_tags_by_trigger(db))
        return STATUS_OK;
    return db_queue(
        db, SQL(TAG_HEADS_DECIDED, db_texts(tags, count), db_integer(position)),
        DB_ANY_ROWS, 0, diag);
}

static enum status take_last(void *arg, struct db_rows *row, struct diag *diag)
{
    (void)diag;
    text_clean(db_get_text(row, 0), arg, TAG_DIGEST_LEN + 1);
    return STATUS_OK;
}

enum status event_tags_sweep(struct db *db, char after[TAG_DIGEST_LEN + 1],
                             struct diag *diag)
{
    char last[TAG_DIGEST_LEN + 1] = "";
    struct high_water_mark mark;
    enum status status;

    if (!event_tags_by_trigger(db))
        return STATUS_OK;
    status = high_water_mark_read(db, TOPIC_EVENT_STORE, &mark, diag);
    if (status == STATUS_OK)
        status = db_begin(db, diag);
    if (status == STATUS_OK)
        status = db_rows_each(db,
                              SQL(TAG_HEADS_SWEEP, db_string(after),
                                  db_integer(mark.mark),
                                  db_integer(SIZE(TAG_SWEEP_ROWS))),
                              take_last, last, diag);
    status = db_end(db, status, diag);
    if (status == STATUS_OK)
        memcpy(after, last, sizeof(last));
    return status;
}

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    (void)diag;
    tag_rows_add(arg, db_get_text(row, 0), db_get_int64(row, 1));
    return STATUS_OK;
}

enum status event_tags_page(struct db *db, struct text tag, int64_t after,
                            size_t limit, struct tag_rows *rows,
                            struct diag *diag)
{
    return db_rows_each(db,
                        SQL(TAG_PAGE, db_text_value(tag), db_integer(after),
                            db_integer((int64_t)limit)),
                        take_row, rows, diag);
}

enum status event_tags_at(struct db *db, const int64_t *positions, size_t count,
                          struct tag_rows *rows, struct diag *diag)
{
    return db_rows_each(db, SQL(TAG_ROWS_AT, db_integers(positions, count)),
                        take_row, rows, diag);
}

enum status event_tags_write(struct event_store *store, struct db *db,
                             enum db_bulk what, const struct tag_rows *rows,
                             struct diag *diag)
{
    static const struct db_column columns[] = {
        {"tag", DB_TEXT, DB_KEY}, {"global_position", DB_INT64, DB_KEY}};
    const struct db_table table = {
        store->topic.tables[0].fill[TABLE_EVENT_TAGS].value, columns, 2,
        DB_HOST};
    struct db_value *values;

    if (rows->count == 0)
        return STATUS_OK;
    values = arena_alloc(rows->arena, 2 * rows->count * sizeof(*values));
    for (size_t i = 0; i < rows->count; i++) {
        values[2 * i] = db_text_value(rows->items[i].tag);
        values[2 * i + 1] = db_integer(rows->items[i].position);
    }
    return db_queue_copy(db, what, &table, values, rows->count, -1, diag);
}

struct reading {
    struct arena *arena;
    struct message *messages;
    size_t count;
};

static enum status take_event(void *arg, struct db_rows *row, struct diag *diag)
{
    struct reading *reading = arg;

    (void)diag;
    reading->messages = arena_grow(reading->arena, reading->messages,
                                   reading->count, sizeof(*reading->messages));
    topic_message_copy(reading->arena, row,
                       &reading->messages[reading->count++]);
    return STATUS_OK;
}

static int by_position(const void *a, const void *b)
{
    const struct message *x = a, *y = b;

    return (x->position > y->position) - (x->position < y->position);
}

/* Sorts the events, and removes duplicates. */
static void sort_events(struct reading *reading)
{
    struct message *messages = reading->messages;
    size_t kept = 1;

    if (reading->count < 2)
        return;
    qsort(messages, reading->count, sizeof(*messages), by_position);
    for (size_t i = 1; i < reading->count; i++)
        if (messages[i].position != messages[kept - 1].position)
            messages[kept++] = messages[i];
    reading->count = kept;
}

enum status event_tags_events(struct event_store *store, struct db *db,
                              const int64_t *positions, size_t npositions,
                              struct arena *arena, struct message **messages,
                              size_t *count, struct diag *diag)
{
    const struct db_value param = db_integers(positions, npositions);
    struct reading reading = {.arena = arena};
    enum status status = STATUS_OK;

    for (size_t t = 0; status == STATUS_OK && reading.count < npositions &&
                       t < store->topic.ntables;
         t++)
        status = db_rows_each(db, DB_BIND(&store->streams[t].at, param),
                              take_event, &reading, diag);
    sort_events(&reading);
    *messages = reading.messages;
    *count = reading.count;
    return status;
}

struct listing {
    struct tag_rows *rows;
    struct reading events;
};

/* The tag and its position are the last columns. An event may precede them. */
static enum status take_listed(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    struct listing *listing = arg;
    const size_t tag = db_columns(row) - 2;

    tag_rows_add(listing->rows, db_get_text(row, tag),
                 db_get_int64(row, tag + 1));
    return tag > 0 && !db_is_null(row, 0)
               ? take_event(&listing->events, row, diag)
               : STATUS_OK;
}

enum status event_tags_all(struct db *db, const struct text *tags, size_t ntags,
                           struct tag_rows *rows, struct message **messages,
                           size_t *count, struct diag *diag)
{
    struct listing listing = {rows, {.arena = rows->arena}};
    enum status status = db_rows_each(db,
                                      SQL(TAG_POSITIONS, db_texts(tags, ntags)),
                                      take_listed, &listing, diag);

    if (listing.events.count < rows->count)
        listing.events = (struct reading){.count = 0};
    sort_events(&listing.events);
    *messages = listing.events.messages;
    *count = listing.events.count;
    return status;
}
