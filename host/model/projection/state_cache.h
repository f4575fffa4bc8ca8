/*
 * State cache -- the rows that a projection wrote in its latest batches.
 *
 * An entry is only a prediction: another process may have replaced the row.
 * The caller must check the entry's message_id in the transaction that uses it.
 */
#ifndef HOST_MODEL_PROJECTION_STATE_CACHE_H
#define HOST_MODEL_PROJECTION_STATE_CACHE_H

#include "base/map.h"
#include "model/projection/read_model_table.h"

struct state_cache_entry;

/** Zero-initialize. */
struct state_cache {
    size_t *used;  /* bytes in all caches of the worker; set before a put */
    bool complete; /* a key without an entry is expected to have no row */
    size_t misses; /* number of keys that the caller had to look up */

    /* private to state_cache.c */
    bool warmed;
    struct map keys;
    struct arena arena; /* holds the keys */
    struct state_cache_entry **entries;
    size_t capacity, bytes, refused;
};

/** Copies an entry's message_id, state and fields to *row, with memory from
 * `arena`. The fields are only for read_model_table_changed. */
bool state_cache_get(const struct state_cache *cache, struct text key,
                     size_t nfields, struct arena *arena,
                     struct read_model_row *row);

/** Stores a copy of the row if there is room. A row without a state means that
 * the read model was deleted. */
void state_cache_put(struct state_cache *cache,
                     const struct read_model_row *row, size_t nfields);

/** After several misses, loads a bounded number of rows once. A small table
 * then needs no further lookups. Statuses as db_query. */
enum status state_cache_warm(struct state_cache *cache,
                             const struct read_model_table *table,
                             struct db *db, struct diag *diag) MUST_CHECK;

/** Releases all memory; the cache stays usable. */
void state_cache_clear(struct state_cache *cache);

#endif
