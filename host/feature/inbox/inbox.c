#include "feature/inbox/inbox.h"

#include "base/map.h"
#include "base/refusal.h"
#include "base/sizes.h"
#include "base/telemetry/span.h"
#include "engine/rows/deadline.h"
#include "feature/inbox/inbox_decode.h"
#include "feature/inbox/inbox_letter.h"
#include "feature/inbox/inbox_source.h"
#include "feature/inbox/inbox_state.h"
#include "sql_statements.h"

/* Time limit for decoding one batch, because consumers on the same worker wait
 * meanwhile. */
#define DECODE_US (CLOCK_SECOND / 4)

enum { COLUMN_COUNT = 6, LOOKUP_COLUMNS = 2 };

static const struct db_column COLUMNS[COLUMN_COUNT] = {
    {"id", DB_UUID, DB_KEY},         {"resend", DB_INT64, DB_SET},
    {"inbox_name", DB_TEXT, DB_SET}, {"message_source", DB_TEXT, DB_SET},
    {"message_id", DB_TEXT, DB_SET}, {"received_at", DB_TIMESTAMP, DB_SET},
};

/* One distinct message id of the batch. */
struct receipt {
    bool has_row;
    int64_t resend; /* the highest resend counter so far; -1: none */
    const struct inbox_item *newest; /* NULL: the row does not change */
};

struct storing {
    const struct inbox_env *env;
    struct inbox_batch *batch;
    int64_t now_us;
    struct db_table table;
    struct receipt *receipts;
    size_t nreceipts;
    size_t *receipt_of; /* receipt index of each item */
    struct span *spans; /* one per item; NULL if tracing is off */
    size_t decoded;     /* number of decoded items; the batch may store fewer */
    bool trial;         /* roll back instead of committing */
};

const char *inbox_outcome_word(enum inbox_outcome outcome)
{
    static const char *const words[INBOX_OUTCOMES] = {
        "stored", "duplicate", "expired", "ignored", "refused"};

    return words[outcome];
}

static void *per_item(const struct storing *s, size_t size)
{
    return arena_alloc(s->batch->arena, s->batch->taken * size);
}

static enum status on_receipt(void *arg, size_t index, struct db_rows *row,
                              struct diag *diag)
{
    struct receipt *receipts = arg;

    (void)diag;
    receipts[index].has_row = true;
    receipts[index].resend = db_get_int64(row, 0);
    return STATUS_OK;
}

static enum status read_receipts(struct storing *s, struct diag *diag)
{
    struct text *keys = per_item(s, sizeof(*keys));
    struct db_table table = s->table;
    struct map seen = MAP_EMPTY;

    s->receipts = per_item(s, sizeof(*s->receipts));
    s->receipt_of = per_item(s, sizeof(*s->receipt_of));
    for (size_t i = 0; i < s->batch->taken; i++) {
        char id[UUID_TEXT_LEN + 1];
        bool added;

        if (s->batch->items[i].outcome != INBOX_STORED)
            continue;
        uuid_format(&s->batch->items[i].id, id);
        keys[s->nreceipts] = arena_copy(s->batch->arena, text_of(id));
        s->receipt_of[i] = (size_t)map_put(&seen, keys[s->nreceipts],
                                           (int64_t)s->nreceipts, &added);
        if (added)
            s->receipts[s->nreceipts++] = (struct receipt){.resend = -1};
    }
    map_free(&seen);
    if (s->nreceipts == 0)
        return STATUS_OK;
    table.ncolumns = LOOKUP_COLUMNS;
    return db_lookup(s->env->db, &table, keys, s->nreceipts, on_receipt,
                     s->receipts, diag);
}

static void judge(struct storing *s)
{
    for (size_t i = 0; i < s->batch->taken; i++) {
        struct inbox_item *item = &s->batch->items[i];
        struct receipt *receipt;

        if (item->outcome != INBOX_STORED)
            continue;
        receipt = &s->receipts[s->receipt_of[i]];
        if (item->attributes.resend <= receipt->resend) {
            item->outcome = INBOX_DUPLICATE;
            continue;
        }
        receipt->resend = item->attributes.resend;
        receipt->newest = item;
        if (item->expires_at <= s->now_us)
            item->outcome = INBOX_EXPIRED;
        (void)hlc_observe(s->env->hlc, item->attributes.hlc, s->now_us);
    }
}

static enum status write_receipts(struct storing *s, enum db_bulk what,
                                  struct diag *diag)
{
    struct db_value *values = per_item(s, COLUMN_COUNT * sizeof(*values));
    size_t count = 0;

