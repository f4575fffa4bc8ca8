/*
 * Saga fresh -- the stored facts that a fresh retry needs: whether the awaited
 * message may have been delivered, and the event that it was built from.
 */
#ifndef HOST_MODEL_SAGA_SAGA_FRESH_H
#define HOST_MODEL_SAGA_SAGA_FRESH_H

#include "model/saga/saga_batch.h"
#include "store/topic/event_page.h"

/** Takes the step's name and the saga's id. */
#define SAGA_FRESH_NEEDS_FORCE                                                 \
    "the message of step '%.*s' of saga '%.*s' may have been delivered, so "   \
    "the receiver may execute both messages; use --force to accept that"

struct saga_fresh_former {
    bool may_have_run;
    /* It was published, and no failure reply has ended it. Only then can the
     * host be unaware of a delivery. */
    bool in_outbox;
    bool has_cause;
    struct uuid cause;
};

/** Inspects the awaited message, and locks it until the transaction ends. */
enum status saga_fresh_inspect(struct db *db, const struct saga_steps *steps,
                               struct saga_fresh_former *former,
                               struct diag *diag) MUST_CHECK;

/** Call it before a reply is taken. The reply to a replaced command makes the
 * awaited one a spare, so this records whether that may have run. */
enum status saga_fresh_note_spare(struct db *db, struct saga_steps *steps,
                                  struct diag *diag) MUST_CHECK;

/** Queues the withdrawal of the messages that this batch has replaced. */
enum status saga_fresh_withdraw(struct db *db, const struct saga_steps *steps,
                                int64_t tag, struct diag *diag) MUST_CHECK;

/**
 * Returns the id of the event that the awaited message was built from, given
 * the metadata of the step deadline. It is empty if there was no event, and
 * TEXT_NONE if it is unknown.
 */
struct text saga_fresh_origin(struct arena *arena, struct text metadata);

/** Adds that id to the metadata of a deadline that another deadline causes. */
struct text saga_fresh_keep_origin(struct arena *arena, struct text metadata,
                                   struct text origin);

/** Searches the saga's sources for an event. If it is found, the empty `page`
 * receives it, and `call` refers to it. */
enum status saga_fresh_find(struct saga_batch *batch, const struct uuid *id,
                            struct event_page *page, struct handler_call *call,
                            struct diag *diag) MUST_CHECK;

#endif
