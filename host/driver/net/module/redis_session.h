/*
 * Redis session -- one connection that adds to a stream, or reads it as a
 * consumer group.
 */
#ifndef HOST_DRIVER_NET_MODULE_REDIS_SESSION_H
#define HOST_DRIVER_NET_MODULE_REDIS_SESSION_H

#include "driver/net/module/redis_link.h"

/* The replicas that must confirm each entry (redis_replicas.c). */
struct redis_replicas {
    long wanted;
    bool fixed;          /* by the option `replicas`, or by a refusal */
    int64_t counted_at;  /* monotonic */
    int64_t short_since; /* monotonic: when too few confirmed first, or 0 */
};

struct redis {
    struct redis_link link;
    struct arena arena;
    struct redis_replicas replicas;
    /* Reader: */
    struct text *ack; /* the XACK command for the last batch */
    size_t ack_words;
    /* number of entries that fit a batch, estimated from the last batch */
    size_t read_count;
    bool resumed;
    /* The cursor's `next` is the number of entries added to the stream up to
     * its `entry`, or -1 if unknown. */
    struct connector_cursor cursor;
    int64_t audited_at;
};

enum status redis_receive(void *session, struct transport_receipt *receipt,
                          struct diag *diag);
enum status redis_acknowledge(void *session, int64_t deadline,
                              struct diag *diag);
enum status redis_measure(void *session, struct transport_backlog *backlog,
                          struct diag *diag);

/** Adds an entry of a reply to the receipt, without a position. */
void redis_add_entry(const redisReply *entry,
                     struct transport_receipt *receipt);

/* redis_replicas.c: an entry counts as sent once the replicas have it. Both
 * calls set the batch's outcomes to an outage if too few replicas are there. */

enum status redis_replicas_option(const struct endpoint *endpoint,
                                  struct redis_replicas *out,
                                  struct diag *diag);
enum status redis_before_adding(struct redis *redis,
                                struct transport_batch *batch,
                                struct diag *diag);
enum status redis_after_adding(struct redis *redis,
                               struct transport_batch *batch,
                               struct diag *diag);

/* redis_audit.c: recognizes a recreated stream and deleted entries. */

/** Orders two entry ids; an absent one is 0-0. */
int redis_compare_ids(struct text a, struct text b);
void redis_cursor_entry(struct redis *redis, struct text id, int64_t proof);
enum status redis_resume(struct redis *redis, struct transport_receipt *receipt,
                         struct diag *diag);
/** Adds a gap if entries after the cursor are gone. The receipt must be empty.
 */
enum status redis_audit(struct redis *redis, struct transport_receipt *receipt,
                        struct diag *diag);
/** Forgets the count of read entries if the stream has an entry between
 * `before` and `id`. A reader that has just lost its lease has read that entry,
 * and it must not be reported as a gap. Both ids end with a NUL. */
enum status redis_check_count(struct redis *redis, struct text before,
                              struct text id, struct diag *diag) MUST_CHECK;

/** These accessors accept NULL, and return NULL or TEXT_NONE for an absent
 * element. */
static inline const redisReply *redis_at(const redisReply *reply, size_t index)
{
    return reply != NULL && index < reply->elements ? reply->element[index]
                                                    : NULL;
}

static inline struct text redis_text(const redisReply *reply)
{
    return reply != NULL ? (struct text){reply->str, reply->len} : TEXT_NONE;
}

/** The last value with this name in a list of names and values. */
static inline const redisReply *redis_field(const redisReply *list,
                                            const char *name)
{
    const redisReply *value = NULL;

    for (size_t i = 0; redis_at(list, i) != NULL; i += 2)
        if (text_equal(redis_text(redis_at(list, i)), text_of(name)))
            value = redis_at(list, i + 1);
    return value;
}

#endif
