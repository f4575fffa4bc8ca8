/*
 * OpenAPI -- /openapi.json, generated from the route table.
 */
#ifndef HOST_ADMIN_OPENAPI_H
#define HOST_ADMIN_OPENAPI_H

#include "admin/routes.h"

extern const struct admin_route admin_openapi_routes[];

/** Turns its arguments into a string, so that JSON needs no escaped quotes. */
#define ADMIN_JSON(...) #__VA_ARGS__

#endif
