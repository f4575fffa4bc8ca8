/*
 * Runner -- runs a batch of requests in one thread of the pool. A request whose
 * code is still 0 afterwards must run again.
 */
#ifndef HOST_FRONT_HTTP_RUNNER_H
#define HOST_FRONT_HTTP_RUNNER_H

#include "front/http/log_gate.h"
#include "front/http/request.h"
#include "front/http/session.h"

/** What all threads share. */
struct admin_runners {
    const struct admin_options *options;
    struct admin_log_gate log_gate;
    atomic_int locked; /* requests that wait for a lock */
    volatile sig_atomic_t draining;
};

struct admin_runner {
    struct admin_runners *all;
    struct admin_session session;
    char offered[DIGEST_LEN + 1]; /* as its last write found it */
};

void admin_run_batch(struct admin_runner *runner, struct admin_request **batch,
                     size_t count);

bool admin_task_is_write(const struct admin_task *task);
/** Whether a query may still start. If not, the caller must end it. */
bool admin_query_keeps_waiting(struct admin_request *query, int64_t now);

#endif
