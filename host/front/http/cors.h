/*
 * CORS -- lets the pages of admin.cors_origins call the API.
 */
#ifndef HOST_FRONT_HTTP_CORS_H
#define HOST_FRONT_HTTP_CORS_H

#include "front/http/request.h"

/** Whether the request's Origin is one of admin.cors_origins. */
bool admin_cors_allows(const struct admin_request *request);
/** Adds the response headers for an allowed origin, and answers its preflight
 * request. */
void admin_cors_begin(struct admin_request *request);

#endif
