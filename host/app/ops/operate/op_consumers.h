/*
 * Operations on consumers. For pause, resume and unsubscribe, call->data is a
 * struct operate_result.
 */
#ifndef HOST_APP_OPS_OPERATE_OP_CONSUMERS_H
#define HOST_APP_OPS_OPERATE_OP_CONSUMERS_H

#include "app/deploy/facts/rebuild_notes.h"
#include "app/ops/ops.h"
#include "app/rebuild/rebuild_run.h"

extern const struct op op_consumers[];
/* Indexes of the first op_consumers entries. */
enum { OP_STATUS, OP_CONSUMERS_SHOW };

/** The data of consumers.rebuild. */
struct op_rebuilt {
    struct rebuild_order order;
    struct rebuild_report report;
    struct rebuild_notes notes; /* empty unless a rebuild has started */
};

#endif
