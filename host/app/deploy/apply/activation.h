/*
 * Activation -- makes scripts the owner of consumers, and reconciles what the
 * former scripts have left: checkpoints, undelivered messages and the manifest.
 */
#ifndef HOST_APP_DEPLOY_APPLY_ACTIVATION_H
#define HOST_APP_DEPLOY_APPLY_ACTIVATION_H

#include "app/deploy/apply/deployment.h"
#include "app/deploy/facts/moves.h"
#include "app/deploy/facts/type_scan.h"

struct activation {
    const struct declaration *declaration;
    struct predecessor former;
    struct owner next;            /* OWNER_NONE if the owner stays */
    struct owner_awaited awaited; /* if the scripts become acting owner */
    bool must_fit; /* CONFLICT unless a projection can continue with other types
                    */
    bool lacks_step; /* result: it cannot run before some sagas have ended */
    bool uneven;     /* result: it stays with its former scripts */
};

/** The caller sets the members before `arena`, and zeroes the rest. */
struct activations {
    const struct deployment *deployment;
    bool whole; /* all declarations are activated, and the whole manifest is
                   written */
    struct type_scan *scan; /* required with `must_fit` */
    struct arena arena;
    struct state_table state;
    struct manifest manifest;
    struct release release;
    struct activation *list;
    size_t count;
    struct diag why; /* of the last uneven consumer */
};

/** Reads only `state`, `manifest` and `release`. Call activations_free, also
 * after a failure. */
enum status activations_read(struct activations *all,
                             struct diag *diag) MUST_CHECK;

/** Begins a transaction, and locks the checkpoints of those declarations that
 * get another owner. The caller ends the transaction and calls
 * activations_free, also after a failure. */
enum status activations_begin(struct activations *all,
                              const struct declaration *list, size_t count,
                              struct diag *diag) MUST_CHECK;

/** Changes the owners, and fences their hosts. REFUSED: see
 * app/deploy/facts/key_change.h. */
enum status activations_apply(struct activations *all,
                              struct diag *diag) MUST_CHECK;

/** Call it after activations_apply. Sets *taken if another host has meanwhile
 * taken a consumer that these scripts owned, and therefore did not lock. The
 * manifest would then describe the wrong owner, so the caller rolls back and
 * begins again. */
enum status activations_verify(const struct activations *all, bool *taken,
                               struct diag *diag) MUST_CHECK;

/** Call it before anything is written. The result lives in `all`. */
enum status activations_find_moves(struct activations *all, struct moves *moves,
                                   struct diag *diag) MUST_CHECK;

/** The same after activations_begin, and locks the checkpoints of both
 * sides. */
enum status activations_lock_moves(struct activations *all, struct moves *moves,
                                   struct diag *diag) MUST_CHECK;

void activations_free(struct activations *all);

/** Activates a projection whose types changed harmlessly
 * (app/deploy/facts/type_change.h), in its own transaction. It must precede the
 * projection's start, which would halt it. */
enum status activation_change_types(const struct deployment *deployment,
                                    const struct declaration *declaration,
                                    struct type_scan *scan,
                                    struct diag *diag) MUST_CHECK;

#endif
