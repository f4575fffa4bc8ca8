/*
 * OpenAPI -- the document that describes the routes and the application's
 * commands, projections and event types. This module lists them as JSON, from
 * which lua/moontide/openapi.lua builds the document.
 */
#ifndef HOST_FRONT_HTTP_OPENAPI_H
#define HOST_FRONT_HTTP_OPENAPI_H

#include "front/http/routes.h"

extern const struct admin_route admin_openapi_routes[];

/** Appends the document. It needs no database. `for_application` omits the
 * operator routes. */
enum status admin_openapi_write(const struct admin_routes *routes,
                                const struct application *app,
                                bool for_application, struct buffer *out,
                                struct diag *diag) MUST_CHECK;

#endif
