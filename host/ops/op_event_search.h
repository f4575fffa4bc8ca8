/*
 * The operation that reads a topic backwards.
 */
#ifndef HOST_OPS_OP_EVENT_SEARCH_H
#define HOST_OPS_OP_EVENT_SEARCH_H

#include "ops/ops.h"

extern const struct op op_event_search[];

#endif
