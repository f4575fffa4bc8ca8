/*
 * Missed record -- opens a range (engine/rows/missed_range.h) when a rollback
 * drops an event type, and closes it when a handler returns. It runs in the
 * activation's transaction, and reads no events.
 *
 * Invariant: each edge is a copy of the locked checkpoints, and every worker is
 * fenced at that moment. For example, a worker has passed position 30 but saved
 * only 20. The range ends at 20, and the new handler gets the later events.
 */
#ifndef HOST_APP_DEPLOY_APPLY_MISSED_RECORD_H
#define HOST_APP_DEPLOY_APPLY_MISSED_RECORD_H

#include "app/deploy/apply/activation.h"

/** Call it before activations_apply, which may move checkpoints. */
enum status missed_record_open(struct activations *all,
                               const struct moves *moves,
                               struct diag *diag) MUST_CHECK;

/** Call it when the checkpoints are final. An adoption has no `moves`. */
enum status missed_record_close(struct activations *all,
                                const struct moves *moves,
                                struct diag *diag) MUST_CHECK;

#endif
