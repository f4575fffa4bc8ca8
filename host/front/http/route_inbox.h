/*
 * POST /inbox/NAME. The inbox's signature takes the place of a token.
 */
#ifndef HOST_FRONT_HTTP_ROUTE_INBOX_H
#define HOST_FRONT_HTTP_ROUTE_INBOX_H

#include "front/http/routes.h"

extern const struct admin_route admin_inbox_routes[];

#endif
