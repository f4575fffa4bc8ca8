/*
 * Listen -- the socket and memory that the supervisor gives the HTTP server.
 */
#ifndef HOST_APP_IPC_LISTEN_H
#define HOST_APP_IPC_LISTEN_H

#include "app/config/settings.h"
#include "app/ipc/script_store.h"

#include <signal.h>
#include <stdatomic.h>

/** The HTTP server sends it to the supervisor after a write, if the database
 * has no notifications. By default, a process ignores this signal. */
#define ADMIN_WROTE_SIGNAL SIGURG

/** Shared memory that only the supervisor writes. */
struct admin_shared {
    atomic_uint generation; /* odd while `scripts` changes */
    struct script_place scripts;
};

struct admin_listener {
    int fd;             /* -1: none */
    struct buffer url;  /* contains the port that was actually bound */
    struct buffer file; /* path of the Unix socket that this process created */
};

/**
 * `address` is HOST:PORT or unix:PATH. CONFIG if it is invalid, or if it is not
 * local and no token is set. Call admin_listener_close even after a failure.
 */
enum status admin_listener_open(const struct settings *settings,
                                const char *address,
                                struct admin_listener *listener,
                                struct diag *diag) MUST_CHECK;
void admin_listener_close(struct admin_listener *listener);

#endif
