/*
 * Saga flow -- carries out the decisions of the step state machine
 * (model/saga/saga_steps.h). In a unit of work, it passes the input to the
 * machine, has the script build the messages, stages them, and sets the saga's
 * one step deadline. Part of model/saga/saga_batch.h.
 */
#ifndef HOST_MODEL_SAGA_SAGA_FLOW_H
#define HOST_MODEL_SAGA_SAGA_FLOW_H

#include "engine/rows/deadline.h"
#include "model/saga/saga_batch.h"

/** Name of the deadline for step timeouts. Scripts may not use its prefix. */
#define SAGA_FLOW_DEADLINE DEADLINE_OF_HOST "step"

/* Deadlines that hold an operator's order. Under the name above, a reply would
 * replace the order. */
#define SAGA_FLOW_CANCEL DEADLINE_OF_HOST "cancel"
/* A fresh retry, or a confirmation of a call or with a payload. */
#define SAGA_FLOW_REPAIR DEADLINE_OF_HOST "repair"

/** Takes the step's name. */
#define SAGA_FLOW_NO_REPLY                                                     \
    "step '%.*s' has no reply type, so confirm it without a payload"

/** Whether saga_flow_deadline handles the deadlines with this name. */
bool saga_flow_owns(struct text name);

/**
 * A unit of work: applies one part of an event to an existing saga, or starts
 * one. A duplicate reply changes nothing, and a reply to an ended saga is still
 * processed. FAILED as for saga_batch_call.
 */
enum status saga_flow_event(struct saga_batch *batch, size_t slot,
                            struct handler_call *call,
                            const struct handler_part *part,
                            struct failure *failure,
                            struct diag *diag) MUST_CHECK;

/**
 * A unit of work: handles an existing saga's step timeout, the outcomes of its
 * calls, or an operator's order. `order` is the deadline's payload.
 */
enum status saga_flow_deadline(struct saga_batch *batch, size_t slot,
                               struct handler_call *call, struct text order,
                               struct failure *failure,
                               struct diag *diag) MUST_CHECK;

#endif
