/*
 * Follow -- keeps a session on the current release. The supervisor, a write's
 * guard and other threads only raise doubts; the database decides.
 */
#ifndef HOST_FRONT_HTTP_FOLLOW_H
#define HOST_FRONT_HTTP_FOLLOW_H

#include "app/application.h"
#include "app/ipc/listen.h"
#include "front/http/texts.h"

/** What the threads of a server share. */
struct admin_followers {
    struct admin_shared *host;
    struct admin_texts texts;
    atomic_uint doubts; /* how often a thread has found another release */
};

/** Starts as all zero, apart from `all` and `slot`. */
struct admin_follower {
    struct admin_followers *all;
    struct attempt_slot *slot;
    struct admin_release host; /* as of the last admin_follow_is_due */
    unsigned generation, doubts;
    bool sure;
    struct diag unloaded;   /* why app->script is NULL, or OK */
    int64_t retry_at;       /* monotonic; for `unloaded` */
    struct script *offered; /* see admin_follow_preload */
};

/** Whether another release may be current. It needs no database. */
bool admin_follow_is_due(struct admin_follower *follower,
                         const struct application *app);

/** Switches to the current release. If this host cannot run it, the call sets
 * `unloaded`, closes app->script and returns OK. */
enum status admin_follow(struct admin_follower *follower,
                         struct application *app, struct diag *diag) MUST_CHECK;

/** Switches to the release of the host's workers, if another thread has its
 * text. Returns whether the application then has that release. */
bool admin_follow_host(struct admin_follower *follower,
                       struct application *app);

/** Loads an offer, so that the switch to it takes no time. */
void admin_follow_preload(struct admin_follower *follower,
                          struct application *app, const char *digest);

/** Reports that another release is current, to all threads. */
void admin_follow_doubt(struct admin_follower *follower);

void admin_follow_free(struct admin_follower *follower);

#endif
