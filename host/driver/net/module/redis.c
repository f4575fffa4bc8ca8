/*
 * Redis streams. An entry has one field per header, and the body in `data`.
 */
#include "base/module.h"
#include "driver/net/module/redis_session.h"

#include <limits.h>

/* An entry of this size always fits, because proto-max-bulk-len and
 * client-query-buffer-limit are at least 1 MiB. */
#define ALWAYS_FITS ((size_t)1000000)

static enum status redis_check(const struct endpoint *endpoint,
                               struct diag *diag)
{
    static const char *const known[] = {"max_length", "replicas", NULL};
    const char *path = endpoint->path;
    struct redis_replicas replicas;
    long length;

    if (path != NULL && path[strspn(path, "0123456789")] != '\0')
        return diag_set(diag, STATUS_CONFIG,
                        "the path of brokers.%s.url must be a database number",
                        endpoint->broker);
    if (transport_check_options(endpoint, known, diag) != STATUS_OK ||
        redis_replicas_option(endpoint, &replicas, diag) != STATUS_OK)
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

    if (status == STATUS_OK)
        status = redis_replicas_option(e, &redis->replicas, diag);
    if (status == STATUS_OK && e->username != NULL)
        status = redis_link_call(link, deadline, diag, "AUTH", e->username,
                                 e->password, NULL);
    else if (status == STATUS_OK && e->password != NULL)
        status = redis_link_call(link, deadline, diag, "AUTH", e->password,
                                 NULL);
    /* The server's error text is dropped, because it can quote the
     * credentials. */
    if (status == STATUS_REFUSED)
        return diag_set(diag, status, "authentication failed");
    if (status == STATUS_OK && e->path != NULL)
        status = redis_link_call(link, deadline, diag, "SELECT", e->path, NULL);
    if (status != STATUS_OK || e->group == NULL)
        return status;
    status = redis_link_call(link, deadline, diag, "XGROUP", "CREATE",
                             e->destination, e->group, "0", "MKSTREAM", NULL);
    if (status != STATUS_REFUSED)
        return status;
    if (strncmp(link->reply->str, "BUSYGROUP", 9) == 0)
        return STATUS_OK;
    /* A server that is out of memory refuses to create the group even if it
     * exists, so check whether it exists. */
    if (redis_link_call(link, deadline, NULL, "XPENDING", e->destination,
                        e->group, NULL) == STATUS_OK)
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

static bool is_large(const struct transport_send *send)
{
    return send->wire.body.len + wire_header_bytes(&send->wire) > ALWAYS_FITS;
}

/* Sets the outcome of the large entry, or with NULL of all small ones. */
static enum status confirm(struct redis *redis, struct transport_batch *batch,
                           const struct transport_send *large,
                           struct diag *diag)
{
    enum status status = redis_after_adding(redis, batch, diag);

    for (size_t i = 0; status == STATUS_OK && i < batch->count; i++)
        if (large != NULL ? &batch->sends[i] == large
                          : !is_large(&batch->sends[i]))
            transport_set_outcome(batch, &batch->sends[i], CONNECTOR_SENT,
                                  NULL);
    return status;
}

/* Redis closes the connection if an entry exceeds one of its size limits, so a
 * large entry is sent alone, after the small ones. Only one of the limits
 * produces an error reply. */
static enum status publish_large(struct redis *redis,
                                 struct transport_batch *batch,
                                 struct transport_send *send, struct diag *diag)
{
    struct redis_link *link = &redis->link;
    enum status status = redis_link_call(link, batch->deadline, diag, "PING",
                                         NULL);

    if (status != STATUS_OK && status != STATUS_REFUSED)
        return status;
    queue_add(redis, &send->wire);
    status = redis_link_read(link, batch->deadline, diag);
    if (status == STATUS_UNAVAILABLE)
        send->result->doubt = CONNECTOR_DOUBT_REFUSED;
    if (status == STATUS_OK)
        return confirm(redis, batch, send, diag);
    if (status == STATUS_REFUSED &&
        strstr(link->reply->str, "invalid bulk length") != NULL)
        transport_set_outcome(batch, send, CONNECTOR_OVERSIZE,
                              "the message exceeds Redis's proto-max-bulk-len");
    else if (status == STATUS_UNAVAILABLE)
        transport_set_outcome(
            batch, send, CONNECTOR_OUTAGE,
            "Redis closed the connection; the message may exceed "
            "its client-query-buffer-limit");
    return send->has_outcome ? STATUS_LIMIT : status;
}

static enum status redis_publish(void *session, struct transport_batch *batch,
                                 struct diag *diag)
{
    struct redis *redis = session;
    enum status status = redis_before_adding(redis, batch, diag);

    if (status != STATUS_OK || batch->outstanding == 0)
        return status;
    for (size_t i = 0; i < batch->count; i++)
        if (!is_large(&batch->sends[i]))
            queue_add(redis, &batch->sends[i].wire);
    /* Redis never refuses a small entry for its content. */
    for (size_t i = 0; status == STATUS_OK && i < batch->count; i++) {
        if (is_large(&batch->sends[i]))
            continue;
        status = redis_link_read(&redis->link, batch->deadline, diag);
        if (status == STATUS_OK && redis->replicas.wanted == 0)
            transport_set_outcome(batch, &batch->sends[i], CONNECTOR_SENT,
                                  NULL);
    }
    if (status == STATUS_OK)
        status = confirm(redis, batch, NULL, diag);
    for (size_t i = 0; status == STATUS_OK && i < batch->count; i++)
        if (!batch->sends[i].has_outcome)
            status = publish_large(redis, batch, &batch->sends[i], diag);
    return status;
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
    .measure = redis_measure,
};
MODULE_EXPORT(TRANSPORT);
