/*
 * Crash record -- counts a failed attempt for the message that a worker was
 * handling when it died or was killed, as if the handler had raised an error.
 * The supervisor calls it before it releases the dead instance's leases.
 *
 * The next owner decides whether attempts are left, because only a worker has
 * the consumer's error policy.
 */
#ifndef HOST_ENGINE_RECOVERY_CRASH_RECORD_H
#define HOST_ENGINE_RECOVERY_CRASH_RECORD_H

#include "engine/core/attempt_slot.h"
#include "engine/core/consumer.h"

/** How the attempt ended, for the reason that is recorded. */
struct attempt_end {
    bool hung;        /* killed for exceeding limits.time */
    int64_t limit_us; /* limits.time */
    int signal;       /* if not `hung`: the fatal signal, or 0 */
    int exit_code;    /* if `signal` is 0 */
};

/**
 * Records one failed attempt in its own transaction. Repeating the call is
 * safe, so retry it after CONFLICT or LOST.
 *
 * *recorded is false if there was nothing to count: the call had no message,
 * the dead instance lost the partition, the message was applied or skipped, the
 * consumer was rebuilt or unsubscribed, or the attempt is already counted.
 *
 * Uses only db, names, topics, ids, clock, log and partitions of
 * `env`.
 */
enum status crash_record_attempt(const struct consumer_env *env,
                                 const char *instance_id,
                                 const struct attempt *attempt,
                                 const struct attempt_end *end, bool *recorded,
                                 struct diag *diag) MUST_CHECK;

#endif
