/*
 * Operations on schedules. call->data is a struct op_schedules_result.
 */
#ifndef HOST_FEATURE_JOBS_OP_SCHEDULES_H
#define HOST_FEATURE_JOBS_OP_SCHEDULES_H

#include "app/ops/ops.h"
#include "feature/jobs/status_intake.h"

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
