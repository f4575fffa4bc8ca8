/*
 * Mark follow -- lets a transaction that has appended events move the event
 * store's mark itself, so that its process can read them at once.
 */
#ifndef HOST_TOPIC_MARK_FOLLOW_H
#define HOST_TOPIC_MARK_FOLLOW_H

#include "db/db.h"
#include "topic/topic.h"

/** Queues the move if this process has appended events since the last call.
 * COMMIT must follow directly, because the move locks the mark. */
enum status mark_follow_queue(const struct topics *topics, struct db *db,
                              struct diag *diag) MUST_CHECK;

/** Whether a move was queued since the last call. */
bool mark_follow_take(const struct topics *topics);

#endif
