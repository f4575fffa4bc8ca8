/*
 * Renamed -- answers for a host whose scripts predate the rename of a
 * projection, as during a rolling deployment.
 */
#ifndef HOST_FRONT_HTTP_RENAMED_H
#define HOST_FRONT_HTTP_RENAMED_H

#include "front/http/request.h"

/** Answers with 503 and returns true if the scripts still declare `projection`
 * but another host has renamed it. The other host can serve the request. */
bool admin_renamed_refuse(struct application *app,
                          struct admin_request *request,
                          const char *projection);

#endif
