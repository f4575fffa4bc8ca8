/*
 * Dev advice -- says what a change would have needed in production.
 */
#ifndef HOST_FRONT_CLI_DEV_DEV_ADVICE_H
#define HOST_FRONT_CLI_DEV_DEV_ADVICE_H

#include "front/cli/dev/dev_change.h"

/** `plan` was made before anything was discarded. */
void dev_advice_print(struct dev_change *change, const struct plan *plan);

#endif
