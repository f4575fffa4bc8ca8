/*
 * Dev trace -- completes the trace (front/kit/trace.h) for `moontide dev`. It
 * follows the topics, and prints the published messages.
 */
#ifndef HOST_FRONT_CLI_DEV_DEV_TRACE_H
#define HOST_FRONT_CLI_DEV_DEV_TRACE_H

#include "app/application.h"
#include "feature/outbox/sender.h"
#include "front/cli/dev/dev_screen.h"
#include "front/kit/trace.h"

/** Must not be moved after dev_trace_init. */
struct dev_trace {
    struct trace handlers;
    struct sender_function publisher; /* prints in place of sending */
    struct dev_screen *screen;
    int64_t after[TOPICS_MAX]; /* the last position that was shown */
};

/** Call it on the host's thread. */
void dev_trace_init(struct dev_trace *trace, struct dev_screen *screen);

/** Adds the new events to the screen, or with `skips` only passes them. */
enum status dev_trace_follow(struct dev_trace *trace, struct application *app,
                             bool skips, struct diag *diag) MUST_CHECK;

#endif
