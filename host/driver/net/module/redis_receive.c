#include "driver/net/module/redis_session.h"

/* All readers use the same consumer name, so a new reader inherits the pending
 * entries. */
#define CONSUMER    "moontide"
#define FIRST_COUNT 16
#define AUDIT_US    CLOCK_SECOND

void redis_add_entry(const redisReply *entry, struct transport_receipt *receipt)
{
    const redisReply *fields = redis_at(entry, 1);

    transport_add_message(receipt, redis_text(redis_field(fields, "key")),
                          redis_text(redis_field(fields, "data")));
    for (size_t i = 0; redis_at(fields, i) != NULL; i += 2) {
        struct text name = redis_text(redis_at(fields, i));

        if (!text_equal(name, TEXT_LITERAL("data")))
            transport_add_header(receipt, name,
                                 redis_text(redis_at(fields, i + 1)));
    }
    transport_drop_overridden(receipt);
}

static void take_entry(struct redis *redis, const redisReply *entry,
                       struct transport_receipt *receipt)
{
    struct connector_cursor *cursor = &redis->cursor;
    struct text id = redis_text(redis_at(entry, 0));
    bool is_new = redis_compare_ids(id, text_of(cursor->entry)) > 0;
    bool trimmed = redis_at(redis_at(entry, 1), 0) == NULL;

    redis->ack[redis->ack_words++] = arena_copy(&redis->arena, id);
    if (!trimmed) {
        redis_add_entry(entry, receipt);
        transport_add_position(receipt, cursor, TEXT_FORMAT, TEXT_ARGS(id));
    } else if (is_new) { /* an old entry was already stored */
        transport_add_gap(receipt, cursor, 1, true, "entry " TEXT_FORMAT,
                          TEXT_ARGS(id));
    }
    if (!is_new)
        return;
    cursor->next += cursor->next >= 0;
    redis_cursor_entry(redis, id, trimmed ? 0 : transport_proof(receipt, 0));
    transport_cursor(receipt, cursor);
}

static const redisReply *entries_of(const redisReply *reply)
{
    return redis_at(redis_at(reply, 0), 1);
}

/* Takes the entries of the reply. If they are not `adjacent` in the stream,
 * another reader may have taken entries between any two of them. */
static enum status take_entries(struct redis *redis, const redisReply *reply,
                                bool adjacent,
                                struct transport_receipt *receipt,
                                struct diag *diag)
{
    const redisReply *entries = entries_of(reply);
    struct text before = text_of(redis->cursor.entry);
    enum status status = STATUS_OK;
    size_t count = 0;

    while (count < receipt->max && redis_at(entries, count) != NULL)
        count++;
    for (size_t i = 0; status == STATUS_OK && i < (adjacent ? 1 : count); i++) {
        struct text id = redis_text(redis_at(redis_at(entries, i), 0));

        if (redis_compare_ids(id, before) <= 0)
            continue;
        status = redis_check_count(redis, before, id, diag);
        before = id;
    }
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        take_entry(redis, redis_at(entries, i), receipt);
    return status;
}

/* `from` is "0" for pending entries and ">" for new ones. */
static enum status read_group(struct redis *redis, const char *from,
                              const struct transport_receipt *receipt,
                              struct diag *diag)
{
    const struct endpoint *e = redis->link.endpoint;
    size_t fitting = redis->read_count > 0 ? redis->read_count : FIRST_COUNT;
    char count[24], wait[24];

    (void)snprintf(count, sizeof(count), "%zu",
                   receipt->max < fitting ? receipt->max : fitting);
    (void)snprintf(wait, sizeof(wait), "%ld",
                   transport_left_ms(e, receipt->deadline) + 1L);
    return redis_link_call(
        &redis->link, receipt->deadline + CONNECTOR_CONNECT_US, diag,
        "XREADGROUP", "GROUP", e->group, CONSUMER, "COUNT", count, "BLOCK",
        wait, "STREAMS", e->destination, from, NULL);
}

/* Another reader can take entries while this reader waits. To keep the order,
 * new entries are used only if no older entry is pending. */
static enum status take_new_entries(struct redis *redis,
                                    struct transport_receipt *receipt,
                                    struct diag *diag)
{
    const struct endpoint *e = redis->link.endpoint;
    enum status status = read_group(redis, ">", receipt, diag);
    redisReply *reply = redis->link.reply;
    const redisReply *first = redis_at(entries_of(reply), 0);

    if (status != STATUS_OK)
        return status;
    if (first == NULL)
        return redis_audit(redis, receipt, diag);
    redis->link.reply = NULL;
    status = redis_link_call(&redis->link,
                             receipt->deadline + CONNECTOR_CONNECT_US, diag,
                             "XPENDING", e->destination, e->group, NULL);
    if (status == STATUS_OK &&
        text_equal(redis_text(redis_at(first, 0)),
                   redis_text(redis_at(redis->link.reply, 1))))
        status = take_entries(redis, reply, true, receipt, diag);
    else
        receipt->catching_up = true;
    freeReplyObject(reply);
    return status;
}

static enum status read_batch(struct redis *redis,
                              struct transport_receipt *receipt,
                              struct diag *diag)
{
    /* Pending entries are checked every time, because a reader that has lost
     * its lease may still have taken some. */
    enum status status = read_group(redis, "0", receipt, diag);

    if (status != STATUS_OK)
        return status;
    if (redis_at(entries_of(redis->link.reply), 0) != NULL) {
        redisReply *reply = redis->link.reply;

        redis->link.reply = NULL;
        status = take_entries(redis, reply, false, receipt, diag);
        freeReplyObject(reply);
        receipt->catching_up = true;
        return status != STATUS_OK || receipt->count > 0
                   ? status
                   : redis_acknowledge(
                         redis, clock_monotonic() + CONNECTOR_CONNECT_US, diag);
    }
    if (clock_monotonic() - redis->audited_at > AUDIT_US)
        status = redis_audit(redis, receipt, diag);
    if (status != STATUS_OK || receipt->count > 0)
        return status;
    return take_new_entries(redis, receipt, diag);
}

enum status redis_receive(void *session, struct transport_receipt *receipt,
                          struct diag *diag)
{
    struct redis *redis = session;
    const struct endpoint *e = redis->link.endpoint;
    enum status status = STATUS_OK;

    if (!redis->resumed && !transport_has_cursors(receipt))
        return STATUS_OK;
    arena_reset(&redis->arena);
    redis->ack = arena_alloc(&redis->arena,
                             (receipt->max + 3) * sizeof(*redis->ack));
    redis->ack[0] = TEXT_LITERAL("XACK");
    redis->ack[1] = text_of(e->destination);
    redis->ack[2] = text_of(e->group);
    redis->ack_words = 3;
    if (!redis->resumed)
        status = redis_resume(redis, receipt, diag);
    if (status == STATUS_OK)
        status = read_batch(redis, receipt, diag);
    if (receipt->bytes > 0 && receipt->count > receipt->gaps)
        redis->read_count = 1 + TRANSPORT_RECEIPT_BYTES * receipt->count /
                                    receipt->bytes;
    return status;
}

enum status redis_acknowledge(void *session, int64_t deadline,
                              struct diag *diag)
{
    struct redis *redis = session;

    if (redis->ack_words == 3)
        return STATUS_OK;
    redis_link_queue(&redis->link, redis->ack, redis->ack_words);
    return redis_link_read(&redis->link, deadline, diag);
}