    for (size_t i = 0; i < s->nreceipts; i++) {
        const struct inbox_item *item = s->receipts[i].newest;
        struct db_value *row = values + count * COLUMN_COUNT;

        if (item == NULL || s->receipts[i].has_row != (what == DB_UPSERT))
            continue;
        row[0] = db_uuid(item->id);
        row[1] = db_integer(item->attributes.resend);
        row[2] = db_string(s->batch->inbox->stored_as);
        row[3] = db_text_value(item->attributes.source);
        row[4] = db_text_value(item->attributes.id);
        row[5] = db_timestamp(s->now_us);
        count++;
    }
    if (count == 0)
        return STATUS_OK;
    return db_queue_bulk(s->env->db, what, &s->table, values, count, -1, diag);
}

static enum status write_events(struct storing *s, struct diag *diag)
{
    const struct inbox_env *env = s->env;
    struct inbox_item *items = s->batch->items;
    struct append_event *events = per_item(s, sizeof(*events));
    struct append_result *results = per_item(s, sizeof(*results));
    struct append_options options = env->append;
    size_t count = 0, bad;
    enum status status;

    options.now_us = clock_now(env->clock);
    options.any_content = true; /* an event can outlive its row in INBOX */
    for (size_t i = 0; i < s->batch->taken; i++)
        if (items[i].outcome == INBOX_STORED)
            events[count++] = items[i].event;
    if (count == 0)
        return STATUS_OK;
    if (s->batch->inbox->aggregate != NULL)
        status = append_events(env->store, env->db, &options, events, count,
                               results, &bad, diag);
    else
        status = capture_append(env->capture, env->db, &options, events, count,
                                results, &bad, diag);
    for (size_t i = 0, n = 0; status == STATUS_OK && i < s->batch->taken; i++)
        if (items[i].outcome == INBOX_STORED && results[n++].repeated)
            items[i].outcome = INBOX_DUPLICATE;
    return status;
}

static enum status store(struct storing *s, struct diag *diag)
{
    enum status status = read_receipts(s, diag);

    if (status != STATUS_OK)
        return status;
    judge(s);
    status = inbox_letter_write(s->env, s->batch, s->now_us, diag);
    if (status == STATUS_OK)
        status = write_receipts(s, DB_INSERT, diag);
    if (status == STATUS_OK)
        status = write_receipts(s, DB_UPSERT, diag);
    if (status == STATUS_OK)
        status = write_events(s, diag);
    if (status == STATUS_OK && s->batch->taken == s->batch->count)
        status = inbox_source_queue_cursors(s->env, s->batch, diag);
    if (status == STATUS_OK)
        status = inbox_state_count(s->env, s->batch, s->now_us, diag);
    if (status != STATUS_OK)
        return status;
    return s->trial ? db_flush(s->env->db, NULL, diag)
                    : db_commit(s->env->db, NULL, diag);
}

/* Stores the batch in one transaction. After a failure, the items are
 * unchanged. */
static enum status attempt(struct storing *s, struct diag *diag)
{
    struct inbox_item *items = s->batch->items;
    enum status status = db_begin(s->env->db, diag);

    s->nreceipts = 0;
    if (status == STATUS_OK)
        status = store(s, diag);
    if (status == STATUS_OK && !s->trial)
        return STATUS_OK;
    db_rollback(s->env->db);
    for (size_t i = 0; i < s->batch->taken; i++)
        if (items[i].outcome == INBOX_DUPLICATE ||
            items[i].outcome == INBOX_EXPIRED)
            items[i].outcome = INBOX_STORED;
    return status;
}

static bool may_depend_on_content(enum status status, const struct diag *diag)
{
    if (status == STATUS_PERMANENT)
        return diag->blame != BLAME_HOST;
    return status == STATUS_UNIQUE || status == STATUS_INVALID ||
           status == STATUS_LIMIT || refusal_is(status, diag, REFUSAL_CLOSED);
}

/* Whether the database accepts an empty event in place of the batch's first
 * message. The trial is rolled back. With `borrow`, the event has that
 * message's type and key, which a constraint may require. */
static bool accepts_other(const struct storing *s, bool borrow)
{
    const struct append_event *refused = &s->batch->items[0].event;
    struct inbox_item item = {
        .id = uuid_v7(s->env->append.ids, clock_now(s->env->clock)),
        .attributes.id = TEXT_LITERAL("trial"),
        .event = *refused,
        .expires_at = INT64_MAX,
    };
    struct inbox_batch batch = *s->batch;
    struct storing trial = *s;
    struct diag ignored;

    item.event.id = item.id;
    item.event.payload = item.event.metadata = TEXT_LITERAL("{}");
    item.event.has_occurred_at = false;
    if (!borrow) {
        item.event.type = item.attributes.id;
        *(s->batch->inbox->aggregate != NULL
              ? &item.event.aggregate_id
              : &item.event.key) = item.attributes.id;
    }
    batch.items = &item;
    batch.taken = 1;
    batch.retried = NULL;
    trial.batch = &batch;
    trial.trial = true;
    return attempt(&trial, &ignored) == STATUS_OK;
}

/* Converts the reason to ASCII, because the database may have refused the
 * message for its encoding. */
