/*
 * Charge of a deadline -- counts the attempt of a worker that ended in the
 * handler of a saga's deadline. The row is the deadline's own: it says how
 * often it was tried, and the policy of the dead worker whether it is again.
 * Part of consumer/recovery/crash_record.h, which includes nothing of this.
 */
#ifndef HOST_CONSUMER_RECOVERY_CRASH_RECORD_DEADLINE_H
#define HOST_CONSUMER_RECOVERY_CRASH_RECORD_DEADLINE_H

#include "consumer/recovery/crash_record.h"

/** As crash_record_attempt. *charged is false when the deadline was fired,
 * deleted or set again since, or the attempt is counted already. */
enum status crash_record_deadline(const struct consumer_env *env,
                                  const struct attempt *attempt,
                                  const struct failure *failure, bool *recorded,
                                  struct diag *diag) MUST_CHECK;

#endif
