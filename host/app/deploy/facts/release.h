/*
 * Release -- numbers each set of scripts when it is first deployed, so that a
 * restart of earlier scripts can tell that later ones exist. A reload renumbers
 * its scripts.
 *
 * Hosts with unrelated scripts may share a database. A release therefore
 * follows another only if it declares one of the same names.
 */
#ifndef HOST_APP_DEPLOY_FACTS_RELEASE_H
#define HOST_APP_DEPLOY_FACTS_RELEASE_H

#include "app/application.h"
#include "app/deploy/facts/manifest.h"

/** All numbers are 0 without MOONTIDE_STATE. */
struct release {
    int64_t number; /* 0: the scripts were never deployed */
    int64_t first;  /* their number before any renumbering */
    int64_t newest; /* of the releases that declare one of its names */
    struct state_row *all;
    size_t count;
};

/** The result lives in `arena`. */
enum status release_read(const struct state_table *state,
                         const struct manifest *manifest,
                         const struct script *script, struct arena *arena,
                         struct release *release, struct diag *diag) MUST_CHECK;

/** Whether the scripts were first deployed before those of release `number`. */
bool release_goes_back(const struct release *release, int64_t number);

/** The newest release that has declared the name, or 0. */
int64_t release_of_name(const struct manifest *manifest, const char *name);

/** In the caller's transaction: gives new scripts the next number, and with
 * `renumbers` known ones too. */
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

/** Sets *runs if a supervised host runs a release that follows this one. */
enum status release_is_followed(struct application *app,
                                const struct release *release, bool *runs,
                                struct diag *diag) MUST_CHECK;

#endif
