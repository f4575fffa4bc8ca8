/*
 * Read-model append -- writes messages to the topic of a projection, in the
 * transaction that writes the read models themselves.
 */
#ifndef HOST_STORE_TOPIC_MODELS_READ_MODEL_APPEND_H
#define HOST_STORE_TOPIC_MODELS_READ_MODEL_APPEND_H

#include "base/arena.h"
#include "base/uuid.h"
#include "driver/db/db.h"
#include "store/schema/names.h"

/** One message. Its texts are borrowed until the queue has been sent. */
struct read_model_message {
    struct uuid id;  /* the message_id of the read model's row */
    struct text key; /* the read model's key */
    /* JSON after the apply; for a tombstone, the last state. */
    struct text state;
    struct text metadata; /* the applied message's; .data may be NULL */
    int cascade_depth;    /* the applied message's depth plus one */
    bool deleted;         /* a tombstone */
};

/** The writer of one projection's topic. Its fields are private. */
struct read_model_writer {
    const char *topic; /* name of the projection, borrowed */
    struct db_table rows;
    int partitions;
    bool notify;
};

/** Borrows all arguments. `notify` wakes waiting hosts (store/topic/notify.h).
 */
void read_model_writer_init(struct read_model_writer *writer,
                            const char *projection, const struct names *names,
                            int partitions, bool notify);

/**
 * Queues the messages and draws their positions in the order of `messages`.
 * Call it last in a transaction: where a counter assigns positions, this sends
 * the queue and locks the counter's row until the end. Parameters are allocated
 * in `arena`. The topic must be on.
 */
enum status read_model_append(const struct read_model_writer *writer,
                              struct db *db, int64_t now_us,
                              const struct read_model_message *messages,
                              size_t count, struct arena *arena,
                              struct diag *diag) MUST_CHECK;

#endif
