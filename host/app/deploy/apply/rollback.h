/*
 * Rollback -- decides when a running host deploys its scripts by itself.
 */
#ifndef HOST_APP_DEPLOY_APPLY_ROLLBACK_H
#define HOST_APP_DEPLOY_APPLY_ROLLBACK_H

#include "app/application.h"

/** The caller sets the first three members, and zeroes the rest. It updates
 * `waits` before each poll. */
struct rollback {
    const char *instance;
    int64_t requested; /* the release that these scripts are to replace, or 0 */
    bool reserves;     /* this process has started after that release */
    bool waits;        /* a consumer is stalled, because others own it */
    bool watches;      /* it counts towards deploy.abandon_after */
    int64_t newest;    /* as of the last poll; see struct release */
    int64_t polled_at; /* monotonic; 0 restarts the wait */
    int64_t renew_at;  /* monotonic; see reserving_renew */
    int64_t silent_us;
    int64_t heard_at; /* the newer hosts' last sign of life, or 0 */
    char owners[DIGEST_LEN +
                1]; /* identifies the owners that have its reservations */
    bool has_reserved;
};

/** The time between two polls. */
int64_t rollback_interval(const struct application *app);

/** Stores or ends the request and the reservations. Sets *due if the scripts
 * should be deployed now. Call it outside a transaction. */
enum status rollback_poll(struct application *app, struct rollback *rollback,
                          bool *due, struct diag *diag) MUST_CHECK;

#endif
