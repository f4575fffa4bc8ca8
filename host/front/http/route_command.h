/*
 * POST /v1/commands. Concurrent commands share a transaction.
 */
#ifndef HOST_FRONT_HTTP_ROUTE_COMMAND_H
#define HOST_FRONT_HTTP_ROUTE_COMMAND_H

#include "front/http/routes.h"

extern const struct admin_route admin_command_routes[];

#endif
