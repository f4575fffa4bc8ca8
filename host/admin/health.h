/*
 * Health -- /livez and /readyz. They need no token, so they reveal no details.
 */
#ifndef HOST_ADMIN_HEALTH_H
#define HOST_ADMIN_HEALTH_H

#include "admin/routes.h"

extern const struct admin_route admin_health_routes[];

#endif
