/*
 * Saga send -- hands the message of a step to its receiver: a publisher, a
 * local aggregate, or the job of a call.
 */
#ifndef HOST_MODEL_SAGA_SAGA_SEND_H
#define HOST_MODEL_SAGA_SAGA_SEND_H

#include "model/saga/saga_batch.h"

struct saga_send {
    struct saga_batch *batch;
    const struct saga_slot *slot;
    const struct message *cause;
    struct saga_steps_send what; /* of the slot's steps */
    struct text message;         /* JSON */
    bool hurries;                /* a call does not wait for its next retry */
    struct text
        rejection; /* the result of a local command; see saga_local_run */
};

/** Use it inside a unit of work. FAILED with *failure, or a database error. */
enum status saga_send(struct saga_send *send, struct failure *failure,
                      struct diag *diag) MUST_CHECK;

#endif
