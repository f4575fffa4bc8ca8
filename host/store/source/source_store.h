/*
 * Source store -- what hosts remember about each source, in the host's own
 * database. A source's table does not show which rows it once had.
 */
#ifndef HOST_STORE_SOURCE_SOURCE_STORE_H
#define HOST_STORE_SOURCE_SOURCE_STORE_H

#include "driver/db/db.h"
#include "store/schema/names.h"
#include "store/source/source_anchor.h"
#include "store/source/source_inspect.h"

/** Fields as in struct source_state. All are 0 for a new source. */
struct source_stored {
    int64_t mark, start, origin;
    struct source_anchor anchor;
};

enum status source_store_read(struct db *db, const struct names *names,
                              const char *topic, struct source_stored *stored,
                              struct diag *diag) MUST_CHECK;

/** Uses the caller's transaction. */
enum status source_store_put(struct db *db, const struct names *names,
                             const char *topic,
                             const struct source_stored *stored,
                             struct diag *diag) MUST_CHECK;

/** Uses a transaction of its own. */
enum status source_store_write(struct db *db, const struct names *names,
                               const char *topic,
                               const struct source_stored *stored,
                               struct diag *diag) MUST_CHECK;

/** The values that are kept in MOONTIDE_STATE. 0 is unknown. */
struct source_notes {
    int64_t lineage; /* see struct source_anchor */
    int64_t saw_all; /* see source_inspect_visibility */
    struct source_doubts doubts;
};

enum status source_store_read_notes(struct db *db, const struct names *names,
                                    const char *topic,
                                    struct source_notes *notes,
                                    struct diag *diag) MUST_CHECK;

/** Writes the known values, in a transaction of its own. */
enum status source_store_write_notes(struct db *db, const struct names *names,
                                     const char *topic,
                                     const struct source_notes *notes,
                                     struct diag *diag) MUST_CHECK;

#endif
