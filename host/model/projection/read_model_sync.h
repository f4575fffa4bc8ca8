/*
 * Read-model sync -- updates a projection's topic and epoch rows to match its
 * table after the table was replaced. Rows are compared with the topic's latest
 * messages, so the projection can run between batches.
 */
#ifndef HOST_MODEL_PROJECTION_READ_MODEL_SYNC_H
#define HOST_MODEL_PROJECTION_READ_MODEL_SYNC_H

#include "engine/rows/shadow.h"
#include "store/topic/models/read_model_append.h"

/** Syncs the next batch of keys under shadow_lock. Advances
 * shadow->synced_through in memory, and sets it to NULL after the last key. */
enum status read_model_sync(struct shadow *shadow,
                            const struct read_model_writer *writer,
                            struct uuid_source *ids, int64_t now_us,
                            struct diag *diag) MUST_CHECK;

#endif
