/*
 * Operations on sagas. call->data is a struct saga_list for list, a struct
 * saga_step_row for retry and confirm, and a struct saga_deletion for delete.
 */
#ifndef HOST_OPS_OP_SAGAS_H
#define HOST_OPS_OP_SAGAS_H

#include "consumer/operate/operate_deadlines.h"
#include "model/saga/saga_association_store.h"
#include "model/saga/saga_delete.h"
#include "model/saga/saga_list.h"
#include "ops/ops.h"

extern const struct op op_sagas[];

/** The data of sagas.show. */
struct op_saga {
    const char *type;
    struct saga_instance saga;
    struct saga_listed listed; /* has the outcome and the pending step */
    struct deadline_list deadlines;
    struct saga_association_list associations;
    struct saga_steps steps; /* empty unless orchestrated */
};

#endif
