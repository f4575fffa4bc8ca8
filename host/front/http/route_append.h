/*
 * POST /v1/events and /v1/emit. Concurrent requests share a transaction.
 */
#ifndef HOST_FRONT_HTTP_ROUTE_APPEND_H
#define HOST_FRONT_HTTP_ROUTE_APPEND_H

#include "front/http/routes.h"

extern const struct admin_route admin_append_routes[];

#endif
