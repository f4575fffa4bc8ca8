/*
 * Access -- tokens, scopes, and protection against requests from foreign pages.
 */
#ifndef HOST_ADMIN_ACCESS_H
#define HOST_ADMIN_ACCESS_H

#include "admin/routes.h"

/** Sets request->caller, or answers with 401, 403 or 415. Needs only the route
 * and the headers. */
void admin_access_check(struct admin_request *request);

#endif
