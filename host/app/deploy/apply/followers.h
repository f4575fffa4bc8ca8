/*
 * Followers -- waits until the hosts run a deployment, and reports those that
 * do not.
 */
#ifndef HOST_APP_DEPLOY_APPLY_FOLLOWERS_H
#define HOST_APP_DEPLOY_APPLY_FOLLOWERS_H

#include "app/application.h"
#include "base/result.h"

#include <signal.h>

/** A host has the highest state among its workers. */
enum follower_state {
    FOLLOWER_RUNS,
    FOLLOWER_SILENT, /* its heartbeats have stopped */
    FOLLOWER_STANDS_BY,
    FOLLOWER_PENDING,
};

struct follower {
    const char *host, *machine;
    enum follower_state state;
    const char *reason; /* why it stands by, or NULL */
};

/** It starts as all zeros. The caller frees the arena. */
struct followers {
    struct arena arena;
    struct follower *items;
    size_t count;
};

extern const struct result_type follower_type;

/** Returns when no host is pending. BUSY if one still is after
 * application_timeout, and STOPPED if *stop is set before. */
enum status followers_await(struct application *app, int64_t deployment,
                            const volatile sig_atomic_t *stop,
                            struct followers *followers,
                            struct diag *diag) MUST_CHECK;

#endif
