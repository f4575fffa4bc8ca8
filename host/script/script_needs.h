/*
 * Script needs -- what a release demands of a host's settings. It is private to
 * script.c. Both lists are stored in the bundle, with one entry per line:
 *
 *   needs   "grant NAME" or "module NAME", for those that the scripts use
 *   keys    "DIGEST CONSUMER", where the digest covers all that its key reads
 */
#ifndef HOST_SCRIPT_SCRIPT_NEEDS_H
#define HOST_SCRIPT_SCRIPT_NEEDS_H

#include "script/declare/declare.h"

/** Stores the settings and both lists in the state's sealed sources. */
enum status script_needs_record(struct script_state *state,
                                const char *const *grants,
                                const struct declare_set *set,
                                struct diag *diag) MUST_CHECK;

/** CONFIG if the state lacks a grant or a module that its sources need. */
enum status script_needs_check(struct script_state *state,
                               const char *const *grants,
                               struct diag *diag) MUST_CHECK;

/** CONFIG if a key reads other values than it did at the deployment. */
enum status script_needs_check_keys(const struct source_set *sources,
                                    const struct declare_set *set,
                                    struct diag *diag) MUST_CHECK;

#endif
