/*
 * Claim -- makes scripts the owner of consumers, and settles what the former
 * scripts have left: checkpoints, undelivered messages and the manifest.
 */
#ifndef HOST_APP_DEPLOY_APPLY_CLAIM_H
#define HOST_APP_DEPLOY_APPLY_CLAIM_H

#include "app/deploy/apply/deployment.h"
#include "app/deploy/facts/moves.h"
#include "app/deploy/facts/type_scan.h"

struct claim {
    const struct declaration *declaration;
    struct predecessor former;
    struct owner next;            /* OWNER_NONE if the owner stays */
    struct owner_awaited awaited; /* if the scripts become a stand-in */
    bool must_fit; /* CONFLICT unless a projection can continue with other types
                    */
    bool lacks_step; /* result: it cannot run before some sagas have ended */
    bool uneven;     /* result: it stays with its former scripts */
};

/** The caller sets the members before `arena`, and zeroes the rest. */
struct claims {
    const struct deployment *deployment;
    bool whole; /* all declarations are claimed, and the whole manifest is
                   written */
    struct type_scan *scan; /* required for a claim with `must_fit` */
    struct arena arena;
    struct state_table state;
    struct manifest manifest;
    struct release release;
    struct claim *list;
    size_t count;
    struct diag why; /* of the last uneven consumer */
};

/** Reads only `state`, `manifest` and `release`. Call claims_free, also after a
 * failure. */
enum status claims_read(struct claims *all, struct diag *diag) MUST_CHECK;

/** Begins a transaction, and locks the checkpoints of those declarations that
 * get another owner. The caller ends the transaction and calls claims_free,
 * also after a failure. */
enum status claims_begin(struct claims *all, const struct declaration *list,
                         size_t count, struct diag *diag) MUST_CHECK;

/** Changes the owners, and fences their hosts. REFUSED: see
 * app/deploy/facts/key_change.h. */
enum status claims_take(struct claims *all, struct diag *diag) MUST_CHECK;

/** Call it before anything is written. The result lives in the claims. */
enum status claims_find_moves(struct claims *all, struct moves *moves,
                              struct diag *diag) MUST_CHECK;

/** The same after claims_begin, and locks the checkpoints of both sides. */
enum status claims_lock_moves(struct claims *all, struct moves *moves,
                              struct diag *diag) MUST_CHECK;

void claims_free(struct claims *all);

/** Claims a projection whose types changed harmlessly
 * (app/deploy/facts/type_change.h), in its own transaction. It must precede the
 * projection's start, which would halt it. */
enum status claim_types(const struct deployment *deployment,
                        const struct declaration *declaration,
                        struct type_scan *scan, struct diag *diag) MUST_CHECK;

#endif
