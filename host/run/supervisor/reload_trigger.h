/*
 * Reload trigger -- turns saved files, SIGHUP and `moontide reload` into one
 * pending reload request, which run/supervisor/reloader.h carries out.
 * Everything here runs on the supervisor's loop.
 */
#ifndef HOST_RUN_SUPERVISOR_RELOAD_TRIGGER_H
#define HOST_RUN_SUPERVISOR_RELOAD_TRIGGER_H

#include "run/supervisor/reload_folders.h"
#include "run/supervisor/reload_request.h"

#include <uv.h>

struct control; /* app/ipc/control.h */
struct supervisor;

struct reload_trigger {
    /* Collects all requests until the reloader takes or answers it. */
    struct reload_request pending;
    /* The other members are private. */
    struct supervisor *supervisor;
    void (*requested)(void *arg);
    void *arg;
    uv_poll_t hangup;
    /* The application's folder. The path keeps its symbolic links, which a
     * deployment may switch. */
    struct buffer app_dir;
    struct reload_folders folders;
    bool watch_failed; /* watching failed, and the failure was logged */
    struct watch *watch;
    struct control *control;
};

/** Opens a zeroed trigger, which calls `requested` after each request.
 * Nothing needs to be closed after a failure. */
enum status reload_trigger_open(struct reload_trigger *trigger,
                                struct supervisor *supervisor,

                                void (*requested)(void *arg), void *arg,
                                struct diag *diag) MUST_CHECK;
/** Closes the handles. The pending request must have been answered. */
void reload_trigger_close(struct reload_trigger *trigger);
/** Call after the loop has ended. */
void reload_trigger_free(struct reload_trigger *trigger);

/** Removes and returns the pending request. A requested reload also covers
 * the changes that have not settled yet. */
struct reload_request reload_trigger_take(struct reload_trigger *trigger);

/** Watches the folders of the host's files. Call it when they change. */
void reload_trigger_watch(struct reload_trigger *trigger);

/** Whether files are watched and another reload is pending or about to be. */
bool reload_trigger_is_busy(const struct reload_trigger *trigger);

#endif
