/*
 * Release -- numbers each set of scripts when it is first deployed, so that a
 * restart of earlier scripts can tell that later ones exist.
 *
 * Hosts with unrelated scripts may share a database. A release therefore
 * follows another only if it declares one of the same names.
 */
#ifndef HOST_APP_DEPLOY_FACTS_RELEASE_H
#define HOST_APP_DEPLOY_FACTS_RELEASE_H

#include "app/application.h"
#include "app/deploy/facts/manifest.h"

struct release {
    int64_t number;    /* 0: the scripts were never deployed */
    int64_t first;     /* their number before any renumbering */
    int64_t newest;    /* of the releases that declare one of its names */
    int64_t deployed;  /* `newest`, unless a start has rolled it back */
    bool is_requested; /* see release_request */
    bool is_disturbed; /* see release_begin_rollback */
    struct state_row *all;
    size_t count;
};

/** The result lives in `arena`. */
enum status release_read(const struct state_table *state,
                         const struct manifest *manifest,
                         const struct script *script, struct arena *arena,
                         struct release *release, struct diag *diag) MUST_CHECK;

/** The script version of `deployed`, or NULL if it is not recorded. */
const char *release_deployed_version(const struct release *release);

/** Whether the scripts were first deployed before those of release `number`. */
bool release_goes_back(const struct release *release, int64_t number);

/** Whether later scripts were deployed, and these do not return after a
 * rollback. */
bool release_is_older(const struct release *release);

/** Whether these are the newest scripts, and a start has begun to roll them
 * back. */
bool release_is_displaced(const struct release *release);

/** Call it before a start changes anything. If older scripts are then
 * interrupted, the newest ones know that they must be deployed again. */
enum status release_begin_rollback(const struct state_table *state,
                                   const struct release *release,
                                   struct diag *diag) MUST_CHECK;

/** Records that a host of these scripts has started after the newest release.
 * The record ends when these or later scripts are deployed. */
enum status release_request(const struct state_table *state,
                            const struct script *script,
                            const struct release *release,
                            struct diag *diag) MUST_CHECK;

/** Writes a record that requests nothing. It shows that the database would
 * accept the heartbeats of the newest release. */
enum status release_watch(const struct state_table *state,
                          const struct release *release,
                          struct diag *diag) MUST_CHECK;

/** The newest release that has declared the name, or 0. */
int64_t release_of_name(const struct manifest *manifest, const char *name);

/** In the caller's transaction: gives new and returning scripts the next
 * number, and with `renumbers` known ones too. */
enum status release_number(const struct state_table *state,
                           const struct script *script, bool renumbers,
                           struct release *release,
                           struct diag *diag) MUST_CHECK;

/** The same, and records the release under each declared name. */
enum status release_write(const struct state_table *state,
                          const struct manifest *manifest,
                          const struct script *script, bool renumbers,
                          struct release *release,
                          struct diag *diag) MUST_CHECK;

/** Whether those scripts are a later release of the same application. */
bool release_is_followed_by(const struct release *release, struct text version);

/** Sets *seen_at to the latest confirmation of a supervised host whose release
 * follows this one, or to 0. */
enum status release_last_follower(struct application *app,
                                  const struct release *release,
                                  int64_t *seen_at,
                                  struct diag *diag) MUST_CHECK;

/** Makes the scripts count as new, even if they were deployed before. */
enum status release_forget(const struct state_table *state,
                           const struct script *script,
                           struct diag *diag) MUST_CHECK;

#endif
