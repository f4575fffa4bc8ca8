/*
 * Operations on schedules. call->data is a struct op_schedules_result.
 */
#ifndef HOST_OPS_OP_SCHEDULES_H
#define HOST_OPS_OP_SCHEDULES_H

#include "ops/ops.h"
#include "ops/status/status_intake.h"

struct op_schedules_result {
    struct status_intake list;
    /* `count` due times for each schedule of the list; 0 if unknown */
    int64_t *times;
    size_t count;
    bool changed;
    struct uuid event_id; /* the event that schedules.run emitted */
};

extern const struct op op_schedules[];

#endif
