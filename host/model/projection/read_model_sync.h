/*
 * Read-model sync -- after a rebuild, updates a projection's topic to match its
 * table. Rows are compared with the topic's latest messages, so readers get
 * only what has changed, and the projection can run between batches.
 */
#ifndef HOST_MODEL_PROJECTION_READ_MODEL_SYNC_H
#define HOST_MODEL_PROJECTION_READ_MODEL_SYNC_H

#include "store/schema/names.h"
#include "store/topic/models/read_model_append.h"

struct read_model_sync {
    struct db *db;
    const struct names *names;
    const char *projection, *table;
    struct arena *arena;
    /* The table was replaced, so the epoch rows must follow it. Otherwise a row
     * without one is another program's. */
    bool replaced;
    bool restored; /* the topic has had the table's message ids before */
    /* The last synced key, in `arena`; NULL before the first and after the
     * last. */
    const char *through;
};

/** Syncs the next batch of keys. The caller has locked out the projection's
 * batches. */
enum status read_model_sync(struct read_model_sync *sync,
                            const struct read_model_writer *writer,
                            struct uuid_source *ids, int64_t now_us,
                            struct diag *diag) MUST_CHECK;

#endif
