/*
 * GET /v1/read-models. Concurrent reads of one projection share their queries.
 */
#ifndef HOST_FRONT_HTTP_ROUTE_READ_H
#define HOST_FRONT_HTTP_ROUTE_READ_H

#include "front/http/routes.h"

extern const struct admin_route admin_read_routes[];

#endif
