/*
 * Redis streams. An entry has one field per header, and the body in `data`.
 */
#include "connector/module.h"
#include "connector/module/redis_link.h"

#include <limits.h>

/* Every reader uses one name, and so inherits the pending entries. */
#define CONSUMER    "moontide"
#define FIRST_COUNT 16

struct redis {
    struct redis_link link;
    struct arena arena;
    struct text *ack; /* the XACK command for the last batch */
    size_t ack_words;
    size_t read_count; /* entries that fit a batch, judged by the last one */
};

static enum status redis_check(const struct endpoint *endpoint,
                               struct diag *diag)
{
    static const char *const known[] = {"max_length", NULL};
    const char *path = endpoint->path;
    long length;

    if (path != NULL && path[strspn(path, "0123456789")] != '\0')
        return diag_set(diag, STATUS_CONFIG,
                        "the path of brokers.%s.url must be a database number",
                        endpoint->broker);
    if (transport_check_options(endpoint, known, diag) != STATUS_OK)
        return STATUS_CONFIG;
    return transport_count_option(endpoint, "max_length", INT_MAX, &length,
                                  diag);
}

static enum status redis_connect(void *session, const struct endpoint *e,
                                 int64_t deadline, struct diag *diag)
{
    struct redis *redis = session;
    struct redis_link *link = &redis->link;
    enum status status = redis_link_open(link, e, deadline, diag);

    redis->read_count = FIRST_COUNT;
    if (status == STATUS_OK && e->username != NULL)
        status = redis_link_call(link, deadline, diag, "AUTH", e->username,
                                 e->password, NULL);
    else if (status == STATUS_OK && e->password != NULL)
        status = redis_link_call(link, deadline, diag, "AUTH", e->password,
                                 NULL);
    /* The server's text is dropped, because it can quote the arguments. */
    if (status == STATUS_REFUSED)
        return diag_set(diag, status, "authentication failed");
    if (status == STATUS_OK && e->path != NULL)
        status = redis_link_call(link, deadline, diag, "SELECT", e->path, NULL);
    if (status != STATUS_OK || e->group == NULL)
        return status;
    status = redis_link_call(link, deadline, diag, "XGROUP", "CREATE",
                             e->destination, e->group, "0", "MKSTREAM", NULL);
    if (status == STATUS_REFUSED &&
        strncmp(link->reply->str, "BUSYGROUP", 9) == 0)
        return STATUS_OK;
    return status;
}

static void redis_close(void *session)
{
    struct redis *redis = session;

    redis_link_close(&redis->link);
    arena_free(&redis->arena);
}

static void queue_add(struct redis *redis, const struct wire_message *wire)
{
    const char *max_length = transport_option(redis->link.endpoint,
                                              "max_length");
    struct text *words = arena_alloc(
        &redis->arena, (2 * wire->header_count + 8) * sizeof(*words));
    size_t n = 0;

    words[n++] = TEXT_LITERAL("XADD");
    words[n++] = text_of(redis->link.endpoint->destination);
    if (max_length != NULL) {
        words[n++] = TEXT_LITERAL("MAXLEN");
        words[n++] = TEXT_LITERAL("~");
        words[n++] = text_of(max_length);
    }
    words[n++] = TEXT_LITERAL("*");
    for (size_t i = 0; i < wire->header_count; i++) {
        words[n++] = wire->headers[i].name;
        words[n++] = wire->headers[i].value;
    }
    words[n++] = TEXT_LITERAL("data");
    words[n++] = wire->body;
    redis_link_queue(&redis->link, words, n);
    arena_reset(&redis->arena);
}

static enum status redis_publish(void *session, struct transport_batch *batch,
                                 struct diag *diag)
{
    struct redis *redis = session;

    for (size_t i = 0; i < batch->count; i++)
        queue_add(redis, &batch->sends[i].wire);
    /* Redis never refuses an entry for its content, so errors are outages. */
    for (size_t i = 0; i < batch->count; i++) {
        enum status status = redis_link_read(&redis->link, batch->deadline,
                                             diag);

        if (status != STATUS_OK)
            return status;
        transport_settle(batch, &batch->sends[i], CONNECTOR_SENT, NULL);
    }
    return STATUS_OK;
}

static const redisReply *element(const redisReply *reply, size_t index)
{
    return reply != NULL && index < reply->elements ? reply->element[index]
                                                    : NULL;
}

static struct text element_text(const redisReply *reply, size_t index)
{
    reply = element(reply, index);
    return reply != NULL ? (struct text){reply->str, reply->len} : TEXT_NONE;
}

