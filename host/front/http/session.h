/*
 * Session -- the database handle and the scripts of one pool thread. Both
 * are opened on first use. The scripts are the current release, never files.
 */
#ifndef HOST_FRONT_HTTP_SESSION_H
#define HOST_FRONT_HTTP_SESSION_H

#include "front/http/connections.h"
#include "front/http/follow.h"

struct admin_options {
    const struct settings *settings;
    struct admin_shared *shared;
    struct telemetry telemetry;
    int listen_fd;
    int stop_fd;      /* becomes readable to stop the server */
    pid_t supervisor; /* 0: none */
    bool quiet;
    /* If set, every request gets 503 with this text, and needs no scripts. */
    const char *unavailable;
};

/** Starts as all zero, apart from `follower`, `connections` and `no_wait`. */
struct admin_session {
    struct application app;
    struct admin_follower follower;
    struct admin_connections *connections; /* NULL: the thread keeps its own */
    struct admin_loan loan;
    unsigned era; /* of the server that `app` has read from; 0: unknown */
    bool no_wait; /* see APPLICATION_NO_WAIT */
    bool lost;    /* the connection must be reopened */
};

/** Like admin_session_refresh, but it connects only for a text that the server
 * lacks. It keeps the former release if that fails. */
enum status admin_session_load(struct admin_session *session,
                               const struct admin_options *options,
                               struct diag *diag) MUST_CHECK;
/** Connects and switches to the current release, if either is necessary. See
 * follower.unloaded. */
enum status admin_session_refresh(struct admin_session *session,
                                  const struct admin_options *options,
                                  struct diag *diag) MUST_CHECK;
/** Connects for admin_follow_preload. */
void admin_session_preload(struct admin_session *session,
                           const struct admin_options *options,
                           const char *digest);
/** Returns a shared connection. Call it after each refresh, even a failed one.
 */
void admin_session_release(struct admin_session *session);
/** Closes the connections of sources and calls until their next use. */
void admin_session_rest(struct admin_session *session);
void admin_session_close(struct admin_session *session);

/** Gives up the connection. The next admin_session_refresh obtains one. */
void admin_session_disconnect(struct admin_session *session);

#endif
