/*
 * Read-model off -- lets an operator switch a projection's topic off. Batches
 * that commit afterwards append nothing. The messages are then deleted in small
 * batches. Until the last is gone, the topic keeps its row in
 * READ_MODEL_TOPICS, and switching it on again must delete them first. A later
 * reader never sees messages from before the topic was switched off.
 */
#ifndef HOST_STORE_TOPIC_MODELS_READ_MODEL_OFF_H
#define HOST_STORE_TOPIC_MODELS_READ_MODEL_OFF_H

#include "driver/db/db.h"

/**
 * Switches a topic off, in a transaction of its own. *switched is false when it
 * was off already. REFUSED: a consumer is subscribed to it, whether it runs or
 * not. CONFLICT: try again.
 */
enum status read_model_switch_off(struct db *db, const char *projection,
                                  int64_t now_us, bool *switched,
                                  struct diag *diag) MUST_CHECK;

/** Deletes one batch of messages from a topic that is off, in its own
 * transaction. *left is false once none remain. CONFLICT: try again. */
enum status read_model_off_empty(struct db *db, const char *projection,
                                 int64_t *deleted, bool *left,
                                 struct diag *diag) MUST_CHECK;

/** One row of READ_MODEL_TOPICS. Texts are valid during the call. */
struct read_model_topic_row {
    struct text projection;
    int64_t on_at;
    bool filled;
    int64_t off_at; /* when it was switched off; 0: the topic is on */
};

typedef void (*read_model_topic_fn)(void *arg,
                                    const struct read_model_topic_row *row);

/** Lists the topics that are on or being emptied, ordered by name. */
enum status read_model_off_list(struct db *db, read_model_topic_fn fn,
                                void *arg, struct diag *diag) MUST_CHECK;

#endif
