#include "model/projection/state_cache.h"

#include "base/memory.h"
#include "base/sizes.h"

#define KEY_OVERHEAD 112 /* bytes per key: map, entry list, malloc header */

/* A full cache is cleared once it has refused this many puts per cached key.
 * The cache thus adapts to the active keys without tracking each use. */
#define REFUSALS_PER_KEY 4

/* Limits of state_cache_warm. It waits for several misses, because a projection
 * that rarely gets a message does not need a warm cache. */
#define WARM_MISSES 3

/* A cached row. Its state and the text of its fields are stored after
 * `fields`. */
struct state_cache_entry {
    struct uuid message_id;
    size_t size, state_len;
    struct db_value fields[];
};

bool state_cache_get(const struct state_cache *cache, struct text key,
                     size_t nfields, struct arena *arena,
                     struct read_model_row *row)
{
    int64_t index = map_get(&cache->keys, key);
    struct state_cache_entry *entry;
    const char *at;

    if (index == MAP_ABSENT || cache->entries[index] == NULL)
        return false;
    entry = cache->entries[index];
    entry = memcpy(arena_alloc(arena, entry->size), entry, entry->size);
    at = (const char *)(entry->fields + nfields);
    row->message_id = entry->message_id;
    row->state = (struct text){at, entry->state_len};
    row->fields = entry->fields;
    at += entry->state_len;
    for (size_t i = 0; i < nfields; i++) {
        if (entry->fields[i].type != DB_TEXT)
            continue;
        entry->fields[i].as.text.data = at;
        at += entry->fields[i].as.text.len;
    }
    return true;
}

static size_t size_of(const struct read_model_row *row, size_t nfields)
{
    size_t size = sizeof(struct state_cache_entry) +
                  nfields * sizeof(struct db_value) + row->state.len;

    for (size_t i = 0; i < nfields; i++)
        if (row->fields[i].type == DB_TEXT)
            size += row->fields[i].as.text.len;
    return size;
}

static struct state_cache_entry *new_entry(const struct read_model_row *row,
                                           size_t nfields, size_t size)
{
    struct state_cache_entry *entry = mem_grow(NULL, size, 1);
    char *at = mempcpy(entry->fields + nfields, row->state.data,
                       row->state.len);

    entry->message_id = row->message_id;
    entry->size = size;
    entry->state_len = row->state.len;
    for (size_t i = 0; i < nfields; i++) {
        const struct db_value *field = &row->fields[i];

        entry->fields[i] = *field;
        if (field->type == DB_TEXT && field->as.text.len > 0)
            at = mempcpy(at, field->as.text.data, field->as.text.len);
    }
    return entry;
}

static int64_t add_key(struct state_cache *cache, struct text key)
{
    bool added;

    if (cache->keys.count == cache->capacity) {
        cache->capacity = cache->capacity == 0 ? 64 : 2 * cache->capacity;
        cache->entries = mem_grow(cache->entries, cache->capacity,
                                  sizeof(struct state_cache_entry *));
    }
    return map_put(&cache->keys, arena_copy(&cache->arena, key),
                   (int64_t)cache->keys.count, &added);
}

static void set_bytes(struct state_cache *cache, size_t bytes)
{
    *cache->used = *cache->used - cache->bytes + bytes;
    cache->bytes = bytes;
}

void state_cache_put(struct state_cache *cache,
                     const struct read_model_row *row, size_t nfields)
{
    int64_t index = map_get(&cache->keys, row->key);
    size_t size, cost;

    if (index != MAP_ABSENT && cache->entries[index] != NULL) {
        set_bytes(cache, cache->bytes - cache->entries[index]->size);
        mem_free(cache->entries[index]);
        cache->entries[index] = NULL;
    }
    if (row->state.data == NULL)
        return;
    size = size_of(row, nfields);
    cost = size + (index == MAP_ABSENT ? row->key.len + KEY_OVERHEAD : 0);
    if (*cache->used + cost > SIZE(STATE_CACHE_BYTES)) {
        cache->complete = false;
        if (++cache->refused > REFUSALS_PER_KEY * cache->keys.count)
            state_cache_clear(cache);
        return;
    }
    if (index == MAP_ABSENT)
        index = add_key(cache, row->key);
    cache->entries[index] = new_entry(row, nfields, size);
    set_bytes(cache, cache->bytes + cost);
}

struct warming {
    struct state_cache *cache;
    size_t nfields;
};

static void take_row(void *arg, const struct read_model_row *row)
{
    const struct warming *warming = arg;

    /* Warming fills only half of the cache, leaving room for rows that are
     * known to be in use. */
    if (*warming->cache->used < SIZE(STATE_CACHE_BYTES) / 2)
        state_cache_put(warming->cache, row, warming->nfields);
}

enum status state_cache_warm(struct state_cache *cache,
                             const struct read_model_table *table,
                             struct db *db, struct diag *diag)
{
    struct warming warming = {cache, table->declaration->nfields};
    size_t rows;

    if (cache->warmed || cache->misses < WARM_MISSES || cache->bytes == 0 ||
        *cache->used >= SIZE(STATE_CACHE_BYTES) / 2)
        return STATUS_OK;
    cache->warmed = true;
    rows = SIZE(STATE_WARM_BYTES) * cache->keys.count / cache->bytes;
    return read_model_table_some(
        table, db, rows < SIZE(STATE_WARM_ROWS) ? rows : SIZE(STATE_WARM_ROWS),
        take_row, &warming, diag);
}

void state_cache_clear(struct state_cache *cache)
{
    if (cache->bytes > 0)
        set_bytes(cache, 0);
    for (size_t i = 0; i < cache->keys.count; i++)
        mem_free(cache->entries[i]);
    mem_free(cache->entries);
    map_free(&cache->keys);
    arena_free(&cache->arena);
    *cache = (struct state_cache){.used = cache->used};
}
