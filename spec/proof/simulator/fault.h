/* Fault -- decides which calls of the database and the broker fail, and how. */
#ifndef SPEC_SIMULATOR_FAULT_H
#define SPEC_SIMULATOR_FAULT_H

#include <stdbool.h>
#include <stdint.h>

enum fault {
    FAULT_NONE,
    FAULT_CONFLICT,    /* the broker rejects a message instead */
    FAULT_LOSE_BEFORE, /* the connection breaks before the call takes effect */
    FAULT_LOSE_AFTER,
    FAULT_KILL_BEFORE,
    FAULT_KILL_AFTER,
    FAULT_FREEZE, /* the process stops for longer than a lease */
    FAULT_DENY,   /* this kind and the next ones last; see refusal.h */
    FAULT_DISK_FULL,
    FAULT_READ_ONLY,
    FAULT_KINDS,
};

struct fault_plan {
    bool pauses; /* hosts often pause between transactions, within their leases
                  */
    unsigned kinds; /* a bit for each enum fault that may occur at random */
    int odds;       /* one in this many calls fails, and more of the writes */
    int call;       /* if not 0: the number of a call that fails with `kind` */
    enum fault kind;
    /* A host that has read this column meets `kind` in its next transaction. */
    const char *after;
    bool thaws; /* a freeze ends just as another host takes a lease */
    int fatal;  /* if not 0: the number of an event that kills its host */
};

/** FAULT_NONE for an unknown name. */
enum fault fault_named(const char *name);

/** Replaces the plan. A zeroed plan ends all faults, but an event stays fatal.
 */
void fault_follow(struct fault_plan plan);

/** Stops or continues the random faults. */
void fault_suspend(bool suspends);

/** The next process whose offer reaches the state meets `kind` soon afterwards.
 * NULL cancels that. */
void fault_aim_at_deployment(const char *state, enum fault kind);
void fault_deployment_reached(const char *state);

/** Lets other tasks run, and returns the fault of the next call. It does not
 * return from FAULT_KILL_BEFORE. The caller's next sleep carries out a
 * freeze. */
enum fault fault_before(const char *call, bool writes);
/** Returns whether the answer is lost. It does not return from
 * FAULT_KILL_AFTER. */
bool fault_after(enum fault fault);

/** Whether calls no longer fail at random. */
bool fault_is_calm(void);

/** Waits briefly until a host has read messages and is about to begin a
 * transaction, after at least `passes` others. That host then sleeps for `us`.
 * Returns false if none did. */
bool fault_stall_reader(int64_t us, int passes);

/** Reports a handler call. The fatal event kills the process until a crash has
 * been counted as an attempt. */
void fault_handling(int n, int attempt);

/** Reports that a lease of the instance is being taken. */
void fault_lease_taken(const char *instance);

#endif
