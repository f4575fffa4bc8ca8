/*
 * OpenAPI application -- the paths and schemas that come from declarations.
 */
#ifndef HOST_ADMIN_OPENAPI_APPLICATION_H
#define HOST_ADMIN_OPENAPI_APPLICATION_H

#include "admin/openapi_document.h"

/** Adds a path per command and projection, schemas per event type, and the
 * schemas NewEvent and NewCapturedEvent that the write routes refer to. */
void openapi_application_add(struct openapi_document *document,
                             const struct script *script);

#endif
