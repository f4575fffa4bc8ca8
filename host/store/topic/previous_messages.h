/*
 * Previous messages -- finds the state that a message of a read model topic
 * supersedes: the preceding message of its key. That message is the last one
 * that a reader saw, provided that the reader holds back compaction
 * (store/topic/models/compaction.h) or reads one snapshot.
 */
#ifndef HOST_STORE_TOPIC_PREVIOUS_MESSAGES_H
#define HOST_STORE_TOPIC_PREVIOUS_MESSAGES_H

#include "base/arena.h"
#include "driver/db/db.h"
#include "store/topic/message.h"
#include "store/topic/topic.h"

/** Sets `previous` in each message, with one query. It is NULL if the preceding
 * message is missing or is a tombstone. The results live in `arena`. */
enum status previous_messages_link(const struct topic *topic, struct db *db,
                                   struct message *const *messages,
                                   size_t count, struct arena *arena,
                                   struct diag *diag) MUST_CHECK;

/** Like previous_messages_link, for a page that omits no message of its keys.
 * Only the first message of each key is looked up. */
enum status previous_messages_link_page(const struct topic *topic,
                                        struct db *db, struct message *messages,
                                        size_t count, struct arena *arena,
                                        struct diag *diag) MUST_CHECK;

/** Links the messages of a page among themselves. Returns the number of keys,
 * and stores the first message of each in `firsts` unless that is NULL. */
size_t previous_messages_chain(struct message *messages, size_t count,
                               struct message **firsts);

#endif
