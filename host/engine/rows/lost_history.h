/*
 * Lost history -- the deleted messages that a projection's replay would lack.
 * Another program may delete rows of a source at any time. A forced rebuild
 * makes the projection reflect the remaining rows, so the rows that were gone
 * by then no longer count as lost. MOONTIDE_STATE remembers this.
 */
#ifndef HOST_ENGINE_ROWS_LOST_HISTORY_H
#define HOST_ENGINE_ROWS_LOST_HISTORY_H

#include "store/schema/names.h"
#include "store/topic/topic.h"

/** All pointers are borrowed. */
struct lost_history {
    const struct topics *topics; /* needed only to read and check */
    struct db *db;
    const struct names *names;
    const char *projection; /* or its shadow */
};

/** Sets *through to the topic's start, or to 0 if the projection has accepted
 * that start. */
enum status lost_history_read(const struct lost_history *history,
                              const char *topic, int64_t *through,
                              struct diag *diag) MUST_CHECK;

/** Whether the topic is a source that loses history only to archives. */
bool lost_history_is_archived(const struct topics *topics, const char *topic);

/** Like lost_history_read, but REFUSED with the names of the files if the lost
 * messages are archived. `action` ends "'NAME' cannot ". */
enum status lost_history_check(const struct lost_history *history,
                               const char *topic, const char *action,
                               int64_t *through, struct diag *diag) MUST_CHECK;

/** Accepts the start of a source, and moves the consumer's reset checkpoints
 * there without marking them as incomplete. */
enum status lost_history_accept(const struct lost_history *history,
                                const char *consumer_id, const char *topic,
                                int64_t start, struct diag *diag) MUST_CHECK;

/** Gives the accepted starts to the projection `to`, or forgets them if `to` is
 * NULL. */
enum status lost_history_move(const struct lost_history *history,
                              const char *to, struct diag *diag) MUST_CHECK;

#endif
