/*
 * Host tasks -- the work of a round other than consumers: the outbox,
 * side-by-side rebuilds, inboxes, jobs and the intake. Each function calls the
 * tasks in a specific order, which must be preserved.
 */
#ifndef HOST_RUN_HOST_HOST_TASKS_H
#define HOST_RUN_HOST_HOST_TASKS_H

#include "run/host/host.h"

/** Opens the tasks of the current scripts, unless they are open. */
enum status host_tasks_open(struct host *host, struct diag *diag) MUST_CHECK;

/** On entry, *worked says whether the round has done other work. */
enum status host_tasks_step(struct host *host, bool *worked,
                            struct diag *diag) MUST_CHECK;

/** Microseconds until a task needs a step, at most `us`. */
int64_t host_tasks_due(const struct host *host, int64_t us);

bool host_tasks_are_idle(const struct host *host);

/** Makes the tasks poll in the next round. */
void host_tasks_wake(struct host *host);

/** For an idle host. BUSY: work waits for a retry or for another system. */
enum status host_tasks_report(const struct host *host,
                              struct diag *diag) MUST_CHECK;

/** Waits at most `jobs_us` for HTTP responses, then `outbox_us` for sends. */
void host_tasks_close(struct host *host, int64_t jobs_us, int64_t outbox_us);

#endif
