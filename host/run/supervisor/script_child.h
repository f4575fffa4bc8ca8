/*
 * Script child -- the supervisor's side of a script check. It starts one
 * process at a time (run/worker/script_check.h), enforces a time limit, and
 * passes the outcome to a callback.
 */
#ifndef HOST_RUN_SUPERVISOR_SCRIPT_CHILD_H
#define HOST_RUN_SUPERVISOR_SCRIPT_CHILD_H

#include "app/ipc/channel.h"
#include "run/supervisor/supervisor.h"
#include "run/worker/script_check.h"

#include <uv.h>

/** `failure` is NULL on success. The receiver owns the files, which are zeroed
 * after a failure. */
typedef void (*script_child_fn)(void *arg, const struct diag *failure,
                                struct checked_files *checked);

struct script_child {
    uv_loop_t *loop;
    const struct supervisor_options *options;
    int config; /* the settings snapshot */
    script_child_fn done;
    void *arg;
    uv_timer_t limit;
    uv_process_t process;
    uv_pipe_t channel;
    int handles; /* number of the two libuv handles still open */
    int out;     /* shared memory for the result, or -1 */
    struct channel_reader reader;
    bool running;
    bool loaded;         /* the child reported success */
    bool failed;         /* the child reported a failure or was killed */
    struct diag failure; /* set if `failed` */
};

void script_child_init(struct script_child *child, uv_loop_t *loop,
                       const struct supervisor_options *options, int config,
                       script_child_fn done, void *arg);
/**
 * Starts the child, which must not be running. The callback always follows,
 * unless script_child_close is called first.
 */
void script_child_start(struct script_child *child);
/** Ends the child without a callback, and closes its handles. */
void script_child_close(struct script_child *child);

#endif
