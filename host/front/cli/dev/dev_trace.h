/*
 * Dev trace -- shows each event with what it caused. It follows the topics, and
 * wraps the calls of the handlers.
 */
#ifndef HOST_FRONT_CLI_DEV_DEV_TRACE_H
#define HOST_FRONT_CLI_DEV_DEV_TRACE_H

#include "app/application.h"
#include "feature/outbox/sender.h"
#include "front/cli/dev/dev_screen.h"

/** Must not be moved after dev_trace_init. */
struct dev_trace {
    struct handler_ops ops;           /* for script_inputs.wrapper; first */
    struct sender_function publisher; /* prints in place of sending */
    struct dev_screen *screen;
    pthread_t host; /* other threads serve HTTP */
    /* Only the host's thread uses the rest. */
    bool replays;                  /* projections are not shown */
    int64_t after[TOPICS_MAX];     /* the last position that was shown */
    const struct message *current; /* of the running handler, or NULL */
};

/** Call it on the host's thread. */
void dev_trace_init(struct dev_trace *trace, struct dev_screen *screen);

/** Adds the new events to the screen, or with `skips` only passes them. */
enum status dev_trace_follow(struct dev_trace *trace, struct application *app,
                             bool skips, struct diag *diag) MUST_CHECK;

/** The id of the message that this thread's handler has, or NULL. */
const struct uuid *dev_trace_current(const struct dev_trace *trace);

#endif
