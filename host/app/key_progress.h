/*
 * Key progress -- finds how far the partitions of a consumer with a key
 * function really are. A busy host does not write the checkpoints of partitions
 * that had no key (engine/step/narrow.h).
 */
#ifndef HOST_APP_KEY_PROGRESS_H
#define HOST_APP_KEY_PROGRESS_H

#include "app/application.h"

/** Raises each partition's checkpoint in `positions` to just before its next
 * message, and at most to the highest checkpoint. The running consumer must
 * have the key function of `declaration`, which is in the application's
 * scripts. */
enum status key_progress_raise(struct application *app,
                               const struct declaration *declaration,
                               int64_t *positions,
                               struct diag *diag) MUST_CHECK;

#endif
