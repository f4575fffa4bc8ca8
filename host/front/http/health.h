/*
 * Health -- /livez and /readyz. They need no token, so they reveal no details.
 */
#ifndef HOST_FRONT_HTTP_HEALTH_H
#define HOST_FRONT_HTTP_HEALTH_H

#include "front/http/routes.h"

extern const struct admin_route admin_health_routes[];

#endif
