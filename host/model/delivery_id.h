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

/** Another such scope. Until its time, writers leave the ids of new events
 * unmarked, and those events keep the delivery ids of 0.5.0. */
#define DELIVERY_ID_DEFERRAL "moontide:unmarked"

/** That time, or INT64_MIN if none is stored. */
int64_t delivery_id_deferral(const struct installation *installation);

struct uuid delivery_id_of(const struct delivery_of *given,
                           struct buffer *scratch);

#endif
