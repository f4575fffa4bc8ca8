/*
 * Delivery name -- the name from which a listener or saga derives its delivery
 * ids and idempotency keys. It is the consumer's first name, so a message gets
 * the same keys before and after a rename. It is stored in the `changes` column
 * of the owner's row (consumer/store/owner.h).
 */
#ifndef HOST_CONSUMER_STORE_DELIVERY_NAME_H
#define HOST_CONSUMER_STORE_DELIVERY_NAME_H

#include "consumer/store/registry.h"

/** Sets `out` to the delivery name of a started consumer, and stores the name
 * if none is stored yet. It runs its own transaction. */
enum status delivery_name_load(struct db *db, const struct catalog *catalog,
                               const struct consumer_name *name,
                               const char *consumer_id, struct buffer *out,
                               struct diag *diag) MUST_CHECK;

#endif
