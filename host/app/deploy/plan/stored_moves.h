/*
 * Stored moves -- reads the facts of app/deploy/facts/moves.h from the
 * database.
 */
#ifndef HOST_APP_DEPLOY_PLAN_STORED_MOVES_H
#define HOST_APP_DEPLOY_PLAN_STORED_MOVES_H

#include "app/deploy/facts/moves.h"

/** In the caller's transaction: completes `moves`, of which the caller sets the
 * members before `facts`, and finds the moves to the script. */
enum status stored_moves_find(struct application *app,
                              const struct script *script,
                              const struct state_table *state,
                              struct moves *moves,
                              struct diag *diag) MUST_CHECK;

#endif
