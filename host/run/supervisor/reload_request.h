/*
 * Reload request -- a reload requested by a saved file, a signal or an
 * operator, and the clients that wait for its result. run/supervisor/reloader.h
 * carries it out.
 */
#ifndef HOST_RUN_SUPERVISOR_RELOAD_REQUEST_H
#define HOST_RUN_SUPERVISOR_RELOAD_REQUEST_H

#include "app/ops/operate/op_scripts.h"
#include "base/status.h"
#include "base/text.h"

#include <stdbool.h>

struct control_asker;  /* app/ipc/control.h */
struct reload_waiting; /* run/supervisor/reload_request.c */

/** A zeroed struct means that no reload is requested. */
struct reload_request {
    bool wanted;
    bool accept;
    bool is_explicit;               /* by SIGHUP or `moontide reload` */
    struct reload_waiting *waiting; /* clients; owned until answered */
};

/** Adds a client that waits for the result. It always gets an answer. */
void reload_request_wait(struct reload_request *request,
                         struct control_asker *asker);

/** Answers all waiting clients. */
void reload_request_answer(struct reload_request *request,
                           const struct reload_answer *answer);

#endif
