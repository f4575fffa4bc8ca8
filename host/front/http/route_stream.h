/*
 * GET /v1/events, as a page or as server-sent events. Streams at the same
 * position share one query and one copy of its result.
 */
#ifndef HOST_FRONT_HTTP_ROUTE_STREAM_H
#define HOST_FRONT_HTTP_ROUTE_STREAM_H

#include "front/http/routes.h"

extern const struct admin_route admin_stream_routes[];

#endif
