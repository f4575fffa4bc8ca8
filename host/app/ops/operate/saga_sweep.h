/*
 * Saga sweep -- applies an operator's action to every saga that matches the
 * filters. Each saga has its own transaction, so a refusal affects no other
 * saga, and a running host waits for one row at most.
 */
#ifndef HOST_APP_OPS_OPERATE_SAGA_SWEEP_H
#define HOST_APP_OPS_OPERATE_SAGA_SWEEP_H

#include "app/ops/operate/op_sagas.h"
#include "model/saga/saga_step_operate.h"

struct saga_sweep_action {
    /** Other sagas are counted as skipped. NULL: it applies to all. */
    bool (*applies)(const struct saga_listed *saga);
    /** REFUSED and FAILED concern only this saga. Other errors end the sweep.
     * Sets *changed to false if the action had been done before. */
    enum status (*run)(struct op_call *call,
                       const struct saga_step_subject *subject,
                       struct arena *arena, bool *changed, struct diag *diag);
};

/** Whether to repeat the transaction of one saga, which can deadlock with a
 * running host. `since` is the clock_monotonic of its first attempt. */
bool saga_sweep_repeats(enum status status, const struct diag *diag,
                        int64_t since);

/** Sets call->data, for saga_sweep_result. FAILED if the call names a type that
 * is neither declared nor stored. */
enum status saga_sweep(struct op_call *call,
                       const struct saga_sweep_action *action,
                       struct diag *diag) MUST_CHECK;

extern const struct result_type saga_sweep_result;

#endif
