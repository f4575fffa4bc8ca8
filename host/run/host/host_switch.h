/*
 * Host switch -- replaces a host's scripts between two batches, so that no
 * batch uses two releases.
 */
#ifndef HOST_RUN_HOST_HOST_SWITCH_H
#define HOST_RUN_HOST_HOST_SWITCH_H

#include "base/status.h"

#include <stdbool.h>

struct host;
struct script;

/** Saves the progress, and finishes the tasks' work. After an error, the host
 * can continue with its scripts. */
enum status host_leave_release(struct host *host, struct diag *diag) MUST_CHECK;

/** Takes ownership of the scripts. With NULL, the host runs nothing. Consumers
 * that cannot start are stalled and retried. */
void host_enter_release(struct host *host, struct script *script);

/** Reads what the deployment has stored for the scripts, once per release. */
enum status host_prepare(struct host *host, struct diag *diag) MUST_CHECK;

#endif
