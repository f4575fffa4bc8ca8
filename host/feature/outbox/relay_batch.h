/*
 * Relay batch -- the rows of one claim, from the claim to their outcome.
 *
 * A row is sent only after every earlier row of its key was confirmed, in this
 * window or before its scan. Order therefore depends on neither leases nor
 * clocks: a lost lease or an expired claim can only cause duplicates.
 */
#ifndef HOST_FEATURE_OUTBOX_RELAY_BATCH_H
#define HOST_FEATURE_OUTBOX_RELAY_BATCH_H

#include "feature/outbox/relay_window.h"
#include "feature/outbox/sender.h"

struct relay_batch {
    /* Set by the owner. */
    struct relay_source source;
    struct relay_window *window;
    struct sender *sender;
    const struct log *log;
    struct text event_source;
    size_t max_rows;

    struct arena arena;
    struct relay_claim claim;
    struct relay_item *items;
    size_t count; /* 0: nothing is claimed */
    size_t limit; /* below max_rows while payloads are large */
};

/** Claims the next rows of the window. */
enum status relay_batch_claim(struct relay_batch *batch,
                              const struct relay_claim *claim,
                              struct diag *diag) MUST_CHECK;

/** Sends the claimed rows. It blocks, so call it on the sender's thread. */
void relay_batch_send(struct relay_batch *batch);

/** Stores the outcomes and adds the number of sent messages to *sent. It can be
 * repeated after a failure. */
enum status relay_batch_store_outcomes(struct relay_batch *batch, int64_t now,
                                       int64_t *sent,
                                       struct diag *diag) MUST_CHECK;

#endif
