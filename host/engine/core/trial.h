/*
 * Trial -- runs an applier without checkpoints, retries or dead letters, on a
 * scratch database.
 */
#ifndef HOST_ENGINE_CORE_TRIAL_H
#define HOST_ENGINE_CORE_TRIAL_H

#include "engine/core/applier.h"

struct trial {
    struct applier applier;
    struct db *db;
    int64_t epoch;       /* positive in a replay */
    struct arena *arena; /* holds the failure reasons */
};

/** Applies the units in one transaction, and sets the reason of each unit that
 * failed, or NULL. FAILED: nothing was committed, and reasons[0] says why,
 * although any unit may be responsible. Other statuses are the database's. */
enum status trial_apply(const struct trial *trial, const struct unit *units,
                        size_t count, const char **reasons,
                        struct diag *diag) MUST_CHECK;

#endif
