/*
 * Rollout -- adapts a process to hosts before 0.6.0, which derive every
 * delivery id from the event's id, and fail cancellations and repairs of sagas.
 *
 * As with jobs, the writer marks an event's id (model/delivery_id.h), so every
 * reader derives the same delivery id. Events stay unmarked while an older host
 * runs, and for seven days afterwards.
 *
 * Call the functions outside a transaction.
 */
#ifndef HOST_APP_ROLLOUT_H
#define HOST_APP_ROLLOUT_H

#include "app/application.h"

/** The time that older hosts have to stop, or to return in a rollback. */
#define ROLLOUT_US (7 * 86400 * CLOCK_SECOND)

/** Applies the deferral in app->installation, without a query. */
void rollout_apply(struct application *app);

/** Looks for older hosts, and revives the requests that they have failed. */
enum status rollout_start(struct application *app,
                          struct diag *diag) MUST_CHECK;

/** The same at intervals. An idle process only follows a known older host. */
enum status rollout_step(struct application *app, bool busy,
                         struct diag *diag) MUST_CHECK;

struct rollout_check {
    struct application *app;
    bool queued, differs;
    size_t rows; /* of the installation */
};

/** Like a busy rollout_step, but usually only queues the queries that show that
 * nothing has changed. Call rollout_check_end before committing an event. */
enum status rollout_check_queue(struct application *app,
                                struct rollout_check *check,
                                struct diag *diag) MUST_CHECK;
/** Call it once the queue was sent, even in a transaction. If it returns false,
 * drop the new events, and call rollout_step. */
bool rollout_check_end(struct rollout_check *check);

/** FAILED while an older host runs. `what` names the operator's request. */
enum status rollout_require_end(struct application *app, const char *what,
                                struct diag *diag) MUST_CHECK;

#endif
