/*
 * Host deadlines -- connects the readings of a topic's end with the sagas whose
 * deadlines wait for them (engine/step/fire_schedule.h).
 *
 * A reply that waits for a locked table lies beyond the end. So a reading
 * counts for a saga only if a check has just found that its tables can be
 * appended to.
 */
#ifndef HOST_RUN_HOST_HOST_DEADLINES_H
#define HOST_RUN_HOST_HOST_DEADLINES_H

#include "run/host/host.h"
#include "store/topic/append_lock.h"

struct host_topic;

/** The state of one saga and source. Starts as all zeros. */
struct host_deadlines {
    struct append_lock lock;
    bool unlocked;         /* the next reading counts */
    bool logged;           /* that the deadlines wait for the lock */
    int64_t checked_at;    /* monotonic */
    int64_t lock_timeouts; /* the host's count at that time */
};

/** Like deadline_clock, but without a statement once the clock is known. */
enum status host_deadlines_clock(struct host *host, int64_t *now,
                                 struct diag *diag) MUST_CHECK;

/** These call fire_needs_end, fire_end_asked and fire_end_read for the topic's
 * consumers. */
bool host_deadlines_need_end(struct host *host, const struct host_topic *topic);
void host_deadlines_end_asked(struct host *host,
                              const struct host_topic *topic);
void host_deadlines_end_read(struct host *host, const struct host_topic *topic,
                             int64_t at);

/** Call it before reading the end of a topic in the host's database. */
enum status host_deadlines_check_locks(struct host *host,
                                       const struct host_topic *topic,
                                       struct diag *diag) MUST_CHECK;

/** Whether a worker should advance the mark itself, because a deadline has
 * waited for a supervisor that may poll rarely. */
bool host_deadlines_need_mark(const struct host *host,
                              const struct host_topic *topic);

/** False while a run until idle should wait for the mark or the lock that holds
 * a due deadline. */
bool host_deadlines_are_idle(const struct host *host);

#endif
