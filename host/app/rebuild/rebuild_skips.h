/*
 * Rebuild skips -- applies a projection's record of skipped messages
 * (engine/rows/replay_skips.h) to the replays of a declaration.
 */
#ifndef HOST_APP_REBUILD_REBUILD_SKIPS_H
#define HOST_APP_REBUILD_REBUILD_SKIPS_H

#include "app/application.h"
#include "engine/rows/shadow.h"
#include "engine/rows/skipped.h"

/** Fills `skips` with the messages of declaration->source that a replay leaves
 * out. Needs a transaction. */
enum status rebuild_skips_read(const struct application *app,
                               const struct declaration *declaration,
                               struct skips *skips,
                               struct diag *diag) MUST_CHECK;

/** Makes a new shadow skip those messages, in the transaction that subscribes
 * it. With `forget`, deletes the record instead. */
enum status rebuild_skips_start_shadow(const struct application *app,
                                       const struct shadow *shadow,
                                       const struct script *script,
                                       const struct declaration *declaration,
                                       bool forget,
                                       struct diag *diag) MUST_CHECK;

#endif
