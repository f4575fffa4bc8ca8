/*
 * Dev prepare -- removes whatever would make an ordinary start refuse the
 * scripts, halt a consumer, or keep outdated data. It deploys nothing itself.
 */
#ifndef HOST_FRONT_CLI_DEV_DEV_PREPARE_H
#define HOST_FRONT_CLI_DEV_DEV_PREPARE_H

#include "front/cli/dev/dev_change.h"

/** No host may run. Prints what it discards, and what production would need. */
enum status dev_prepare(struct dev_change *change,
                        struct diag *diag) MUST_CHECK;

/** After the start: gives the failed messages, deadlines and jobs to the new
 * code. */
enum status dev_prepare_retry(struct dev_change *change,
                              struct diag *diag) MUST_CHECK;

#endif
