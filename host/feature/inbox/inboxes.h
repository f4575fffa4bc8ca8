/*
 * Inboxes -- connects the declared inboxes to an application's scripts,
 * settings and database.
 */
#ifndef HOST_FEATURE_INBOX_INBOXES_H
#define HOST_FEATURE_INBOX_INBOXES_H

#include "app/application.h"
#include "base/result.h"
#include "feature/inbox/inbox.h"

struct inbox_env inboxes_env(struct application *app);

/** Validates the inboxes' sources and secrets, without network or database
 * access. CONFIG if one is invalid. */
enum status inboxes_check(struct application *app, const struct script *script,
                          struct diag *diag) MUST_CHECK;

/** inbox_accept, repeated after conflicts and lost connections (app/tries.h).
 */
enum status inboxes_accept(struct application *app, struct inbox_batch *batch,
                           struct diag *diag) MUST_CHECK;

/**
 * Handles POST /inbox/NAME: verifies the signature, stores the message and
 * appends the response to `json`. *http_status is 200 on OK, and otherwise 400,
 * 401, 404, or 503 for a database error. The application needs its scripts.
 */
enum status inbox_post(struct application *app, const char *name,
                       const struct wire_message *request, struct buffer *json,
                       int *http_status, struct diag *diag) MUST_CHECK;
extern const struct result_type inbox_post_type;

#endif
