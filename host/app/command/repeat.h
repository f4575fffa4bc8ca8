/*
 * Repeat -- makes a repeated write wait for the synchronous replicas. The first
 * write may be visible on a restarted primary although no replica has it.
 */
#ifndef HOST_APP_COMMAND_REPEAT_H
#define HOST_APP_COMMAND_REPEAT_H

#include "app/application.h"

/** Queues a query that sets whether this server needs repeat_confirm. */
enum status repeat_ask(struct application *app, bool *needed,
                       struct diag *diag) MUST_CHECK;

/** Call it outside a transaction, before the repeat is acknowledged. It tries
 * once. A missing privilege is only logged, because the first write did not
 * need it. */
enum status repeat_confirm(struct application *app,
                           struct diag *diag) MUST_CHECK;

#endif
