/*
 * Erasure sides -- the states of a fold. Each read model has one for the
 * original messages and one for the erased messages.
 */
#ifndef HOST_FEATURE_ERASURE_MODELS_ERASURE_SIDES_H
#define HOST_FEATURE_ERASURE_MODELS_ERASURE_SIDES_H

#include "engine/core/recorded.h"
#include "feature/erasure/models/erasure_fold.h"
#include "feature/erasure/models/erasure_history.h"
#include "model/sql/handler_sql.h"

enum side { ERASED, ORIGINAL, SIDES };

/* The state of one read model on one side. */
struct track {
    bool present;
    bool filled;        /* the handler's slot holds the state */
    bool encoded;       /* `json` is the current state */
    struct buffer json; /* the latest state that could be stored */
};

struct folding {
    struct erasure_fold *fold;
    struct application *app;
    struct handler handler;
    struct handler_sql *sql;
    struct text *keys;            /* of the models */
    struct track *tracks;         /* SIDES per model; the index is the slot */
    bool *skipped;                /* by model: a message failed on both sides */
    struct erasure_merge *merges; /* by model */
    bool paired;                  /* every state is encoded */
    bool ahead; /* tries the messages after the checkpoints, without effect */
    struct erasure_history history;
    struct arena scratch;
    struct buffer json;
    struct failure failure;
    struct erased_values held_elsewhere; /* by other events, once read */
    struct diag archives; /* names the files, if fold->archived */

    /* the current source and message */
    const struct declaration *declaration;
    struct checkpoints checkpoints;
    struct recorded undelivered;
    struct skips skips;
};

/** Encodes the slot, with the bytes of `fields` in `arena`. */
bool erasure_sides_encode(struct folding *f, size_t slot,
                          struct db_value *fields, struct arena *arena,
                          struct failure *failure);

struct db_value *erasure_sides_new_fields(const struct folding *f,
                                          struct arena *arena);

bool erasure_sides_can_store(struct folding *f, size_t slot,
                             struct failure *failure);

/** After FAILED, the next call continues from the last encoded state. */
enum status erasure_sides_apply(struct folding *f, size_t slot,
                                const struct message *message,
                                struct failure *failure,
                                struct diag *diag) MUST_CHECK;

#endif
