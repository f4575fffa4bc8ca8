/*
 * Stored moves -- reads the facts of app/deploy/facts/moves.h from the
 * database.
 */
#ifndef HOST_APP_DEPLOY_PLAN_STORED_MOVES_H
#define HOST_APP_DEPLOY_PLAN_STORED_MOVES_H

#include "app/deploy/facts/lineage.h"
#include "app/deploy/facts/moves.h"
#include "app/deploy/facts/predecessor.h"
#include "app/deploy/facts/progress.h"

/** A listener, saga or route that is registered or declared. */
struct party {
    struct consumer_name name;   /* as registered */
    const struct declaration *d; /* NULL if the scripts lack it */
    struct consumer_row row;
    struct predecessor former;
};

/** In the caller's transaction: finds the moves to the script. The caller sets
 * `arena` of `moves`, and zeroes the rest. */
enum status stored_moves_find(struct application *app,
                              const struct script *script,
                              const struct state_table *state,
                              const struct manifest *manifest,
                              const struct lineage *lineage,
                              struct moves *moves,
                              struct diag *diag) MUST_CHECK;

/** The declaration of the reader's source, or NULL if it does not read it. */
const struct declaration *stored_moves_source(const struct reader *reader);

/** Reads the present progress of a reader that has such a declaration. The mark
 * is also read if it is new. */
enum status stored_moves_progress(struct application *app,
                                  const struct reader *reader,
                                  struct progress *progress,
                                  struct diag *diag) MUST_CHECK;

/** The `key` of a struct missed_edge. */
int64_t stored_moves_key(const struct declaration *declaration);

#endif
