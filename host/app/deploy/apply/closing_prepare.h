/*
 * Closing prepare -- stores the aggregate types that declare `closes`, so that
 * every writer refuses to append to their closed streams
 * (store/topic/events/closed_streams.h).
 */
#ifndef HOST_APP_DEPLOY_APPLY_CLOSING_PREPARE_H
#define HOST_APP_DEPLOY_APPLY_CLOSING_PREPARE_H

#include "app/application.h"

/** Does nothing if `script` is NULL or no aggregate declares `closes`. Call it
 * outside a transaction. */
enum status closing_prepare(struct application *app,
                            const struct script *script,
                            struct diag *diag) MUST_CHECK;

#endif
