/*
 * Operation traces -- adds stack traces to the results of operations.
 */
#ifndef HOST_APP_OPS_OP_TRACES_H
#define HOST_APP_OPS_OP_TRACES_H

#include "app/ops/ops.h"
#include "engine/rows/failure_trace.h"

/** Sets the `trace` of each row that has one, in the call's arena. Does nothing
 * if the table of traces is missing or may not be read. */
enum status op_traces_read(struct op_call *call, enum trace_owner owner,
                           struct failed_row *rows, size_t count,
                           struct diag *diag) MUST_CHECK;

#endif
