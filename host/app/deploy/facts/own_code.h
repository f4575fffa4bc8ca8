/*
 * Own code -- recognizes the edits that cannot affect a consumer. The stored
 * fingerprint of a consumer that reads every event type includes the files of
 * typed events, which it never receives. The manifest therefore also records
 * its version without those files, as `declaration.own_version`.
 */
#ifndef HOST_APP_DEPLOY_FACTS_OWN_CODE_H
#define HOST_APP_DEPLOY_FACTS_OWN_CODE_H

#include "base/arena.h"
#include "model/declaration.h"

#define OWN_CODE_KEY "own-code" /* in the manifest */

/** The declaration's entry, in `arena`. NULL if it needs none. */
const char *own_code_entry(const struct declaration *d, struct arena *arena);

/** The version of the scripts that wrote `entry`, if their consumer differs
 * from `d` only in the files of typed events. Otherwise NULL. `entry` may be
 * NULL. */
const char *own_code_version(const char *entry, const struct declaration *d,
                             struct arena *arena);

/** Whether `stored` is the fingerprint of such scripts, and not that of `d`. */
bool own_code_explains(const char *entry, const struct declaration *d,
                       const struct stored_fingerprint *stored,
                       struct arena *arena);

#endif
