/* The parts of consumers.seek. Its call->data is a struct op_sought. */
#ifndef HOST_APP_OPS_OPERATE_OP_SEEK_H
#define HOST_APP_OPS_OPERATE_OP_SEEK_H

#include "app/ops/ops.h"
#include "engine/operate/seek.h"

struct op_sought {
    struct seek_order order;
    struct seek_result result;
};

extern const struct op_param op_seek_params[];
extern const struct result_type op_seek_result;

enum status op_seek_run(struct op_call *call, struct diag *diag) MUST_CHECK;

#endif