static const char *ascii_reason(struct arena *arena, const char *reason)
{
    char *copy = arena_alloc(arena, INBOX_REASON_SIZE);

    text_clean(text_of(reason), copy, INBOX_REASON_SIZE);
    for (char *c = copy; *c != '\0'; c++)
        if ((unsigned char)*c >= 0x80)
            *c = '?';
    return copy;
}

/* Halves a refused batch until a part is stored or one message remains. That
 * message is at fault only if the database accepts a different message
 * meanwhile. */
static enum status store_or_isolate(struct storing *s, struct diag *diag)
{
    struct inbox_batch *batch = s->batch;
    struct inbox_item *item = batch->items;
    enum status status = attempt(s, diag);

    while (may_depend_on_content(status, diag) && batch->taken > 1) {
        batch->taken /= 2;
        status = attempt(s, diag);
    }
    if (!may_depend_on_content(status, diag) || item->outcome == INBOX_IGNORED)
        return status;
    if (item->outcome == INBOX_STORED) {
        if (!accepts_other(s, false) && !accepts_other(s, true))
            return status;
        /* Try the message again, because an outage may just have ended, or
         * another host may have stored the message. */
        status = attempt(s, diag);
        if (!may_depend_on_content(status, diag))
            return status;
        if (status != STATUS_REFUSED)
            diag_wrap(diag, "the database refused the event");
        item->outcome = INBOX_REFUSED;
        item->reason = diag->message;
        item->by_database = true;
    }
    item->reason = ascii_reason(batch->arena, item->reason);
    item->trace = NULL; /* a file name may have caused the refusal too */
    return attempt(s, diag);
}

static void begin_spans(struct storing *s)
{
    if (s->env->telemetry.tracer == NULL)
        return;
    s->spans = per_item(s, sizeof(*s->spans));
    for (size_t i = 0; i < s->batch->taken; i++) {
        struct inbox_item *item = &s->batch->items[i];
        struct text parent = item->attributes.traceparent;
        char stated[TRACEPARENT_SIZE];

        if (parent.data == NULL)
            parent = traceparent_get(item->event.metadata, stated);
        if (span_begin(&s->spans[i], s->env->telemetry.tracer, SPAN_CONSUMER,
                       parent))
            item->event.metadata = traceparent_set(
                item->event.metadata, text_of(s->spans[i].traceparent),
                s->env->append.payload_limit, s->batch->arena);
    }
}

static void end_spans(struct storing *s, const char *failure)
{
    const struct inbox_declaration *inbox = s->batch->inbox;

    for (size_t i = 0; s->spans != NULL && i < s->decoded; i++) {
        const char *error = i < s->batch->taken ? failure : "not attempted";
        const struct inbox_item *item = &s->batch->items[i];
        const struct span_message message = {"receive", inbox->from,
                                             inbox->name, item->attributes.id,
                                             item->attributes.type};

        if (s->spans[i].tracer == NULL)
            continue;
        span_message(&s->spans[i], &message);
        if (error == NULL)
            span_text(&s->spans[i], "moontide.outcome",
                      text_of(inbox_outcome_word(item->outcome)));
        span_end(&s->spans[i], "receive", inbox->name,
                 error != NULL ? error : item->reason);
    }
}

enum status inbox_accept(const struct inbox_env *env, struct inbox_batch *batch,
                         struct diag *diag)
{
    struct storing s = {
        .env = env,
        .batch = batch,
        .table = {env->names->table[TABLE_INBOX], COLUMNS, COLUMN_COUNT,
                  DB_HOST},
    };
    int64_t until = clock_monotonic() + DECODE_US;
    enum status status;

    batch->items = arena_alloc(batch->arena,
                               batch->count * sizeof(*batch->items));
    batch->taken = 0;
    do {
        inbox_decode(env, batch->inbox, &batch->messages[batch->taken],
                     batch->arena, &batch->items[batch->taken]);
    } while (++batch->taken < batch->count && clock_monotonic() < until &&
             batch->arena->used < SIZE(INBOX_DECODE_BYTES));
    s.decoded = batch->taken;
    begin_spans(&s);
    status = deadline_clock(env->db, env->clock, &s.now_us, diag);
    if (status == STATUS_OK)
        status = store_or_isolate(&s, diag);
    end_spans(&s, status != STATUS_OK ? diag->message : NULL);
    /* Another host stored the same message; the next attempt finds it. */
    if (status == STATUS_UNIQUE)
        status = diag->status = STATUS_CONFLICT;
    return status;
}

enum status inbox_expire(const struct inbox_env *env, int64_t keep_us,
                         int64_t limit, bool *more, struct diag *diag)
{
    int64_t now_us = 0, deleted = 0;
    enum status status = deadline_clock(env->db, env->clock, &now_us, diag);

    if (status == STATUS_OK)
        status = db_execute(env->db,
                            SQL(INBOX_EXPIRE, db_timestamp(now_us - keep_us),
                                db_integer(limit)),
                            &deleted, diag);
    *more = deleted >= limit;
    return status;
}
