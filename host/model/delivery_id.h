/*
 * Delivery id -- the value of ctx.delivery_id outside jobs. A restore gives the
 * events of handlers and commands new ids, so their delivery ids derive from
 * their cause (model/cause.h). Those of all other messages, and of events from
 * before the installation's DELIVERY_ID_SCOPE, derive from the message's id.
 */
#ifndef HOST_MODEL_DELIVERY_ID_H
#define HOST_MODEL_DELIVERY_ID_H

#include "engine/rows/delivery_name.h"

/** A scope of store/schema/installation.h, whose only point is a time. */
#define DELIVERY_ID_SCOPE "moontide:causes"

/** That time, or INT64_MAX if none is stored. `installation` may be NULL. */
int64_t delivery_id_since(const struct installation *installation);

struct uuid delivery_id_of(const struct delivery_of *given,
                           struct buffer *scratch);

#endif
