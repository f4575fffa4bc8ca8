/*
 * Host jobs -- schedules the deferred listeners, their upkeep, and the
 * listeners that wait for HTTP responses.
 */
#ifndef HOST_FEATURE_JOBS_HOST_JOBS_H
#define HOST_FEATURE_JOBS_HOST_JOBS_H

#include "run/host/host.h"

struct host_jobs;

/** Open and close the listeners of the host's current script. host_jobs_close
 * waits for HTTP responses until its timeout. */
enum status host_jobs_open(struct host *host, struct diag *diag) MUST_CHECK;
void host_jobs_close(struct host *host, int64_t timeout_us);

/** On entry, *worked says whether the round has done other work. */
enum status host_jobs_step(struct host *host, bool *worked,
                           struct diag *diag) MUST_CHECK;
/** Makes the next step do its periodic work. */
void host_jobs_wake(struct host *host);
/** Call it when an outage has ended, which other workers may have had too. */
void host_jobs_note_outage(struct host *host);
/** Microseconds until a step is needed, at most `us`. */
int64_t host_jobs_due(const struct host *host, int64_t us);
/** Whether no job is ready or running on any host, and no listener is
 * suspended. */
bool host_jobs_is_idle(const struct host *host);
/** The error that stalls a listener, if any. */
enum status host_jobs_stalled(const struct host *host,
                              struct diag *diag) MUST_CHECK;
/** Returns BUSY if jobs wait for a retry. */
enum status host_jobs_report(const struct host *host,
                             struct diag *diag) MUST_CHECK;

#endif
