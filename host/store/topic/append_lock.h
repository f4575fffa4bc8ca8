/*
 * Append lock -- finds out whether a lock on a topic's tables keeps messages
 * from being appended. A blocked writer has no position yet, so neither the
 * topic's end nor its mark reveals it.
 *
 * Example: CREATE INDEX locks the event table, and a reply waits. The lock is
 * HELD. After the index is built, it is ENDING until the reply has its
 * position. An end that is read once the lock is ABSENT includes the reply.
 */
#ifndef HOST_STORE_TOPIC_APPEND_LOCK_H
#define HOST_STORE_TOPIC_APPEND_LOCK_H

#include "base/log.h"
#include "store/schema/names.h"
#include "store/topic/event_page.h"

/** The pause between checks, unless the lock is absent. */
#define APPEND_LOCK_PAUSE_US (CLOCK_SECOND / 4)

#define APPEND_LOCK_REASON_SIZE 256

enum append_lock_state {
    APPEND_LOCK_ABSENT,
    APPEND_LOCK_HELD,
    APPEND_LOCK_ENDING,
};

/** Starts as all zeros. */
struct append_lock {
    enum append_lock_state state;
    int64_t since;  /* monotonic time of the last change of `state` */
    bool lasts;     /* it has been HELD for a second */
    bool prolonged; /* ENDING has waited once more for a new blocker */
    char reason[APPEND_LOCK_REASON_SIZE];
    struct buffer blockers, waiters; /* as in append_blocker.sql */
    bool denied; /* the database user lacks a privilege for the full check */
};

void append_lock_free(struct append_lock *lock);

/** False if the database has no such locks. */
bool append_lock_is_possible(const struct db *db);

/** Updates *lock for the tables that can hold the filter's messages. Call it
 * outside a transaction. It takes one round trip while the lock is absent. */
enum status append_lock_check(struct append_lock *lock, struct db *db,
                              const struct names *names,
                              const struct topic *topic,
                              const struct event_filter *filter,
                              struct diag *diag) MUST_CHECK;

/** The same for another program's tables, whose names are quoted. It never
 * tests them for writing, so it finds only the locks that the server shows. */
enum status append_lock_check_foreign(struct append_lock *lock, struct db *db,
                                      const struct text *tables, size_t count,
                                      struct diag *diag) MUST_CHECK;

/** Reports that a read of the tables has timed out on a lock. */
void append_lock_met(struct append_lock *lock);

/** Logs that deadlines wait for a lock's `reason`, or with NULL, that they no
 * longer do. *logged suppresses repetitions. */
void append_lock_log(const struct log *log, const struct log_about *about,
                     const char *reason, bool *logged);

#endif
