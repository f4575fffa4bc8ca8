/*
 * Activation -- gives consumers their new declarations, and reconciles what the
 * former release has left: checkpoints, undelivered messages and the manifest.
 */
#ifndef HOST_APP_DEPLOY_APPLY_ACTIVATION_H
#define HOST_APP_DEPLOY_APPLY_ACTIVATION_H

#include "app/deploy/apply/deployment.h"
#include "app/deploy/facts/lineage.h"
#include "app/deploy/facts/predecessor.h"

struct activation {
    const struct declaration *declaration;
    struct predecessor former;
    bool changes; /* it is registered, with another declaration */
};

/** The caller sets the members before `arena`, and zeroes the rest. */
struct activations {
    const struct deployment *deployment;

    struct arena arena;
    struct state_table state;
    struct manifest manifest;
    struct lineage lineage;
    struct activation *list;
    size_t count;
};

/** Begins a transaction, and locks the checkpoints of those declarations that
 * change. The caller ends the transaction and calls
 * activations_free, also after a failure. */
enum status activations_begin(struct activations *all,
                              const struct declaration *list, size_t count,
                              struct diag *diag) MUST_CHECK;

/** Adapts and fences the changed consumers. REFUSED: see
 * app/deploy/facts/key_change.h. */
enum status activations_apply(struct activations *all,
                              struct diag *diag) MUST_CHECK;

void activations_free(struct activations *all);

#endif
