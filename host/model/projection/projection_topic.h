/*
 * Projection topic -- the messages that a keyed projection's batch appends to
 * its read model topic: each key's last state and every delete, or every state
 * with changes = "every". They are collected during the batch and queued after
 * its rows.
 */
#ifndef HOST_MODEL_PROJECTION_PROJECTION_TOPIC_H
#define HOST_MODEL_PROJECTION_PROJECTION_TOPIC_H

#include "base/arena.h"
#include "base/clock.h"
#include "engine/rows/failure.h"
#include "model/declaration.h"
#include "store/topic/message.h"
#include "store/topic/models/read_model_append.h"

/** An index that means "no entry" or "no unit". */
#define PROJECTION_TOPIC_NONE SIZE_MAX

struct projection_topic_entry; /* model/projection/projection_topic.c */

/** Only `on` is public. It says whether messages are collected. */
struct projection_topic {
    bool on;
    bool every;  /* changes = "every" */
    int cascade; /* maximum depth: limits.cascade */
    struct read_model_writer writer;
    struct projection_topic_entry *entries; /* for the current batch */
    size_t count, capacity;
};

/** `writer` comes from read_model_writer_init. */
void projection_topic_init(struct projection_topic *topic,
                           const struct declaration *declaration, int cascade,
                           const struct read_model_writer *writer);
void projection_topic_free(struct projection_topic *topic);

/** Discards the collected entries. */
void projection_topic_begin(struct projection_topic *topic);

/**
 * Fails permanently (FAILED) if a change caused by `message` would exceed
 * limits.cascade, the maximum depth of a chain of projections.
 */
enum status projection_topic_check(const struct projection_topic *topic,
                                   const struct message *message,
                                   struct failure *failure) MUST_CHECK;

/**
 * Adds a change to a read model and returns its index. `message` and `unit` are
 * its cause; `message` may be NULL. Slices must live until the queue is sent.
 */
size_t projection_topic_add(struct projection_topic *topic, size_t unit,
                            const struct message *message, struct uuid id,
                            struct text key, struct text state, bool deleted);

/** These two functions return the id and the state of an entry. */
struct uuid projection_topic_id(const struct projection_topic *topic,
                                size_t entry);
struct text projection_topic_state(const struct projection_topic *topic,
                                   size_t entry);

/** Queues the collected entries in unit order. */
enum status projection_topic_send(struct projection_topic *topic, struct db *db,
                                  int64_t now_us, struct arena *arena,
                                  struct diag *diag) MUST_CHECK;

#endif
