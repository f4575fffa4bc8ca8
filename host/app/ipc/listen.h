/*
 * Listen -- the socket and memory that the supervisor gives the HTTP server.
 */
#ifndef HOST_APP_IPC_LISTEN_H
#define HOST_APP_IPC_LISTEN_H

#include "app/config/settings.h"
#include "base/buffer.h"
#include "base/digest.h"

#include <signal.h>
#include <stdatomic.h>

/** The HTTP server sends it to the supervisor after a write, if the database
 * has no notifications. By default, a process ignores this signal. */
#define ADMIN_WROTE_SIGNAL SIGURG

/* Holds the digests of the last 50 versions of a host's files. */
#define ADMIN_HAD_SIZE (50 * (DIGEST_LEN + 1) + 1)

/** The release of a host, as its workers have reported it. */
struct admin_release {
    char digest[DIGEST_LEN + 1];
    char had[ADMIN_HAD_SIZE];        /* see release_load */
    char standby[DIAG_MESSAGE_SIZE]; /* empty if the host can run it */
    bool ready;
};

/** Shared memory that only the supervisor writes. */
struct admin_shared {
    atomic_uint generation; /* odd during a change */
    struct admin_release release;
};

void admin_shared_write(struct admin_shared *shared,
                        const struct admin_release *release);
/** Returns the generation of the copy. */
unsigned admin_shared_read(struct admin_shared *shared,
                           struct admin_release *release);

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
