/*
 * Acting owner -- keeps older scripts from passing a message that only the
 * absent owner of their consumer handles (engine/rows/owner.h). It likewise
 * makes an owner obey reservations (engine/rows/reservation.h).
 */
#ifndef HOST_ENGINE_CORE_ACTING_OWNER_H
#define HOST_ENGINE_CORE_ACTING_OWNER_H

#include "engine/core/consumer.h"
#include "engine/rows/owner.h"

/** Reads the awaited types in the caller's transaction, if the owner has any.
 * REFUSED if the consumer has stopped before one, or another worker must run
 * it. */
enum status acting_owner_load(struct consumer *consumer,
                              const struct owner *owner,
                              struct diag *diag) MUST_CHECK;

/** Whether only the owner handles this type, or the deadline of this name. If
 * so, it sets a failure that uses no attempt. */
bool acting_owner_awaits(const struct consumer *consumer, struct text name,
                         struct failure *failure);

/** Lowers *upto to the position before the next awaited message. */
enum status acting_owner_limit(struct consumer *consumer, int64_t *upto,
                               struct diag *diag) MUST_CHECK;

/** Call it when the consumer has reached a message that acting_owner_limit has
 * found. REFUSED for an acting owner, which must release its leases. */
enum status acting_owner_wait(struct consumer *consumer,
                              struct diag *diag) MUST_CHECK;

/** Whether acting_owner_load is due again, because a reservation may have
 * ended. */
bool acting_owner_is_outdated(const struct consumer *consumer);

#endif
