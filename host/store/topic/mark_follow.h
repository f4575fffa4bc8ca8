/*
 * Mark follow -- lets a process that has appended events move the event store's
 * mark itself, so that it can read them at once.
 */
#ifndef HOST_STORE_TOPIC_MARK_FOLLOW_H
#define HOST_STORE_TOPIC_MARK_FOLLOW_H

#include "driver/db/db.h"
#include "store/topic/high_water_mark.h"
#include "store/topic/topic.h"

/** The state of one topic. It starts as zero. A rollback does not reset it,
 * because the statements check what they pass. */
struct mark_follow {
    bool wrote;    /* since mark_follow_take */
    bool appended; /* since that call or mark_follow_queue */
    bool followed; /* mark_follow_queue has seen an append */
    int64_t after; /* with a counter, the position before the first append */
};

/** Call it for an appended message, in the order of the positions. */
void mark_follow_note(struct mark_follow *follow, int64_t position);

/** Queues the move if this process has appended events since the last call.
 * The move never waits, and needs a database server.
 * COMMIT must follow directly, because the move locks the mark. */
enum status mark_follow_queue(const struct topics *topics, struct db *db,
                              struct diag *diag) MUST_CHECK;

/** Whether mark_follow_queue has seen an append since the last call. Sets
 * *wrote if any transaction has appended or emitted an event since then. Call
 * it between transactions. */
bool mark_follow_take(const struct topics *topics, bool *wrote);

/** With a counter, moves the freshly read *mark to its end, if the queued move
 * has left it behind. It commits alone, so that no batch waits for the mark's
 * row. A conflict leaves the mark unchanged. */
enum status mark_follow_counter(struct db *db, struct high_water_mark *mark,
                                struct diag *diag) MUST_CHECK;

#endif
