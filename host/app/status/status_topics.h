/*
 * Status topics -- reads the marks of the host's topics, and the transactions
 * that hold them. Part of status.c.
 */
#ifndef HOST_APP_STATUS_STATUS_TOPICS_H
#define HOST_APP_STATUS_STATUS_TOPICS_H

#include "app/status/status_part.h"

/** Fills the report's topics, in the caller's transaction. */
enum status status_topics_read(struct status_reading *reading,
                               struct diag *diag) MUST_CHECK;

/** Decides which holds are problems. Call it outside a transaction, which would
 * see the same state of the other sessions at each poll. */
enum status status_topics_judge(struct status_reading *reading,
                                struct diag *diag) MUST_CHECK;

#endif
