/*
 * Session -- the database handle and the scripts of one pool thread. Both
 * are opened on first use. Scripts come from the supervisor, never from disk.
 */
#ifndef HOST_FRONT_HTTP_SESSION_H
#define HOST_FRONT_HTTP_SESSION_H

#include "app/application.h"
#include "app/ipc/listen.h"
#include "front/http/connections.h"

struct admin_options {
    const struct settings *settings;
    struct admin_shared *shared;
    struct telemetry telemetry;
    int scripts_fd; /* descriptor of the script store */
    int listen_fd;
    int stop_fd;      /* becomes readable to stop the server */
    pid_t supervisor; /* 0: none */
    bool quiet;
    /* If set, every request gets 503 with this text, and needs no scripts. */
    const char *unavailable;
};

/** Starts as all zero, apart from `slot`, `connections` and `no_wait`. */
struct admin_session {
    struct application app;
    struct attempt_slot *slot;
    struct admin_connections *connections; /* NULL: the thread keeps its own */
    struct admin_loan loan;
    unsigned era; /* of the server that `app` has read from; 0: unknown */
    unsigned generation;
    bool rested;  /* no batch has run since admin_session_rest */
    bool no_wait; /* see APPLICATION_NO_WAIT */
    bool lost;    /* the connection must be reopened */
};

/** Switches to the live scripts, if that is necessary. */
enum status admin_session_load(struct admin_session *session,
                               const struct admin_options *options,
                               struct diag *diag) MUST_CHECK;
/** Connects and switches to the live scripts, if either is necessary. */
enum status admin_session_refresh(struct admin_session *session,
                                  const struct admin_options *options,
                                  struct diag *diag) MUST_CHECK;
/** Returns a shared connection. Call it after each refresh, even a failed one.
 */
void admin_session_release(struct admin_session *session);
/** Closes the connections of sources and calls until their next use. */
void admin_session_rest(struct admin_session *session);
void admin_session_close(struct admin_session *session);

/** Gives up the connection. The next admin_session_refresh obtains one. */
void admin_session_disconnect(struct admin_session *session);

#endif
