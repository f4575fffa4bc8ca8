/*
 * GET /v1/read-models. Concurrent reads of one projection share their queries.
 */
#ifndef HOST_ADMIN_ROUTE_READ_H
#define HOST_ADMIN_ROUTE_READ_H

#include "admin/routes.h"

extern const struct admin_route admin_read_routes[];

#endif
