/* Host watch -- lets a task report deadlines that no saga of this worker has
 * set. They would otherwise wait for the next refresh. */
#ifndef HOST_RUN_HOST_HOST_WATCH_H
#define HOST_RUN_HOST_HOST_WATCH_H

#include "run/host/host.h"

/** This worker has committed a due deadline of the saga type. */
void host_expect_deadline(struct host *host, const char *saga_type);

/** Reads the earliest deadline of each saga type, in its own transaction. */
enum status host_poll_deadlines(struct host *host,
                                struct diag *diag) MUST_CHECK;

#endif
