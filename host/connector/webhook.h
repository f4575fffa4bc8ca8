/*
 * Webhook -- symmetric signatures of Standard Webhooks. A secret is "whsec_"
 * and base64. During a rotation it lists several, separated by spaces.
 */
#ifndef HOST_CONNECTOR_WEBHOOK_H
#define HOST_CONNECTOR_WEBHOOK_H

#include "base/buffer.h"
#include "connector/wire.h"

/** CONFIG: the secret is malformed. The message does not quote it. */
enum status webhook_check_secret(const char *secret,
                                 struct diag *diag) MUST_CHECK;

/** Appends the value of webhook-signature. The secret has been checked. */
void webhook_sign(const char *secret, struct text id, struct text timestamp,
                  struct text body, struct buffer *out);

/** REFUSED: a header is missing, no signature matches, or the timestamp is
 * more than five minutes from `now_us`. */
enum status webhook_verify(const char *secret,
                           const struct wire_message *request, int64_t now_us,
                           struct diag *diag) MUST_CHECK;

#endif
