#include "model/http/call_store.h"

#include "base/log.h"
#include "base/map.h"
#include "base/memory.h"
#include "driver/db/db_queue_query.h"
#include "sql_statements.h"

/* Nothing else deletes the rows of deleted jobs and skipped messages. */
#define KEEP_US        (INT64_C(30) * 86400 * CLOCK_SECOND)
#define SWEEP_EVERY_US (3600 * CLOCK_SECOND)

/* A full pool must not delay each blocking call. */
#define SECOND_LIMIT_US CLOCK_SECOND
#define SECOND_PAUSE_US (60 * CLOCK_SECOND)

enum { COLUMN_ID, COLUMN_CALLS, COLUMN_SAVED_AT, COLUMNS };

static const struct db_column columns[COLUMNS] = {
    [COLUMN_ID] = {"delivery_id", DB_UUID, DB_KEY},
    [COLUMN_CALLS] = {"calls", DB_TEXT, DB_SET},
    [COLUMN_SAVED_AT] = {"saved_at", DB_TIMESTAMP, DB_SET},
};

struct change {
    struct uuid id;
    const char *calls; /* NULL: delete the row */
};

struct call_store {
    struct typed_env env;
    struct http_client *http;
    struct effects_connection connection;
    int64_t second_at;  /* monotonic; `connection` is not tried again before */
    struct arena arena; /* holds the changes */
    struct change *changes;
    struct map places;   /* id -> index in `changes` */
    bool unsaved;        /* there was a put */
    bool holds;          /* requests wait for the next save */
    int64_t sweep_at[2]; /* of the first and the second connection */
};

struct call_store *call_store_new(const struct effects_options *options)
{
    struct call_store *store = mem_alloc(sizeof(*store));

    store->env = options->typed;
    store->http = options->http;
    store->connection = options->second;
    return store;
}

void call_store_discard(struct call_store *store)
{
    map_free(&store->places);
    arena_free(&store->arena);
    store->changes = NULL;
    store->unsaved = false;
}

void call_store_free(struct call_store *store)
{
    if (store == NULL)
        return;
    call_store_discard(store);
    mem_free(store);
}

/* The table with its columns up to `last`. */
static struct db_table table_of(const struct call_store *store, size_t last)
{
    return (struct db_table){store->env.names->table[TABLE_CALL_KEYS], columns,
                             last + 1, DB_HOST};
}

/* Calls are only added, so the longer of two stored lists is the later one. */
static enum status take_calls(void *arg, size_t index, struct db_rows *row,
                              struct diag *diag)
{
    struct call_keys *keys = arg, stored = {.delivery_id = keys->delivery_id};
    struct arena arena = ARENA_EMPTY;

    (void)index, (void)diag;
    call_keys_parse(&stored, arena_string(&arena, db_get_text(row, 0)));
    arena_free(&arena);
    if (stored.count >= keys->count) {
        call_keys_free(keys);
        *keys = stored;
    } else {
        call_keys_free(&stored);
    }
    return STATUS_OK;
}

static enum status load(const struct call_store *store, struct db *db,
                        struct call_keys *keys, struct diag *diag)
{
    const struct db_table table = table_of(store, COLUMN_CALLS);
    char id[UUID_TEXT_LEN + 1];

    uuid_format(&keys->delivery_id, id);
    return db_lookup(db, &table, &(struct text){id, UUID_TEXT_LEN}, 1,
                     take_calls, keys, diag);
}

static enum status open_second(struct call_store *store, bool create,
                               struct diag *diag)
{
    const struct effects_connection *c = &store->connection;
    enum status status = store->connection.shared->db == NULL
                             ? c->open(c->arg, create,
                                       &store->connection.shared->db, diag)
                             : STATUS_OK;

    c->shared->used_at = clock_monotonic();
    if (store->connection.shared->db != NULL)
        db_deadline(store->connection.shared->db,
                    clock_monotonic() + SECOND_LIMIT_US);
    return status;
}

/* The handler goes on, since a full pool or a damaged file must not stop it. */
static void pause_second(struct call_store *store, const struct diag *why)
{
    db_close(store->connection.shared->db);
    store->connection.shared->db = NULL;
    store->second_at = clock_monotonic() + SECOND_PAUSE_US;
    log_write(store->connection.log, LOG_WARN, NULL,
              "for a minute, HTTP calls after a write are sent before their "
              "idempotency keys are stored: %s",
              why->message);
}

enum status call_store_load(struct call_store *store, struct call_keys *keys,
                            struct diag *diag)
{
    struct diag why;

    if (store->connection.apart && clock_monotonic() >= store->second_at &&
        (open_second(store, false, &why) != STATUS_OK ||
         (store->connection.shared->db != NULL &&
          load(store, store->connection.shared->db, keys, &why) != STATUS_OK)))
        pause_second(store, &why);
    return load(store, store->env.db, keys, diag);
}

struct reading {
    struct arena *arena;
    const struct uuid *ids;
    const char **calls;
    size_t count;
};

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    const struct reading *r = arg;
    const struct uuid id = db_get_uuid(row, 0);

    (void)diag;
    for (size_t i = 0; i < r->count; i++)
        if (uuid_equal(&r->ids[i], &id))
            r->calls[i] = arena_string(r->arena, db_get_text(row, 1));
    return STATUS_OK;
}

enum status call_store_queue_read(struct call_store *store,
                                  const struct uuid *ids, size_t count,
                                  struct arena *arena, const char ***calls,
                                  struct diag *diag)
{
    struct reading *reading;
    struct text *texts;
    struct db_value param;

