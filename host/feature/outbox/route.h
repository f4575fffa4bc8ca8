/*
 * Route -- a consumer that forwards its topic to a publisher without staging.
 *
 * It applies each batch twice. The first pass checks the lease, collects the
 * messages and rolls back. After the sender's thread has sent them, the second
 * pass reports each result to the consumer, which commits the checkpoint and
 * the failures. Routes thus share retries, dead letters and operations with all
 * other consumers, and never send inside a transaction.
 */
#ifndef HOST_FEATURE_OUTBOX_ROUTE_H
#define HOST_FEATURE_OUTBOX_ROUTE_H

#include "engine/core/consumer.h"
#include "engine/rows/delivery_name.h"
#include "feature/outbox/sender.h"
#include "model/handler.h"

struct route;

struct route *route_new(const struct declaration *declaration,
                        struct handler handler,
                        const struct delivery_name *name);
void route_free(struct route *route); /* NULL is allowed */

struct applier route_applier(struct route *route);

/** Borrows the sender that route_step needs. */
void route_attach(struct route *route, struct sender *sender);

/** Replaces step_consumer. *worked is false while the sender is busy. */
enum status route_step(struct route *route, struct consumer *consumer,
                       const struct high_water_mark *mark, bool *worked,
                       struct diag *diag) MUST_CHECK;

/** Whether the results of a send still need a step. */
bool route_is_sending(const struct route *route);

/** Microseconds until a step can work; INT64_MAX while sending or paused. */
int64_t route_delay(const struct route *route);

#endif
