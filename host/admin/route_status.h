/*
 * Status routes -- the status report as JSON and as metrics. Like the command
 * line they poll again to confirm a stall, but hold no thread in between.
 */
#ifndef HOST_ADMIN_ROUTE_STATUS_H
#define HOST_ADMIN_ROUTE_STATUS_H

#include "admin/routes.h"

extern const struct admin_route admin_status_routes[];

#endif
