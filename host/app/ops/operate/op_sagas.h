/*
 * Operations on sagas.
 */
#ifndef HOST_APP_OPS_OPERATE_OP_SAGAS_H
#define HOST_APP_OPS_OPERATE_OP_SAGAS_H

#include "app/ops/ops.h"

extern const struct op op_sagas[];

#endif
