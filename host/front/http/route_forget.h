/*
 * Route forget -- POST /v1/subjects/forget. It cannot be undone, so it has a
 * scope of its own and needs a confirmation.
 */
#ifndef HOST_FRONT_HTTP_ROUTE_FORGET_H
#define HOST_FRONT_HTTP_ROUTE_FORGET_H

#include "front/http/routes.h"

extern const struct admin_route admin_forget_routes[];

#endif
