/*
 * Saga step operate -- shows a saga's steps to an operator, and accepts the
 * operator's order to retry or confirm the awaited step, or to cancel the saga.
 * The order is stored as a due deadline of the saga. The owner of the saga's
 * partition carries it out, now or when a host next runs.
 */
#ifndef HOST_MODEL_SAGA_SAGA_STEP_OPERATE_H
#define HOST_MODEL_SAGA_SAGA_STEP_OPERATE_H

#include "engine/operate/operate.h"
#include "model/declaration.h"
#include "model/saga/saga_steps.h"

/** Identifies a saga. */
struct saga_step_subject {
    struct text saga_type;
    struct text saga_id;
};

enum saga_step_order {
    SAGA_STEP_RETRY,   /* resend the awaited command now */
    SAGA_STEP_CONFIRM, /* treat the awaited command as done */
    SAGA_STEP_CANCEL,  /* stop waiting, and compensate */
};

/** An order and its options. Unused members are zero. */
struct saga_step_request {
    enum saga_step_order order;
    struct text step;    /* must be the awaited one; CONFIRM requires it */
    bool fresh;          /* RETRY: build the message again, under a new id */
    bool force;          /* with `fresh`: the former one may be delivered */
    struct text payload; /* CONFIRM: the reply's payload, a JSON object */
    bool command, compensation; /* CONFIRM: which of them must be awaited */
    /* The saga's declaration. If it is NULL, only the host can refuse a
     * cancellation after the pivot, and a local step needs `force`. */
    const struct declaration *declaration;
};

struct saga_step_receipt {
    struct saga_step_row row; /* the awaited row, or else the last one */
    bool unchanged; /* a cancellation is pending, or CANCEL is needless */
};

/** Reads a saga's steps and rounds, if any, in its own transaction. Rows live
 * in `arena`. */
enum status saga_step_operate_read(const struct operate_env *env,
                                   const struct saga_step_subject *subject,
                                   struct arena *arena,
                                   struct saga_steps *steps,
                                   struct diag *diag) MUST_CHECK;

/** Stores an operator's order, unless env->selection.dry_run is set. The
 * receipt lives in `arena`. FAILED, without a change, if the saga does not
 * exist or its state rules out the order. USAGE if the payload is no JSON
 * object. */
enum status saga_step_operate(const struct operate_env *env,
                              const struct saga_step_subject *subject,
                              const struct saga_step_request *request,
                              struct arena *arena,
                              struct saga_step_receipt *receipt,
                              struct diag *diag) MUST_CHECK;

#endif
