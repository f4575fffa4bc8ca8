/*
 * Event metadata -- reads a message's metadata by its id.
 */
#ifndef HOST_STORE_TOPIC_EVENT_METADATA_H
#define HOST_STORE_TOPIC_EVENT_METADATA_H

#include "base/arena.h"
#include "driver/db/db.h"
#include "store/topic/topic.h"

/** Sets *metadata, in `arena`, only if the topic's tables have the message. It
 * is empty for a message without metadata. All read model topics share a table.
 */
enum status event_metadata_read(const struct topic *topic, struct db *db,
                                struct text id, struct arena *arena,
                                struct text *metadata,
                                struct diag *diag) MUST_CHECK;

#endif
