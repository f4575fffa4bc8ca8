/*
 * Mark follow -- lets a process that has appended events move the event store's
 * mark itself, so that it can read them at once.
 */
#ifndef HOST_STORE_TOPIC_MARK_FOLLOW_H
#define HOST_STORE_TOPIC_MARK_FOLLOW_H

#include "driver/db/db.h"
#include "store/topic/high_water_mark.h"
#include "store/topic/topic.h"

/** With a sequence, queues the move if this process has appended events since
 * the last call. COMMIT must follow directly, because the move locks the mark.
 */
enum status mark_follow_queue(const struct topics *topics, struct db *db,
                              struct diag *diag) MUST_CHECK;

/** Whether mark_follow_queue has seen an append since the last call. */
bool mark_follow_take(const struct topics *topics);

/** With a counter, moves the freshly read *mark to its end. It commits alone,
 * so that no batch waits for the mark's row. A conflict leaves the mark
 * unchanged. */
enum status mark_follow_counter(struct db *db, struct high_water_mark *mark,
                                struct diag *diag) MUST_CHECK;

#endif
