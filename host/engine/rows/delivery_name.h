/*
 * Delivery name -- the name from which a listener or saga derives its delivery
 * ids and idempotency keys. It is the consumer's first name, so a message gets
 * the same keys before and after a rename. It is stored in the `changes` column
 * of the owner's row (engine/rows/owner.h).
 */
#ifndef HOST_ENGINE_ROWS_DELIVERY_NAME_H
#define HOST_ENGINE_ROWS_DELIVERY_NAME_H

#include "engine/rows/registry.h"
#include "store/schema/state_table.h"

struct delivery_name {
    struct buffer text; /* empty until it is loaded */
    /* The consumer had a key function at its first start. Its ids then include
     * every key, and otherwise only those that are not the message's own. */
    bool keyed;
};

/** Sets `out` to the delivery name of a started consumer, and stores the name
 * if none is stored yet. It runs its own transaction. */
enum status delivery_name_load(struct db *db, const struct catalog *catalog,
                               const struct consumer_name *name,
                               const char *consumer_id, struct buffer *out,
                               struct diag *diag) MUST_CHECK;

/** Replaces *keyed with the stored value, or stores it if there is none. */
enum status delivery_name_load_keyed(const struct state_table *state,
                                     const char *consumer_id, bool *keyed,
                                     struct diag *diag) MUST_CHECK;

#endif
