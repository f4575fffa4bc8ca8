/*
 * Mark horizon -- the high-water mark for positions that come from a sequence.
 *
 * A position is drawn before its transaction commits, and transactions end in
 * any order. So the detector first reads the last position drawn (the pending
 * end), and then takes a transaction id (the pending horizon). Every writer has
 * its id before it draws a position, so each position up to the end belongs to
 * a transaction with a lower id. Once all of those have ended, the end becomes
 * the mark. Transactions that drew no position are not awaited: drawing locks
 * the sequence until the transaction ends, so the locks identify the relevant
 * ones.
 *
 * Only store/topic/high_water_mark.c and mark_hold.c call this.
 */
#ifndef HOST_STORE_TOPIC_MARK_HORIZON_H
#define HOST_STORE_TOPIC_MARK_HORIZON_H

#include "store/topic/high_water_mark.h"

enum status mark_horizon_advance(struct db *db, const char *topic,
                                 struct mark_detector *detector,
                                 struct high_water_mark *mark,
                                 struct diag *diag) MUST_CHECK;

/** Whether any transaction that has drawn a position is open. */
enum status mark_horizon_held(struct db *db, const char *topic, bool *held,
                              struct diag *diag) MUST_CHECK;

/** Appends a description of what keeps the mark below the end, if anything. */
enum status mark_horizon_blocker(struct db *db, const char *topic,
                                 struct buffer *out,
                                 struct diag *diag) MUST_CHECK;

/** Whether the sequence's CACHE keeps the mark below the end, whatever
 * transactions are open. */
enum status mark_horizon_guarded(struct db *db, const char *topic,
                                 bool *guarded, struct diag *diag) MUST_CHECK;

/** Begins a transaction, and queues the move of the event store's mark over
 * gapless events, which waits for no other transaction. The caller commits or
 * rolls back. */
enum status mark_horizon_begin_follow(struct db *db,
                                      const struct mark_detector *detector,
                                      struct diag *diag) MUST_CHECK;

#endif
