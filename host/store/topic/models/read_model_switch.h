/*
 * Read-model switch -- whether a projection's topic is on, and how far it has
 * been filled with the read models that existed before (read_model_fill.h). A
 * topic stays on until an operator switches it off
 * (store/topic/models/read_model_off.h).
 */
#ifndef HOST_STORE_TOPIC_MODELS_READ_MODEL_SWITCH_H
#define HOST_STORE_TOPIC_MODELS_READ_MODEL_SWITCH_H

#include "base/arena.h"
#include "driver/db/db.h"

struct read_model_switch {
    bool on;
    bool filled;         /* all earlier read models are in the topic */
    struct text through; /* last key filled in; .data is NULL if none */
};

/** Reads a topic's state. Bytes live in `arena`. */
enum status read_model_switch_read(struct db *db, const char *projection,
                                   struct arena *arena,
                                   struct read_model_switch *state,
                                   struct diag *diag) MUST_CHECK;

/** Reads whether a topic is on, and prevents switching it off until the
 * transaction ends. */
enum status read_model_switch_hold(struct db *db, const char *projection,
                                   bool *on, struct diag *diag) MUST_CHECK;

/**
 * Switches a topic on, in its own transaction. Every batch of the projection
 * that commits afterwards appends to the topic. *switched is false if it was
 * already on. After CONFLICT, call read_model_off_empty and try again, because
 * the topic may still hold messages from before it was switched off.
 */
enum status read_model_switch_on(struct db *db, const char *projection,
                                 int64_t now_us, bool *switched,
                                 struct diag *diag) MUST_CHECK;

/** Blocks all batches of the projection until the transaction ends. */
enum status read_model_switch_lock(struct db *db, const char *projection,
                                   struct diag *diag) MUST_CHECK;

/** Queues the fill's progress from `before` to `through`. `last` marks the fill
 * as complete at `now_us`. The commit returns CONFLICT if another process has
 * moved it past `before`. */
enum status read_model_switch_filled(struct db *db, const char *projection,
                                     struct text before, struct text through,
                                     bool last, int64_t now_us,
                                     struct diag *diag) MUST_CHECK;

/** Receives the name of a projection; valid during the call. */
typedef void (*read_model_unfilled_fn)(void *arg, struct text projection);

/** Lists the projections whose topics still lack earlier read models. */
enum status read_model_switch_unfilled(struct db *db, read_model_unfilled_fn fn,
                                       void *arg, struct diag *diag) MUST_CHECK;

/** Moves a counter or sequence past the stored positions if it is below them,
 * as after it was recreated. A counter covers this projection's topic, and a
 * sequence covers all topics. Call it outside a transaction. */
enum status read_model_positions_mend(struct db *db, const char *projection,
                                      struct diag *diag) MUST_CHECK;

#endif
