/*
 * Erasure fold -- computes read models from the rewritten messages, in memory.
 * It applies exactly the messages that the projection has applied, so
 * undelivered messages keep their place.
 *
 * Where the past matters, it folds the original messages too. That pairs each
 * state in the projection's topic with its erased counterpart, and tells a
 * skipped message from one that fails only on the replacements.
 */
#ifndef HOST_ERASURE_ERASURE_FOLD_H
#define HOST_ERASURE_ERASURE_FOLD_H

#include "erasure/erasure_work.h"
#include "model/projection/read_model_table.h"

/** One read model. Texts live in the work's arena. */
struct erasure_model {
    /* set by the caller */
    struct text key;
    struct text stored; /* the row's state; TEXT_NONE if there is no row */
    struct uuid stored_id;
    /* set by the fold */
    struct text state; /* TEXT_NONE if the read model does not exist */
    struct db_value *fields;
    struct text last; /* the last state that it had, or "{}" */
};

struct erasure_fold {
    struct erasure_work *work;
    const struct declaration *declaration;
    struct read_model_table table;
    const char *consumer_id; /* the caller has locked its checkpoints */
    struct erasure_model *models;
    size_t count;
    struct map keys; /* key -> index in `models` */
    /* The topic's messages of these keys. The fold sets after.payload, and
     * clears `guessed`, in those whose state it meets. */
    struct erasure_topic records;
};

/** FAILED if the handlers do not accept the replacements. The caller must then
 * roll back to a savepoint. */
enum status erasure_fold_run(struct erasure_fold *fold,
                             struct diag *diag) MUST_CHECK;

#endif
