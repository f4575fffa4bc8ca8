/*
 * Detects deleted entries. Entry ids are not consecutive, so only counts reveal
 * a deletion: Redis 7 counts the entries that were ever added, and the cursor
 * counts the entries that were read.
 */
#include "driver/net/module/redis_session.h"

#include <stdlib.h>

/* Generated ids start with the time in milliseconds, and so never repeat. */
#define GENERATED_FROM "1000000000000-0"

/* The stream's state from XINFO. A number is -1 if the server is too old or
 * denies XINFO. */
struct survey {
    int64_t length, added;
    struct text first, last; /* ids; `last` may have been deleted */
    /* state of the consumer group */
    int64_t pending, read, lag;
    struct text delivered;
};

static void split_id(struct text id, unsigned long long parts[2])
{
    char *end = NULL;

    parts[0] = id.len > 0 ? strtoull(id.data, &end, 10) : 0;
    parts[1] = end != NULL && *end == '-' ? strtoull(end + 1, NULL, 10) : 0;
}

int redis_compare_ids(struct text a, struct text b)
{
    unsigned long long x[2], y[2];
    int part;

    split_id(a, x);
    split_id(b, y);
    part = x[0] == y[0];
    return (x[part] > y[part]) - (x[part] < y[part]);
}

void redis_cursor_entry(struct redis *redis, struct text id, int64_t proof)
{
    text_clean(id, redis->cursor.entry, sizeof(redis->cursor.entry));
    redis->cursor.proof = proof;
}

static int64_t integer(const redisReply *list, const char *name)
{
    const redisReply *value = redis_field(list, name);

    return value != NULL && value->type == REDIS_REPLY_INTEGER ? value->integer
                                                               : -1;
}

static enum status ask(struct redis *redis, const char *what, struct diag *diag)
{
    enum status status = redis_link_call(
        &redis->link, clock_monotonic() + CONNECTOR_CONNECT_US, diag, "XINFO",
        what, redis->link.endpoint->destination, NULL);

    return status == STATUS_REFUSED ? STATUS_OK : status;
}

static enum status survey(struct redis *redis, struct survey *s,
                          struct diag *diag)
{
    struct arena *arena = &redis->arena;
    enum status status = ask(redis, "STREAM", diag);
    const redisReply *reply = redis->link.reply, *group = NULL;

    if (status != STATUS_OK)
        return status;
    s->length = integer(reply, "length");
    s->added = integer(reply, "entries-added");
    s->first = arena_copy(
        arena, redis_text(redis_at(redis_field(reply, "first-entry"), 0)));
    s->last = arena_copy(arena,
                         redis_text(redis_field(reply, "last-generated-id")));
    status = ask(redis, "GROUPS", diag);
    reply = redis->link.reply;
    for (size_t i = 0; status == STATUS_OK && redis_at(reply, i) != NULL; i++)
        if (text_equal(redis_text(redis_field(redis_at(reply, i), "name")),
                       text_of(redis->link.endpoint->group)))
            group = redis_at(reply, i);
    s->pending = integer(group, "pending");
    s->read = integer(group, "entries-read");
    s->lag = integer(group, "lag");
    s->delivered = arena_copy(
        arena, redis_text(redis_field(group, "last-delivered-id")));
    return status;
}

/* Whether the stream has no entry up to this id. */
static bool starts_after(const struct survey *s, struct text id)
{
    return s->length == 0 || redis_compare_ids(s->first, id) > 0;
}

/* Whether the stream lacks the cursor's history: the entries that were read are
 * gone, the stream has deleted fewer entries than were read, and the group is
 * new. */
static bool lacks_history(const struct survey *s,
                          const struct connector_cursor *cursor)
{
    return s->added >= 0 && starts_after(s, text_of(cursor->entry)) &&
           s->added - s->length < cursor->next &&
           redis_compare_ids(s->delivered, TEXT_NONE) == 0;
}

static enum status is_recreated(struct redis *redis, const struct survey *s,
                                struct transport_receipt *receipt, bool *out,
                                struct diag *diag)
{
    const struct connector_cursor *cursor = &redis->cursor;
    const redisReply *entry;
    enum status status;

