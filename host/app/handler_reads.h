/*
 * Handler reads -- decides whether a projection is current enough for a
 * handler's read (model/effect/model_wait.h), with the test of HTTP's `wait`.
 * It is defined beside that test, in app/ops/read.
 */
#ifndef HOST_APP_HANDLER_READS_H
#define HOST_APP_HANDLER_READS_H

#include "app/application.h"
#include "model/effect/model_wait.h"

/** What a worker knows without asking the database. */
struct handler_reads_host {
    void *self;
    /* The position up to which the worker has committed a partition of the
     * projection with this id, or -1 if the partition is another worker's. */
    int64_t (*position)(void *self, const char *id, const char *source,
                        int partition);
    /* Whether the reader needs the version that is being built side by side. */
    bool (*needs_switch)(void *self, const struct declaration *projection,
                         const struct declaration *reader);
    const bool *live; /* the worker runs until it is stopped */
};

/** Only the handlers of a host can wait. It stores the result in app->reads. */
struct handler_reads *handler_reads_new(struct handler_reads_host host);
void handler_reads_free(struct handler_reads *reads); /* NULL is allowed */

struct model_wait handler_reads_wait(struct application *app);

/** Whether a handler of that consumer has read that projection. NULL matches
 * every name. */
bool handler_reads_has(const struct handler_reads *reads, const char *reader,
                       const char *projection);

/** Why a handler last had to wait for an operator, or "". */
const char *handler_reads_obstacle(const struct handler_reads *reads);

#endif
