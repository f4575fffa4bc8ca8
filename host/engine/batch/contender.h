/*
 * Contender -- finds an undelivered message that may acquire an alias before
 * the running unit. Acquiring it out of turn would make the contender's retry
 * fail. The first acquisition would also take the parked messages of the
 * contender's key.
 */
#ifndef HOST_ENGINE_BATCH_CONTENDER_H
#define HOST_ENGINE_BATCH_CONTENDER_H

#include "engine/core/consumer.h"

/** Sets *key to the key of an earlier message of another key in the unit's
 * source that contains `value`, or to TEXT_NONE. A dead letter counts only if
 * it precedes a parked message of `alias`, which may be TEXT_NONE. Statuses as
 * db_lookup. */
enum status contender_find(const struct unit *unit, struct text alias,
                           struct text value, struct text *key,
                           struct diag *diag) MUST_CHECK;

#endif
