/*
 * Undelivered rekey -- computes the keys of a consumer's undelivered messages
 * again, so that their retries reach the right saga and keep their order.
 *
 * A row keeps its key if the new function fails or gives no single key, or if
 * the message has several rows. It is then unknown which new key stands for
 * which row.
 */
#ifndef HOST_APP_DEPLOY_APPLY_UNDELIVERED_REKEY_H
#define HOST_APP_DEPLOY_APPLY_UNDELIVERED_REKEY_H

#include "app/deploy/facts/key_change.h"

/** In the caller's transaction, which has locked the checkpoints. */
enum status undelivered_rekey_all(const struct key_change *change,
                                  const struct state_table *state,
                                  struct diag *diag) MUST_CHECK;

#endif
