/*
 * The routes that compute a state from events: the past of a read model, and
 * the state of an aggregate.
 */
#ifndef HOST_FRONT_HTTP_ROUTE_REPLAY_H
#define HOST_FRONT_HTTP_ROUTE_REPLAY_H

#include "front/http/routes.h"

extern const struct admin_route admin_replay_routes[];

#endif
