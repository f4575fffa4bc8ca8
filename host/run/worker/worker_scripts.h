/*
 * Worker scripts -- loads the script version that the supervisor has checked,
 * and switches to another version between two batches on its order.
 */
#ifndef HOST_RUN_WORKER_WORKER_SCRIPTS_H
#define HOST_RUN_WORKER_WORKER_SCRIPTS_H

#include "app/ipc/channel.h"
#include "app/ipc/script_store.h"
#include "run/host/reload.h"

/** A zeroed struct means that no switch is pending. */
struct worker_scripts {
    bool ordered; /* a switch is pending */
    struct script_place place;
    struct reload_terms terms;
    struct contest contest;
    struct buffer findings; /* of the plan, as JSON */
    struct arena arena;     /* holds the strings of `terms` */
};

/** Appends the bundle at `place` to `bundle`. */
enum status worker_scripts_read(const struct script_place *place,
                                struct buffer *bundle,
                                struct diag *diag) MUST_CHECK;

/** INVALID unless the loaded script is the expected version. */
enum status worker_scripts_verify(const struct script *script,
                                  const struct script_place *place,
                                  struct diag *diag) MUST_CHECK;

/** Stores a switch order, replacing any pending one. */
enum status worker_scripts_order(struct worker_scripts *scripts,
                                 const struct channel_message *message,
                                 struct diag *diag) MUST_CHECK;

/**
 * Performs a pending switch and answers the supervisor. Call it between two
 * steps of the host. Only a transient database error is returned, and the order
 * then stays pending.
 */
enum status worker_scripts_follow(struct worker_scripts *scripts,
                                  struct application *app, struct host *host,
                                  struct diag *diag) MUST_CHECK;

void worker_scripts_free(struct worker_scripts *scripts);

#endif
