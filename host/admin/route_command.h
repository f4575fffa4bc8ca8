/*
 * POST /v1/commands. Concurrent commands share a transaction.
 */
#ifndef HOST_ADMIN_ROUTE_COMMAND_H
#define HOST_ADMIN_ROUTE_COMMAND_H

#include "admin/routes.h"

extern const struct admin_route admin_command_routes[];

#endif
