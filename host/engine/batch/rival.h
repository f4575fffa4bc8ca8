/*
 * Rival -- finds an undelivered message that may make the first claim of an
 * alias before the running unit. The first claim takes all parked messages, so
 * a claim out of turn would take those of the rival's key.
 */
#ifndef HOST_ENGINE_BATCH_RIVAL_H
#define HOST_ENGINE_BATCH_RIVAL_H

#include "engine/core/consumer.h"

/** Sets *key to the key of a message that contains `value`, and precedes both
 * the unit and a parked message of `alias` in the unit's source. *key is
 * TEXT_NONE if no other key has such a message. Statuses as db_lookup. */
enum status rival_find(const struct unit *unit, struct text alias,
                       struct text value, struct text *key,
                       struct diag *diag) MUST_CHECK;

#endif
