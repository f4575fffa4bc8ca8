/*
 * Contest -- decides whether scripts that were deployed before take their work
 * back from a later deployment. They do so only if its hosts are gone.
 */
#ifndef HOST_APP_DEPLOY_APPLY_CONTEST_H
#define HOST_APP_DEPLOY_APPLY_CONTEST_H

#include "app/application.h"

enum contest_verdict {
    /* no consumer is to be taken back, or live hosts run the consumers */
    CONTEST_LEAVE,
    CONTEST_TAKE,
    CONTEST_WAIT, /* the other hosts may be dead; call again */
};

/** The state of a contest between its calls. Initially zero. */
struct contest {
    enum contest_verdict verdict;
    char note[DIAG_MESSAGE_SIZE]; /* the verdict for the operator, or empty */
    int64_t since;                /* monotonic time of the first call */
    /* the other hosts' latest heartbeat as of `since` */
    int64_t heartbeat;
    bool levels;    /* set by contest_start: a consumer waits for this start */
    int64_t newest; /* set by contest_start; see struct release */
};

/** Decides whether running scripts should take back the consumers that a later
 * deployment owns. Without `force`, the scripts take them back only if the
 * hosts of that deployment have left or send no heartbeats. */
enum status contest_reload(struct application *app, bool force,
                           struct contest *contest,
                           struct diag *diag) MUST_CHECK;

/** The same for a start. With CONTEST_LEAVE, the host joins the running ones
 * and deploys nothing. A start that `levels` also does so while a consumer
 * waits for it (MANIFEST_UNEVEN). */
enum status contest_start(struct application *app, bool levels,
                          struct contest *contest,
                          struct diag *diag) MUST_CHECK;

struct contest_superseded;

/** Counts a declaration that a later deployment has taken, for a feature. */
void contest_count_superseded(struct contest_superseded *superseded,
                              const char *kind, const char *name);

#endif
