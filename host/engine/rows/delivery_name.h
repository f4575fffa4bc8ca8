/*
 * Delivery name -- the name from which a consumer derives its delivery
 * ids and idempotency keys. It is the consumer's first name, so a message gets
 * the same keys before and after a rename. It is stored in the consumer's row.
 */
#ifndef HOST_ENGINE_ROWS_DELIVERY_NAME_H
#define HOST_ENGINE_ROWS_DELIVERY_NAME_H

#include "engine/rows/registry.h"
#include "store/schema/installation.h"
#include "store/schema/state_table.h"
#include "store/topic/message.h"

struct delivery_name {
    struct buffer text; /* empty until it is loaded */
    /* The consumer had a key function at its first start. Its ids then include
     * every key, and otherwise only those that are not the message's own. */
    bool keyed;
    /* These rise when the consumer is meant to repeat its effects: the first
     * after `unsubscribe`, and the second with a backward seek. */
    int64_t generation, epoch;
    const struct installation *installation;
};

/** One call of a handler. */
struct delivery_of {
    struct consumer_name name; /* with the delivery name */
    bool keyed;                /* see struct delivery_name */
    bool other_keys; /* without `keyed`, a key counts unless it is the message's
                        own */
    const struct message *message;
    struct text key;
    int part; /* 0, or from 1 for a retraction and the parts of a split event */
    const struct installation *installation; /* may be NULL */
    const char *source;
};

/** The id of a call, from the message's id; see model/delivery_id.h. */
struct uuid delivery_name_id(const struct delivery_of *delivery,
                             struct buffer *scratch);

/** An id for the undelivered row of part 0 or 1, through which the delivery
 * keeps its id when the row gets another key. See message.kept_id. */
struct uuid delivery_name_keep(struct uuid delivery_id, int part);

/** Whether the id of an undelivered row is one of delivery_name_keep. */
bool delivery_name_is_kept(struct uuid row);

/** Appends the stored delivery name, if there is one, in the caller's
 * transaction. */
enum status delivery_name_read(struct db *db, const struct consumer_name *name,
                               const char *consumer_id, struct buffer *out,
                               struct diag *diag) MUST_CHECK;

/** Sets `out` to the delivery name of a started consumer, and stores the name
 * if none is stored yet. It runs its own transaction. */
enum status delivery_name_load(struct db *db, const struct consumer_name *name,
                               const char *consumer_id, struct buffer *out,
                               struct diag *diag) MUST_CHECK;

/** Replaces *keyed with the stored value, or stores it if there is none. */
enum status delivery_name_load_keyed(const struct state_table *state,
                                     const char *consumer_id, bool *keyed,
                                     struct diag *diag) MUST_CHECK;

/** Counts the earlier registrations with this name, and records `row`. */
enum status delivery_name_load_generation(const struct state_table *state,
                                          const char *type,
                                          const struct consumer_row *row,
                                          struct delivery_name *name,
                                          struct diag *diag) MUST_CHECK;

#endif