    *calls = NULL;
    if (count == 0 || (db_abilities(store->env.db) & DB_CAN_MANY_HOSTS) == 0)
        return STATUS_OK;
    *calls = arena_alloc(arena, count * sizeof(**calls));
    texts = arena_alloc(arena, count * sizeof(*texts));
    for (size_t i = 0; i < count; i++) {
        (*calls)[i] = "";
        texts[i] = typed_store_id(arena, &ids[i]);
    }
    param = db_texts(texts, count);
    reading = arena_alloc(arena, sizeof(*reading));
    *reading = (struct reading){arena, ids, *calls, count};
    return db_queue_query(store->env.db, SQL(CALL_KEYS_READ, param), take_row,
                          reading, -1, diag);
}

static void change(struct call_store *store, const struct uuid *id,
                   const char *calls)
{
    size_t count = store->places.count;
    bool added;
    int64_t place = map_put(&store->places,
                            arena_copy(&store->arena, uuid_bytes(id)),
                            (int64_t)count, &added);

    if (added)
        store->changes = arena_grow(&store->arena, store->changes, count,
                                    sizeof(*store->changes));
    store->changes[place] = (struct change){*id, calls};
}

void call_store_put(struct call_store *store, const struct call_keys *keys)
{
    struct buffer text = BUFFER_EMPTY;

    call_keys_print(keys, &text);
    change(store, &keys->delivery_id,
           arena_string(&store->arena, buffer_text(&text)));
    buffer_free(&text);
    store->unsaved = true;
}

void call_store_drop(struct call_store *store, const struct call_keys *keys)
{
    if (store != NULL && keys->count > 0)
        change(store, &keys->delivery_id, NULL);
}

static enum status write_changes(const struct call_store *store, struct db *db,
                                 int64_t now, struct arena *arena, int64_t tag,
                                 int64_t *failed_tag, struct diag *diag)
{
    const struct db_table whole = table_of(store, COLUMN_SAVED_AT);
    const struct db_value oldest = db_timestamp(now - KEEP_US);
    size_t count = store->places.count, nrows = 0, nids = 0;
    struct db_value *rows = arena_alloc(arena, count * COLUMNS * sizeof(*rows));
    struct text *ids = arena_alloc(arena, count * sizeof(*ids));
    struct db_value dropped;
    enum status status = STATUS_OK;

    for (const struct change *c = store->changes; count > 0; c++, count--) {
        struct db_value *row = rows + nrows * COLUMNS;

        if (c->calls == NULL) {
            ids[nids++] = typed_store_id(arena, &c->id);
            continue;
        }
        row[COLUMN_ID] = db_uuid(c->id);
        row[COLUMN_CALLS] = db_string(c->calls);
        row[COLUMN_SAVED_AT] = db_timestamp(now);
        nrows++;
    }
    if (now >= store->sweep_at[db != store->env.db])
        status = db_queue(db, SQL(CALL_KEYS_EXPIRE, oldest), DB_ANY_ROWS, tag,
                          diag);
    if (status == STATUS_OK && nrows > 0)
        status = db_queue_bulk(db, DB_UPSERT, &whole, rows, nrows, tag, diag);
    dropped = db_texts(ids, nids);
    if (status == STATUS_OK && nids > 0)
        status = db_queue(db, SQL(CALL_KEYS_DELETE, dropped), DB_ANY_ROWS, tag,
                          diag);
    if (status == STATUS_OK)
        status = db_commit(db, failed_tag, diag);
    db_rollback(db);
    return status;
}

static enum status commit(struct call_store *store, struct db *db, int64_t tag,
                          int64_t *failed_tag, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    const int64_t now = clock_now(store->env.clock);
    enum status status = write_changes(store, db, now, &arena, tag, failed_tag,
                                       diag);

    arena_free(&arena);
    if (status != STATUS_OK)
        return status;
    if (now >= store->sweep_at[db != store->env.db])
        store->sweep_at[db != store->env.db] = now + SWEEP_EVERY_US;
    call_store_discard(store);
    return STATUS_OK;
}

bool call_store_has_unsaved(const struct call_store *store)
{
    return store->unsaved;
}

enum status call_store_commit(struct call_store *store, int64_t tag,
                              int64_t *failed_tag, struct diag *diag)
{
    return call_store_has_unsaved(store)
               ? commit(store, store->env.db, tag, failed_tag, diag)
               : db_commit(store->env.db, failed_tag, diag);
}

static enum status save(struct call_store *store, struct db *db,
                        struct diag *diag)
{
    enum status status;

    if (!call_store_has_unsaved(store))
        return STATUS_OK;
    status = db_begin(db, diag);
    return status == STATUS_OK ? commit(store, db, -1, NULL, diag) : status;
}

static enum status save_on_second(struct call_store *store, struct diag *diag)
{
    enum status status = open_second(store, true, diag);

    if (status == STATUS_OK)
        status = save(store, store->connection.shared->db, diag);
    if (status != STATUS_OK) {
        db_close(store->connection.shared->db);
        store->connection.shared->db = NULL;
    }
    return status;
}

void call_store_save_early(struct call_store *store)
{
    struct diag why;
    bool was_open;

    if (!call_store_has_unsaved(store) || store->connection.open == NULL ||
        clock_monotonic() < store->second_at)
        return;
    was_open = store->connection.shared->db !=
               NULL; /* the server may have closed it */
    if (save_on_second(store, &why) != STATUS_OK &&
        (!was_open || save_on_second(store, &why) != STATUS_OK))
        pause_second(store, &why);
}

void call_store_hold(struct call_store *store, struct http_request *request)
{
    request->holder = store;
    store->holds = true;
}

enum status call_store_save(struct call_store *store, struct diag *diag)
{
    enum status status = save(store, store->env.db, diag);

    if (status == STATUS_OK && store->holds) {
        http_client_send_held(store->http, store);
        store->holds = false;
    }
    return status;
}
