/*
 * Files -- the scripts of each release. The simulator numbers its releases from
 * 1 to PLAN_RELEASES, and the hosts know them by their digests.
 */
#ifndef SPEC_SIMULATOR_FILES_H
#define SPEC_SIMULATOR_FILES_H

#include "plan.h"

struct text files_bundle(const struct plan *plan, int release);
const char *files_digest(const struct plan *plan, int release);

/** The release must have been passed to one of the functions above. */
int files_release_of(const char *digest);

#endif
