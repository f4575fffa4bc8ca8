/*
 * Side-by-side way -- decides whether a projection's declaration uses the live
 * table, is replayed beside it, or returns to the kept table. It writes
 * nothing.
 */
#ifndef HOST_APP_REBUILD_SIDE_BY_SIDE_WAY_H
#define HOST_APP_REBUILD_SIDE_BY_SIDE_WAY_H

#include "app/rebuild/shadow_step.h"

/** Whether this declaration is being replayed beside the live table. */
bool side_by_side_is_building(const struct shadow *shadow,
                              const struct declaration *declaration);

/** Whether the declaration must not use the live table, because it is the next
 * version of the projection. */
bool side_by_side_defers(const struct shadow *shadow,
                         const struct declaration *declaration);

/** Whether the declaration may apply messages to the live table. */
bool side_by_side_can_update(const struct consumer_row *live,
                             const struct declaration *declaration);

enum side_by_side_way {
    SIDE_BY_SIDE_NONE,
    SIDE_BY_SIDE_REPLAYS,
    SIDE_BY_SIDE_RETURNS, /* to the kept table */
};

/** Whether a deployment of the declaration needs side_by_side_choose. */
bool side_by_side_may_start(const struct shadow *shadow,
                            const struct declaration *declaration);

/** Chooses the way for a deployment, outside a transaction. It only reads.
 * REFUSED, with SIDE_BY_SIDE_NONE, says why the default is impossible. */
enum status side_by_side_choose(struct application *app,
                                const struct shadow *shadow,
                                const struct declaration *declaration,
                                enum side_by_side_way *way,
                                struct diag *diag) MUST_CHECK;

#endif
