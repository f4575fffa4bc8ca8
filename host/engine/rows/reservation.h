/*
 * Reservation -- what a host of older scripts asks of a consumer's owner until
 * it can deploy them. It counts only while the instance that made it is alive.
 *
 * For example, release 2 has removed the handler for Refunded. A host of
 * release 1 starts, and reserves that type. Release 2 then waits before the
 * next Refunded event, which release 1 handles after the rollback.
 *
 * Reservations are rows of MOONTIDE_STATE. They are read only if the owner has
 * `is_reserved`. Every function runs in the caller's transaction.
 */
#ifndef HOST_ENGINE_ROWS_RESERVATION_H
#define HOST_ENGINE_ROWS_RESERVATION_H

#include "engine/rows/owner.h"

#define RESERVATION_REMEDY                                                     \
    "which only the older scripts of a restarted host handle; stop or update " \
    "that host, or stop the newer hosts to roll back"

struct reservation {
    struct owner_awaited awaited;
    /* One worker must run all partitions. They then stay at one position
     * however it ends, which another key function needs. */
    bool single_owner;
};

bool reservation_is_empty(const struct reservation *reservation);

/** Merges the live reservations that concern `version`. The result lives in
 * `arena`. */
enum status reservation_read(const struct state_table *state,
                             const struct owner *owner, const char *version,
                             struct arena *arena, struct reservation *all,
                             struct diag *diag) MUST_CHECK;

/** It concerns the owner's version. The caller must fence the leases. */
enum status reservation_write(const struct state_table *state,
                              const struct owner *owner, const char *instance,
                              const struct reservation *reservation,
                              struct diag *diag) MUST_CHECK;

/** Deletes the reservations of all instances for one consumer. */
enum status reservation_clear(const struct state_table *state,
                              const struct owner *owner,
                              struct diag *diag) MUST_CHECK;

/** Deletes the reservations of one instance for all consumers. */
enum status reservation_withdraw(const struct state_table *state,
                                 const char *instance,
                                 struct diag *diag) MUST_CHECK;

#endif
