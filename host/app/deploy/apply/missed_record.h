/*
 * Missed record -- applies app/deploy/plan/missed_rules.h to the stored ranges,
 * in the activation's transaction.
 */
#ifndef HOST_APP_DEPLOY_APPLY_MISSED_RECORD_H
#define HOST_APP_DEPLOY_APPLY_MISSED_RECORD_H

#include "app/deploy/apply/activation.h"

/** Call it before activations_apply, which may move checkpoints. */
enum status missed_record_open(struct activations *all,
                               const struct moves *moves,
                               struct diag *diag) MUST_CHECK;

/** Call it when the checkpoints are final. Ranges follow the moves only if the
 * activations are `whole`. */
enum status missed_record_close(struct activations *all,
                                const struct moves *moves,
                                struct diag *diag) MUST_CHECK;

#endif
