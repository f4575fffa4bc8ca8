/*
 * Access -- tokens, scopes, and protection against requests from foreign pages.
 */
#ifndef HOST_FRONT_HTTP_ACCESS_H
#define HOST_FRONT_HTTP_ACCESS_H

#include "front/http/routes.h"

/** GET /v1/session, which describes the caller. */
extern const struct admin_route admin_access_routes[];

/** Sets request->token, or answers with 401, 403 or 415. Needs only the route,
 * the headers and the query. */
void admin_access_check(struct admin_request *request);

/** Whether the caller has one of `scopes`, either in full or for `name`. Pass
 * TEXT_NONE to ask for a full scope. */
bool admin_access_has(const struct admin_request *request, unsigned scopes,
                      struct text name);
/** Answers with 403 and returns false, unless the caller has the route's scope,
 * or one of its narrow scopes for `name`. */
bool admin_access_require(struct admin_request *request, struct text name);

#endif
