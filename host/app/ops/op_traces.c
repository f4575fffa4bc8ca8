#include "app/ops/op_traces.h"

#include "app/optional_tables.h"

enum status op_traces_read(struct op_call *call, enum trace_owner owner,
                           struct failed_row *rows, size_t count,
                           struct diag *diag)
{
    bool failed = false;

    for (size_t i = 0; i < count; i++)
        failed |= rows[i].reason != NULL;
    if (!failed ||
        !optional_tables_can_read(call->context.app, TABLE_FAILURE_TRACES))
        return STATUS_OK;
    return failure_trace_read_rows(call->env.db, owner, rows, count,
                                   &call->arena, diag);
}
