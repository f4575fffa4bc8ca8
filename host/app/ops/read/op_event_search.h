/*
 * The operation that reads a topic backwards.
 */
#ifndef HOST_APP_OPS_READ_OP_EVENT_SEARCH_H
#define HOST_APP_OPS_READ_OP_EVENT_SEARCH_H

#include "app/ops/ops.h"

extern const struct op op_event_search[];

#endif
