/*
 * Dev log -- a stream that takes the log in its JSON format, and puts each
 * entry on the screen, under the message that it concerns.
 */
#ifndef HOST_FRONT_CLI_DEV_DEV_LOG_H
#define HOST_FRONT_CLI_DEV_DEV_LOG_H

#include "front/cli/dev/dev_trace.h"

/** The caller sets `trace`, and zeroes the rest. */
struct dev_log {
    struct dev_trace *trace;
    FILE *replaced;
    struct buffer pending; /* an incomplete line */
};

/** Replaces `stderr` until dev_log_close. */
void dev_log_open(struct dev_log *log);
void dev_log_close(struct dev_log *log);

#endif
