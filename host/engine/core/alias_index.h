/*
 * Alias index -- finds the undelivered rows of one alias, or those without an
 * alias, among many parked messages. The table has no index on the key.
 *
 * It keeps only ids, and each search reads their rows again, because operators
 * change and delete rows. Only the owner of the leases adds rows.
 */
#ifndef HOST_ENGINE_CORE_ALIAS_INDEX_H
#define HOST_ENGINE_CORE_ALIAS_INDEX_H

#include "engine/rows/undelivered.h"

struct consumer; /* engine/core/consumer.h */

/** Belongs to one source of a consumer. Starts as all zeros. */
struct alias_index {
    struct alias_index_item *items; /* in position order */
    size_t count, capacity;
    int64_t unread; /* rows from this position on may be missing */
    /* Sources that are no longer declared have no row without an alias. */
    bool covers_keys;
};

struct alias_row {
    struct text id, key;
    int64_t position;
    bool retried; /* it needs no operator */
    bool halted;
    const struct message *message; /* NULL; the caller may keep the copy here */
};

struct alias_rows {
    struct alias_row *items;
    size_t count;
};

/** Frees the memory. The next search reads the whole index again. */
void alias_index_clear(struct alias_index *index);
/** Call one of these when a row gets another key, or when rows are added. */
void alias_index_changed(struct alias_index *index, int64_t position);
void alias_index_added(struct alias_index *index,
                       const struct undelivered_entry *entries, size_t count);

/** Reads the source's rows of `alias` into `arena`, by position. TEXT_NONE
 * selects the rows whose key is no alias. Statuses as db_lookup. */
enum status alias_index_find(struct consumer *c, struct text alias,
                             struct arena *arena, struct alias_rows *rows,
                             struct diag *diag) MUST_CHECK;

#endif
