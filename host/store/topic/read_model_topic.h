/*
 * Read-model topic -- `read-model:<projection>`, the states of a projection's
 * read models, with one message per apply. The key is the read model's key, the
 * type is READ_MODEL_CHANGED or READ_MODEL_DELETED, and the payload is the
 * state. All such topics share one table.
 * store/topic/models/read_model_append.h writes them,
 * store/topic/models/read_model_switch.h switches them on, and
 * store/topic/event_page.h reads them.
 */
#ifndef HOST_STORE_TOPIC_READ_MODEL_TOPIC_H
#define HOST_STORE_TOPIC_READ_MODEL_TOPIC_H

#include "driver/db/db.h"
#include "store/schema/names.h"
#include "store/topic/topic.h"

struct read_model_topics; /* store/topic/read_model_topic.c */

/** Returns the projection's name as a pointer into `topic`, or NULL for another
 * kind of topic. */
const char *read_model_topic_projection(const char *topic);

/** `names` is borrowed. */
struct read_model_topics *read_model_topics_new(const char *dialect,
                                                const struct names *names,
                                                int partitions);
/** NULL is allowed. */
void read_model_topics_free(struct read_model_topics *topics);

/** Returns the named topic, opening it on first use. It lives as long as
 * `topics`. NULL if the name is not that of a read model topic. */
struct topic *read_model_topics_find(struct read_model_topics *topics,
                                     const char *name);

#endif
