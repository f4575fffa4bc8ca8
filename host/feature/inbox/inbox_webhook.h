/*
 * Inbox webhook -- the attributes of a request whose signature was verified.
 */
#ifndef HOST_FEATURE_INBOX_INBOX_WEBHOOK_H
#define HOST_FEATURE_INBOX_INBOX_WEBHOOK_H

#include "driver/net/cloudevent.h"

/** Corrects `attributes`, which cloudevent_decode has filled from `request`,
 * for the inbox's `signature`. INVALID: an attribute is malformed. */
enum status inbox_webhook_read(const char *signature,
                               const struct wire_message *request,
                               struct arena *arena,
                               struct cloudevent *attributes,
                               struct diag *diag) MUST_CHECK;

#endif
