/*
 * Status routes -- the status report as JSON and as metrics. Like the command
 * line they poll again to confirm a stall, but hold no thread in between.
 */
#ifndef HOST_FRONT_HTTP_ROUTE_STATUS_H
#define HOST_FRONT_HTTP_ROUTE_STATUS_H

#include "front/http/routes.h"

extern const struct admin_route admin_status_routes[];

#endif
