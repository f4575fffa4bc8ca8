/*
 * Saga step operate -- shows a saga's steps to an operator, and accepts the
 * operator's order to retry or confirm the awaited step. It needs only the
 * database: the order is stored in the saga's deadline, which is made due. The
 * owner of the saga's partition carries it out, now or when a host next runs.
 */
#ifndef HOST_MODEL_SAGA_SAGA_STEP_OPERATE_H
#define HOST_MODEL_SAGA_SAGA_STEP_OPERATE_H

#include "engine/operate/operate.h"
#include "model/saga/saga_steps.h"

/** Identifies a saga. */
struct saga_step_subject {
    struct text saga_type;
    struct text saga_id;
};

enum saga_step_order {
    SAGA_STEP_RETRY,   /* resend the awaited command now */
    SAGA_STEP_CONFIRM, /* treat the awaited command as done */
};

/**
 * Reads a saga's steps, if any, in its own transaction. Rows live in `arena`.
 */
enum status saga_step_operate_read(const struct operate_env *env,
                                   const struct saga_step_subject *subject,
                                   struct arena *arena,
                                   struct saga_steps *steps,
                                   struct diag *diag) MUST_CHECK;

/** Stores an operator's order. Confirming requires `step`. *awaited receives
 * the affected row, in `arena`. FAILED if there is no such saga with steps, if
 * no step awaits a reply, or if the awaited step is not `step`. */
enum status saga_step_operate(const struct operate_env *env,
                              const struct saga_step_subject *subject,
                              enum saga_step_order order, struct text step,
                              struct arena *arena,
                              struct saga_step_row *awaited,
                              struct diag *diag) MUST_CHECK;

#endif
