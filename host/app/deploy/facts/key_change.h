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
    /* If the application's running scripts have the owner's key function, that
     * function determines which messages were applied. Otherwise every message
     * counts as unsafe, unless the owner has no key function. */
    struct application *app;
    struct script *script; /* the scripts that are being deployed */
    const struct declaration *declaration; /* in `script` */
    const struct predecessor *former;
    bool accept; /* a changed projection keeps its read models */
};

/** Whether the function's text is unchanged, and the previous keys cannot be
 * computed. A refusal then stops only the consumer, so that a host can always
 * restart. */
bool key_change_is_indirect(const struct key_change *change);

/** In the caller's transaction: sets *applies if the declaration replaces the
 * owner's key function without a rebuild. */
enum status key_change_detect(const struct key_change *change, bool *applies,
                              struct diag *diag) MUST_CHECK;

/** In the caller's transaction: REFUSED if the change could skip a message or
 * apply it twice. */
enum status key_change_check(const struct key_change *change,
                             struct diag *diag) MUST_CHECK;

/** Like key_change_check, but without the running scripts' key function. */
enum status key_change_check_level(const struct key_change *change,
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
