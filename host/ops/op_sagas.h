/*
 * Operations on sagas.
 */
#ifndef HOST_OPS_OP_SAGAS_H
#define HOST_OPS_OP_SAGAS_H

#include "ops/ops.h"

extern const struct op op_sagas[];

#endif