    *out = cursor->moved ||
           (s->length >= 0 &&
            redis_compare_ids(s->last, text_of(cursor->entry)) < 0) ||
           (s->added >= 0 && s->added < cursor->next) ||
           lacks_history(s, cursor);
    if (*out || cursor->proof == 0 || s->length < 0)
        return STATUS_OK;
    status = redis_link_call(
        &redis->link, clock_monotonic() + CONNECTOR_CONNECT_US, diag, "XRANGE",
        redis->link.endpoint->destination, cursor->entry, cursor->entry, NULL);
    if (status != STATUS_OK)
        return status == STATUS_REFUSED ? STATUS_OK : status;
    entry = redis_at(redis->link.reply, 0);
    if (entry == NULL) { /* deleting a stream deletes its groups too */
        *out = !starts_after(s, text_of(cursor->entry)) &&
               redis_compare_ids(s->delivered, TEXT_NONE) == 0;
        return STATUS_OK;
    }
    redis_add_entry(entry, receipt);
    *out = transport_proof(receipt, 0) != cursor->proof;
    receipt->count = receipt->bytes = 0;
    return STATUS_OK;
}

enum status redis_resume(struct redis *redis, struct transport_receipt *receipt,
                         struct diag *diag)
{
    const struct connector_cursor *stored = transport_stored_cursor(receipt, 0);
    struct connector_cursor *cursor = &redis->cursor;
    bool recreated = false;
    struct survey s;
    enum status status;

    redis->resumed = true;
    *cursor = stored != NULL ? *stored : (struct connector_cursor){.next = -1};
    if (stored == NULL)
        return STATUS_OK;
    status = survey(redis, &s, diag);
    if (status == STATUS_OK)
        status = is_recreated(redis, &s, receipt, &recreated, diag);
    if (status != STATUS_OK || !recreated)
        return status;
    *cursor = (struct connector_cursor){
        .epoch = cursor->epoch +
                 (redis_compare_ids(text_of(cursor->entry),
                                    text_of(GENERATED_FROM)) < 0),
        .next = -1,
        .recreated = true,
    };
    transport_cursor(receipt, cursor);
    cursor->recreated = false;
    return STATUS_OK;
}

enum status redis_check_count(struct redis *redis, struct text before,
                              struct text id, struct diag *diag)
{
    struct buffer after = BUFFER_EMPTY;
    const redisReply *next;
    enum status status;

    if (redis->cursor.next < 0)
        return STATUS_OK;
    buffer_printf(&after, "(%s", before.len > 0 ? before.data : "0-0");
    status = redis_link_call(&redis->link,
                             clock_monotonic() + CONNECTOR_CONNECT_US, diag,
                             "XRANGE", redis->link.endpoint->destination,
                             after.data, id.data, "COUNT", "1", NULL);
    buffer_free(&after);
    if (status != STATUS_OK)
        return status == STATUS_REFUSED ? STATUS_OK : status;
    next = redis_at(redis->link.reply, 0);
    if (next != NULL && !text_equal(redis_text(redis_at(next, 0)), id))
        redis->cursor.next = -1;
    return STATUS_OK;
}

enum status redis_audit(struct redis *redis, struct transport_receipt *receipt,
                        struct diag *diag)
{
    struct connector_cursor *cursor = &redis->cursor;
    const struct connector_cursor before = *cursor;
    struct text entry;
    struct survey s;
    enum status status = survey(redis, &s, diag);
    int64_t passed;

    redis->audited_at = clock_monotonic();
    if (status != STATUS_OK || s.added < 0 || s.pending != 0)
        return status;
    /* Another reader has advanced the group. The group's count of read entries
     * is only an estimate. */
    if (redis_compare_ids(s.delivered, text_of(cursor->entry)) > 0) {
        redis_cursor_entry(redis, s.delivered, 0);
        cursor->next = before.next < 0 && starts_after(&s, s.delivered) ? s.read
                                                                        : -1;
    }
    entry = text_of(cursor->entry);
    if (starts_after(&s, entry))
        passed = s.added - s.length;
    else if (redis_compare_ids(entry, s.last) == 0)
        passed = s.added;
    else
        passed = cursor->next;
    if (cursor->next >= 0 && passed > cursor->next)
        transport_add_gap(receipt, cursor, passed - cursor->next, true,
                          "detected at entry %s",
                          entry.len > 0 ? cursor->entry : "0-0");
    cursor->next = passed;
    if (passed != before.next || strcmp(cursor->entry, before.entry) != 0)
        transport_cursor(receipt, cursor);
    return STATUS_OK;
}

enum status redis_measure(void *session, struct transport_backlog *backlog,
                          struct diag *diag)
{
    struct redis *redis = session;
    struct survey s;
    enum status status;

    arena_reset(&redis->arena);
    status = survey(redis, &s, diag);
    if (status != STATUS_OK || s.length < 0 || s.pending < 0)
        return status;
    /* The lag that the server reports is missing or too high after
     * deletions. */
    if (redis_compare_ids(s.delivered, s.last) >= 0)
        s.lag = 0;
    else if (starts_after(&s, s.delivered))
        s.lag = s.length;
    if (s.lag >= 0)
        backlog->lag = s.lag + s.pending;
    return STATUS_OK;
}
