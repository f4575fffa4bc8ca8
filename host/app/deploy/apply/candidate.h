/*
 * Candidate -- the scripts that a host has on disk, and the observations from
 * which app/deploy/plan/succession.h decides whether it deploys them.
 */
#ifndef HOST_APP_DEPLOY_APPLY_CANDIDATE_H
#define HOST_APP_DEPLOY_APPLY_CANDIDATE_H

#include "app/application.h"
#include "app/deploy/plan/succession.h"
#include "engine/rows/worker_row.h"

/* As `since`: the files arrive with the next poll. */
#define CANDIDATE_ARRIVES INT64_C(-1)

/** The caller sets the members before `bundle`, and zeroes the rest. */
struct candidate {
    char instance[UUID_TEXT_LEN + 1], host[UUID_TEXT_LEN + 1];
    bool until_idle;
    int64_t since; /* the deployment that was current when the files arrived */

    struct buffer bundle;
    char digest[DIGEST_LEN + 1]; /* empty if the host has no scripts */
    struct buffer had;           /* see release_load */

    /* The caller updates these. */
    bool joined;          /* this worker has written its row */
    bool rivals_are_dead; /* they have missed their heartbeats */

    /* Results of the last poll. */
    enum succession verdict;
    /* If not empty, the verdict concerns this release instead of the files: an
     * operator had chosen it over them, and starts have replaced it since. */
    char restores[DIGEST_LEN + 1];
    bool
        has_server; /* a host with other files runs the release, and is ready */
    int64_t rival_heartbeat; /* the latest one, or 0 */

    /* Monotonic. */
    int64_t polled_at;
    int64_t trusts_at; /* from then on, a silent host counts as gone */
    int64_t absent_us, unrunnable_us;
    int64_t about; /* the deployment that these durations concern */
};

/** Replaces the files.  It leaves `since` to the caller. */
void candidate_set(struct candidate *candidate, const char *digest,
                   struct text bundle);

/** Adds digests, separated by spaces, to `had`. */
void candidate_remember(struct candidate *candidate, const char *digests);

/** Sets the verdict. `stands_by` says that this host cannot run `current`. */
enum status candidate_poll(struct candidate *candidate, struct application *app,
                           const struct release_row *current, bool stands_by,
                           struct diag *diag) MUST_CHECK;

/** Call it after a database error, which may have silenced healthy hosts. */
void candidate_doubt(struct candidate *candidate,
                     const struct application *app);

/** REFUSED if a reload of these scripts would undo a deployment that others
 * rely on, and therefore needs --accept. */
enum status candidate_check_reload(const struct candidate *candidate,
                                   struct application *app, const char *digest,
                                   const struct release_row *current,
                                   struct diag *diag) MUST_CHECK;

void candidate_free(struct candidate *candidate);

#endif
