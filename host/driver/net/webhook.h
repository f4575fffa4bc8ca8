/*
 * Webhook -- symmetric signatures. Publishers sign as Standard Webhooks does,
 * whose secret is "whsec_" and base64. During a rotation a secret lists
 * several, separated by spaces. Inboxes also verify the schemes of some
 * services.
 */
#ifndef HOST_DRIVER_NET_WEBHOOK_H
#define HOST_DRIVER_NET_WEBHOOK_H

#include "base/buffer.h"
#include "driver/net/wire.h"

enum webhook_scheme {
    WEBHOOK_STANDARD,
    WEBHOOK_SVIX,
    WEBHOOK_GITHUB,
    WEBHOOK_STRIPE,
    WEBHOOK_SHOPIFY,
};

/** Converts an inbox's `signature`; NULL is the standard. */
enum webhook_scheme webhook_scheme(const char *name);

/** The id header of Standard Webhooks or Svix, whichever the request uses. */
struct text webhook_id(enum webhook_scheme scheme,
                       const struct wire_message *request);

/** CONFIG: the secret is malformed. The message does not quote it. */
enum status webhook_check_secret(enum webhook_scheme scheme, const char *secret,
                                 struct diag *diag) MUST_CHECK;

/** Appends the value of webhook-signature. The secret has been checked. */
void webhook_sign(const char *secret, struct text id, struct text timestamp,
                  struct text body, struct buffer *out);

/** REFUSED: a header is missing, no signature matches, or the timestamp is
 * more than five minutes from `now_us`. */
enum status webhook_verify(enum webhook_scheme scheme, const char *secret,
                           const struct wire_message *request, int64_t now_us,
                           struct diag *diag) MUST_CHECK;

#endif
