/*
 * Removed sources -- the checkpoints of topics that a projection no longer
 * reads. After a rebuild they describe read models that are gone, so a topic
 * that is added again would continue from them and skip its earlier messages.
 */
#ifndef HOST_ENGINE_ROWS_REMOVED_SOURCES_H
#define HOST_ENGINE_ROWS_REMOVED_SOURCES_H

#include "driver/db/db.h"

/** Deletes the checkpoints of each table source that is not among `sources`,
 * and resets those of other such topics to `epoch`. The other topics stay
 * subscribed until `unsubscribe --source`. Runs in the caller's transaction. */
enum status removed_sources_forget(struct db *db, const char *consumer_id,
                                   const char *const *sources, size_t count,
                                   int64_t epoch, struct diag *diag) MUST_CHECK;

#endif
