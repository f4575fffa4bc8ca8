/*
 * Source store -- what hosts remember about each source, in the host's own
 * database. A source's table does not show which rows it once had.
 */
#ifndef HOST_SOURCE_SOURCE_STORE_H
#define HOST_SOURCE_SOURCE_STORE_H

#include "db/db.h"
#include "schema/names.h"
#include "source/source_anchor.h"

/** Fields as in struct source_state. All are 0 for a new source. */
struct source_stored {
    int64_t mark, start, origin;
    struct source_anchor anchor;
};

/** A missing table counts as empty. */
enum status source_store_read(struct db *db, const struct names *names,
                              const char *topic, struct source_stored *stored,
                              struct diag *diag) MUST_CHECK;

/** Uses a transaction of its own. */
enum status source_store_write(struct db *db, const struct names *names,
                               const char *topic,
                               const struct source_stored *stored,
                               struct diag *diag) MUST_CHECK;

#endif
