/*
 * Projection fold -- computes the read models of some keys in memory, from
 * their first message. It neither reads nor writes the query table.
 */
#ifndef HOST_MODEL_PROJECTION_PROJECTION_FOLD_H
#define HOST_MODEL_PROJECTION_PROJECTION_FOLD_H

#include "engine/core/applier.h"
#include "model/handler.h"

/** The read model of one key, after the messages that were applied so far. */
struct folded {
    struct text key;
    bool present;
    bool invalid; /* the state could not be stored; only with `lenient` */
    struct buffer state; /* JSON; after a deletion, an earlier state */
    /* These two fields describe the latest message that changed the state. */
    struct buffer metadata; /* empty if the message has none */
    int cascade_depth;
    size_t slot; /* private */
};

struct projection_fold {
    struct handler handler;
    struct folded *models; /* in the order of the keys */
    size_t count;
    /* A handler's query has failed, so the transaction must be rolled back. */
    bool aborted;
    /* Set by the caller: keeps a state that is too large or has an invalid
     * field, as a batch does between two of its messages. */
    bool lenient;
    bool met_invalid; /* such a state has failed the last call */
    /* private */
    struct handler_sql *sql;
    struct arena arena;
    struct buffer json;
};

/** The keys are borrowed. The handlers' queries run on `db`. */
void projection_fold_init(struct projection_fold *fold, struct handler handler,
                          struct db *db, const struct text *keys, size_t count);
void projection_fold_free(struct projection_fold *fold);

/**
 * Applies all units or none. The `origin` of a unit is the index of its key.
 * FAILED: *failure gives the reason, and no read model has changed.
 */
enum status projection_fold_apply(struct projection_fold *fold,
                                  const struct declaration *declaration,
                                  const struct unit *units, size_t count,
                                  struct failure *failure,
                                  struct diag *diag) MUST_CHECK;

/** The read model's state; .data is NULL if the read model does not exist. */
static inline struct text folded_state(const struct folded *model)
{
    return model->present ? buffer_text(&model->state) : TEXT_NONE;
}

#endif
