/*
 * Tickets -- short-lived credentials for reading events from a URL, because a
 * browser's EventSource cannot send a header. A ticket is an expiry time and a
 * signature of that time and the query's filters. The key is the issuing token,
 * so every host with that token accepts the ticket and none stores it.
 */
#ifndef HOST_FRONT_HTTP_TICKET_H
#define HOST_FRONT_HTTP_TICKET_H

#include "front/http/request.h"

#define ADMIN_TICKET_PARAM "ticket"
#define ADMIN_TICKET_SIZE  72

/** Signs the filters in the request's query. `expiry` is in seconds since 1970.
 */
void admin_ticket_make(const struct admin_request *request, const char *secret,
                       int64_t expiry, char ticket[ADMIN_TICKET_SIZE]);
/** Whether the ticket is unexpired, and was made with this secret for the
 * filters in the request's query. */
bool admin_ticket_valid(const struct admin_request *request, const char *secret,
                        const char *ticket);

#endif
