/*
 * Key change -- checks that a new key function, which takes effect without a
 * rebuild, skips no message and applies none twice.
 */
#ifndef HOST_APP_DEPLOY_FACTS_KEY_CHANGE_H
#define HOST_APP_DEPLOY_FACTS_KEY_CHANGE_H

#include "app/application.h"
#include "app/deploy/facts/predecessor.h"
#include "engine/rows/checkpoint.h"

struct key_change {
    struct application *app;
    /* Its key function determines which messages were applied. If it is NULL,
     * every message counts as unsafe, unless the predecessor has no key
     * function. */
    struct script *previous;
    struct script *script; /* the scripts that are being deployed */
    const struct declaration *declaration; /* in `script` */
    const struct predecessor *former;
    bool accept; /* a changed projection keeps its read models */
};

/** The declaration of `previous` that gave the messages their keys, or NULL. */
const struct declaration *key_change_prior(const struct key_change *change);

/** In the caller's transaction: runs both key functions on the latest and on
 * the unfinished messages. */
enum status key_change_sample(const struct key_change *change,
                              const struct declaration *prior, bool *differs,
                              struct diag *diag) MUST_CHECK;

/** In the caller's transaction: sets *applies if the declaration replaces the
 * former key function without a rebuild. */
enum status key_change_detect(const struct key_change *change, bool *applies,
                              struct diag *diag) MUST_CHECK;

/** In the caller's transaction: REFUSED if the change could skip a message or
 * apply it twice. */
enum status key_change_check(const struct key_change *change,
                             struct diag *diag) MUST_CHECK;

typedef enum status (*key_change_gap_fn)(const struct key_change *change,
                                         const char *source,
                                         const struct checkpoints *checkpoints,
                                         struct diag *diag);

/** Like key_change_check, but locks the checkpoints. It calls `on_gap` for each
 * source whose lagging partitions have nothing to apply, and must advance. */
enum status key_change_each_gap(const struct key_change *change,
                                key_change_gap_fn on_gap,
                                struct diag *diag) MUST_CHECK;

/** In the caller's transaction: REFUSED if a saga that has applied messages
 * would undo states that it never added, because it `rekeys` or has gained its
 * handler for retractions. */
enum status key_change_check_undoing(const struct key_change *change,
                                     bool rekeys, struct diag *diag) MUST_CHECK;

#endif
