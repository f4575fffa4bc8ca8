/*
 * Crash record of a deadline -- counts the attempt of a worker that died in a
 * deadline handler. The count is in the deadline's own row, and the dead
 * worker's policy decides whether it is retried. Only crash_record.c uses this.
 */
#ifndef HOST_ENGINE_RECOVERY_CRASH_RECORD_DEADLINE_H
#define HOST_ENGINE_RECOVERY_CRASH_RECORD_DEADLINE_H

#include "engine/recovery/crash_record.h"

/** Works like crash_record_attempt, but for a deadline. *recorded is false if
 * the deadline was fired, deleted or set again, or if the attempt is already
 * counted. */
enum status crash_record_deadline(const struct consumer_env *env,
                                  const struct attempt *attempt,
                                  const struct failure *failure, bool *recorded,
                                  struct diag *diag) MUST_CHECK;

#endif
