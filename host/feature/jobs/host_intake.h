/*
 * Host intake -- polls for the events that a host emits itself: those of due
 * schedules, and those that applications have requested in SQL.
 */
#ifndef HOST_FEATURE_JOBS_HOST_INTAKE_H
#define HOST_FEATURE_JOBS_HOST_INTAKE_H

#include "run/host/host.h"

struct host_intake;

void host_intake_open(struct host *host);
void host_intake_close(struct host *host);

/** On entry, `status` and *worked describe the round so far. A conflict stops
 * no other schedule or request, and is returned at the end. */
enum status host_intake_step(struct host *host, enum status status,
                             bool *worked, struct diag *diag) MUST_CHECK;
/** Makes the next step poll, and retry whatever has failed. */
void host_intake_wake(struct host *host);
/** Microseconds until a step is needed, at most `us`. */
int64_t host_intake_due(const struct host *host, int64_t us);
/** False while another host is turning requests into jobs. */
bool host_intake_is_idle(const struct host *host);
/** Returns BUSY if a schedule could not emit its event. */
enum status host_intake_report(const struct host *host,
                               struct diag *diag) MUST_CHECK;

#endif
