/*
 * Operations on schedules. call->data is a struct op_schedules_result.
 */
#ifndef HOST_FEATURE_JOBS_OP_SCHEDULES_H
#define HOST_FEATURE_JOBS_OP_SCHEDULES_H

#include "app/ops/ops.h"
#include "feature/jobs/status_intake.h"

struct op_schedules_result {
    struct status_intake list;
    int64_t changed;
    struct uuid event_id; /* the event that schedules.run emitted */
    const char *event_type;
};

extern const struct op op_schedules[];

#endif
