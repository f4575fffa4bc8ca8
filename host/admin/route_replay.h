/*
 * The routes that compute a state from events: the past of a read model, and
 * the state of an aggregate.
 */
#ifndef HOST_ADMIN_ROUTE_REPLAY_H
#define HOST_ADMIN_ROUTE_REPLAY_H

#include "admin/routes.h"

extern const struct admin_route admin_replay_routes[];

#endif
