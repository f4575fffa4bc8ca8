/*
 * Key change -- guards a new key function of a consumer that is never rebuilt,
 * such as a listener or a saga. Its partitions can be at different positions. A
 * message between those positions would be skipped or applied twice if the new
 * function moved it to another partition.
 */
#ifndef HOST_APP_KEY_CHANGE_H
#define HOST_APP_KEY_CHANGE_H

#include "app/application.h"
#include "consumer/store/owner.h"

struct key_change {
    /* If its running scripts have the owner's key function, that function tells
     * which messages were applied. Otherwise every message counts as unsafe. */
    struct application *app;
    struct script *script; /* the scripts that are being deployed */
    const struct declaration *declaration; /* in `script` */
    const struct owner *owner;
};

/** Whether the declaration replaces the owner's key function without a
 * rebuild. */
bool key_change_applies(const struct key_change *change);

/** In the caller's transaction: REFUSED if the change could skip a message or
 * apply it twice. */
enum status key_change_check(const struct key_change *change,
                             struct diag *diag) MUST_CHECK;

/** Like key_change_check, but locks the checkpoints. It also advances lagging
 * partitions that have no message to apply, where the change needs that. */
enum status key_change_prepare(const struct key_change *change,
                               struct diag *diag) MUST_CHECK;

#endif
