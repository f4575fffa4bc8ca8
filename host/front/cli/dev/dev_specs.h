/*
 * Dev specs -- runs the specs in the background, for --test.
 */
#ifndef HOST_FRONT_CLI_DEV_DEV_SPECS_H
#define HOST_FRONT_CLI_DEV_DEV_SPECS_H

#include "front/cli/dev/dev_screen.h"

#include <sys/types.h>

/** Starts as all zeros. */
struct dev_specs {
    pid_t pid; /* 0: none is running */
    int output;
};

/** Starts the specs in the background, in place of any that still run. */
void dev_specs_start(struct dev_specs *specs, struct dev_screen *screen);
/** Prints the result of the specs if they have ended. */
void dev_specs_report(struct dev_specs *specs, struct dev_screen *screen);
void dev_specs_stop(struct dev_specs *specs);

#endif