static struct text field(const redisReply *fields, const char *name)
{
    for (size_t i = 0; element(fields, i) != NULL; i += 2)
        if (text_equal(element_text(fields, i), text_of(name)))
            return element_text(fields, i + 1);
    return TEXT_NONE;
}

/* A pending entry that was trimmed has no fields. It is delivered empty, so
 * that the loss becomes a visible dead letter. */
static void take_entries(struct redis *redis, const redisReply *reply,
                         struct transport_receipt *receipt)
{
    const redisReply *entries = element(element(reply, 0), 1);

    for (size_t i = 0; element(entries, i) != NULL && i < receipt->max; i++) {
        const redisReply *fields = element(element(entries, i), 1);
        struct text id = element_text(element(entries, i), 0);

        transport_add_message(receipt, field(fields, "key"),
                              field(fields, "data"), id);
        for (size_t f = 0; element(fields, f) != NULL; f += 2)
            if (!text_equal(element_text(fields, f), TEXT_LITERAL("data")))
                transport_add_header(receipt, element_text(fields, f),
                                     element_text(fields, f + 1));
        redis->ack[redis->ack_words++] = arena_copy(&redis->arena, id);
    }
}

/* Another reader can take entries while this one waits. New entries must not
 * overtake those, so they are used only if no older entry is pending. */
static enum status take_new_entries(struct redis *redis,
                                    struct transport_receipt *receipt,
                                    struct diag *diag)
{
    const struct endpoint *e = redis->link.endpoint;
    redisReply *reply = redis->link.reply;
    const redisReply *first = element(element(element(reply, 0), 1), 0);
    enum status status;

    if (first == NULL)
        return STATUS_OK;
    redis->link.reply = NULL;
    status = redis_link_call(&redis->link,
                             receipt->deadline + CONNECTOR_CONNECT_US, diag,
                             "XPENDING", e->destination, e->group, NULL);
    if (status == STATUS_OK &&
        text_equal(element_text(first, 0), element_text(redis->link.reply, 1)))
        take_entries(redis, reply, receipt);
    else
        receipt->catching_up = true;
    freeReplyObject(reply);
    return status;
}

static enum status redis_receive(void *session,
                                 struct transport_receipt *receipt,
                                 struct diag *diag)
{
    struct redis *redis = session;
    const struct endpoint *e = redis->link.endpoint;
    char count[24], wait[24];

    arena_reset(&redis->arena);
    redis->ack = arena_alloc(&redis->arena,
                             (receipt->max + 3) * sizeof(*redis->ack));
    redis->ack[0] = TEXT_LITERAL("XACK");
    redis->ack[1] = text_of(e->destination);
    redis->ack[2] = text_of(e->group);
    redis->ack_words = 3;
    (void)snprintf(count, sizeof(count), "%zu",
                   receipt->max < redis->read_count ? receipt->max
                                                    : redis->read_count);
    (void)snprintf(wait, sizeof(wait), "%ld",
                   transport_left_ms(e, receipt->deadline) + 1L);
    /* Pending entries are checked every time, because a reader that has lost
     * its lease may still have taken some. */
    for (int pass = 0; pass < 2 && receipt->count == 0; pass++) {
        enum status status = redis_link_call(
            &redis->link, receipt->deadline + CONNECTOR_CONNECT_US, diag,
            "XREADGROUP", "GROUP", e->group, CONSUMER, "COUNT", count, "BLOCK",
            wait, "STREAMS", e->destination, pass == 0 ? "0" : ">", NULL);

        if (status == STATUS_OK && pass == 0)
            take_entries(redis, redis->link.reply, receipt);
        else if (status == STATUS_OK)
            status = take_new_entries(redis, receipt, diag);
        if (status != STATUS_OK)
            return status;
    }
    if (receipt->bytes > 0)
        redis->read_count = 1 + TRANSPORT_RECEIPT_BYTES * receipt->count /
                                    receipt->bytes;
    return STATUS_OK;
}

static enum status redis_acknowledge(void *session, int64_t deadline,
                                     struct diag *diag)
{
    struct redis *redis = session;

    redis_link_queue(&redis->link, redis->ack, redis->ack_words);
    return redis_link_read(&redis->link, deadline, diag);
}

static const struct transport TRANSPORT = {
    .binding = CLOUDEVENT_RAW,
    .session_size = sizeof(struct redis),
    .check = redis_check,
    .connect = redis_connect,
    .close = redis_close,
    .publish = redis_publish,
    .receive = redis_receive,
    .acknowledge = redis_acknowledge,
};
MODULE_EXPORT(TRANSPORT);
