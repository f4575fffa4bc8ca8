#include "feature/inbox/inbox_letter.h"

#include "base/sizes.h"
#include "feature/inbox/inbox_decode.h"
#include "sql_statements.h"

enum { PART_COLUMNS = 5 };

static const struct db_column COLUMNS[PART_COLUMNS] = {
    {"letter_id", DB_UUID, DB_KEY}, {"part_no", DB_INT64, DB_KEY},
    {"kind", DB_TEXT, DB_SET},      {"name", DB_BYTES, DB_SET},
    {"content", DB_BYTES, DB_SET},
};

struct parts {
    struct arena *arena;
    struct uuid digest;
    struct db_value *values;
    size_t count;
};

static struct text or_empty(struct text text)
{
    return text.len > 0 ? text : TEXT_LITERAL("");
}

static void add_part(struct parts *parts, const char *kind, struct text name,
                     struct text content)
{
    struct db_value *row;

    parts->values = arena_grow(parts->arena, parts->values, parts->count,
                               PART_COLUMNS * sizeof(*row));
    row = parts->values + parts->count * PART_COLUMNS;
    row[1] = db_integer((int64_t)parts->count++);
    row[2] = db_string(kind);
    row[3] = db_bytes(or_empty(name));
    row[4] = db_bytes(or_empty(content));
    for (int i = 2; i < PART_COLUMNS; i++)
        parts->digest = uuid_v5(&parts->digest, row[i].as.text);
}

/* RabbitMQ's quorum queues add this header to a redelivery. With it, the same
 * message would get a second dead letter. */
static bool counts_deliveries(struct text name)
{
    return text_equal(name, TEXT_LITERAL("x-delivery-count"));
}

static struct parts split(const struct inbox_batch *batch,
                          const struct wire_message *message)
{
    struct parts parts = {
        .arena = batch->arena,
        .digest = inbox_decode_namespace(batch->inbox->stored_as)};
    struct text rest = or_empty(message->body);

    /* The gap is stored as the first part, because `status` looks for it
     * there. */
    if (message->gap.data != NULL)
        add_part(&parts, "gap", TEXT_NONE, message->gap);
    if (message->tombstone)
        add_part(&parts, "tombstone", TEXT_NONE, TEXT_NONE);
    if (message->position.data != NULL)
        add_part(&parts, "position", TEXT_NONE, message->position);
    if (message->key.data != NULL)
        add_part(&parts, "key", TEXT_NONE, message->key);
    for (size_t i = 0; i < message->header_count; i++)
        if (!counts_deliveries(message->headers[i].name))
            add_part(&parts, "header", message->headers[i].name,
                     message->headers[i].value);
    do {
        size_t len = rest.len < SIZE(LETTER_PART_BYTES)
                         ? rest.len
                         : SIZE(LETTER_PART_BYTES);

        add_part(&parts, "body", TEXT_NONE, (struct text){rest.data, len});
        rest = (struct text){rest.data + len, rest.len - len};
    } while (rest.len > 0);
    for (size_t i = 0; i < parts.count; i++)
        parts.values[i * PART_COLUMNS] = db_uuid(parts.digest);
    return parts;
}

static enum status keep(const struct inbox_env *env,
                        const struct inbox_batch *batch,
                        const struct inbox_item *item, int64_t now_us,
                        struct diag *diag)
{
    const struct parts parts = split(batch, item->message);
    const struct db_value params[] = {
        db_uuid(parts.digest),
        db_uuid(uuid_v7(env->append.ids, clock_now(env->clock))),
        db_string(batch->inbox->stored_as),
        db_string(item->reason),
        db_integer((int64_t)item->message->body.len),
        db_timestamp(now_us),
        db_string(text_of(item->trace).len > 0 ? item->trace : NULL),
    };
    struct db_table *table = arena_alloc(batch->arena, sizeof(*table));
    enum status status = db_write(
        env->db, DB_BIND_ALL(SQL_INBOX_LETTER_WRITE, params), diag);

    if (status != STATUS_OK)
        return status;
    *table = (struct db_table){env->names->table[TABLE_INBOX_PARTS], COLUMNS,
                               PART_COLUMNS, DB_HOST};
    return db_queue_bulk(env->db, DB_UPSERT, table, parts.values, parts.count,
                         -1, diag);
}

enum status inbox_letter_delete(const struct inbox_env *env, struct uuid id,
                                struct diag *diag)
{
    const struct db_value param = db_uuid(id);
    enum status status = db_write(env->db, SQL(INBOX_LETTER_DELETE, param),
                                  diag);

    if (status != STATUS_OK)
        return status;
    return db_write(env->db, SQL(INBOX_PARTS_DELETE, param), diag);
}

enum status inbox_letter_write(const struct inbox_env *env,
                               const struct inbox_batch *batch, int64_t now_us,
                               struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < batch->taken; i++) {
        const struct inbox_item *item = &batch->items[i];

        if (item->outcome == INBOX_REFUSED && batch->inbox->secret == NULL)
            status = keep(env, batch, item, now_us, diag);
        else if (item->outcome != INBOX_REFUSED && batch->retried != NULL)
            status = inbox_letter_delete(env, batch->retried[i], diag);
    }
    return status;
}

struct listing {
    struct arena *arena;
    struct inbox_letters *out;
};

static enum status on_letter(void *arg, struct db_rows *row, struct diag *diag)
{
    const struct listing *listing = arg;
    struct inbox_letters *out = listing->out;

    (void)diag;
    out->items = arena_grow(listing->arena, out->items, out->count,
                            sizeof(*out->items));
    out->items[out->count++] = (struct inbox_letter){
        .id = db_get_uuid(row, 0),
        .arrival = db_get_uuid(row, 1),
        .inbox = arena_string(listing->arena, db_get_text(row, 2)),
        .reason = arena_string(listing->arena, db_get_text(row, 3)),
        .size = db_get_int64(row, 4),
        .received_at = db_get_timestamp(row, 5),
        .trace = arena_string(listing->arena, db_get_text(row, 6)),
    };
    return STATUS_OK;
}

enum status inbox_letter_list(const struct inbox_env *env,
                              const struct inbox_letter_filter *filter,
                              struct arena *arena, struct inbox_letters *out,
                              struct diag *diag)
{
    struct db_value params[] = {
        db_string(filter->inbox),
        db_string(filter->id), [5] = db_uuid(filter->after),
        db_integer((int64_t)filter->limit + 1)};
    struct listing listing = {arena, out};
    enum status status;

    *out = (struct inbox_letters){.count = 0};
    search_bind(&filter->search, params + 2);
    status = db_rows_each(env->db, DB_BIND_N(SQL_INBOX_LETTER_LIST, params, 7),
                          on_letter, &listing, diag);
    out->more = out->count > filter->limit;
    if (out->more)
        out->count--;
    return status;
}

enum status inbox_letter_total(const struct inbox_env *env,
                               const struct inbox_letter_filter *filter,
                               int64_t *total, struct diag *diag)
{
    struct db_value params[5] = {db_string(filter->inbox),
                                 db_string(filter->id)};
    bool found;

    search_bind(&filter->search, params + 2);
    return db_query_int64(env->db,
                          DB_BIND_ALL(SQL_INBOX_LETTER_MATCHES, params), total,
                          &found, diag);
}

struct joining {
    struct arena *arena;
    struct wire_message *out;
    struct wire_header *headers;
    struct buffer body;
};

static enum status on_part(void *arg, struct db_rows *row, struct diag *diag)
{
    struct joining *j = arg;
    struct text kind = db_get_text(row, 0);
    struct text content = or_empty(db_get_text(row, 2));

    (void)diag;
    if (text_equal(kind, TEXT_LITERAL("body"))) {
        buffer_append_text(&j->body, content);
    } else if (text_equal(kind, TEXT_LITERAL("key"))) {
        j->out->key = arena_copy(j->arena, content);
    } else if (text_equal(kind, TEXT_LITERAL("position"))) {
        j->out->position = arena_copy(j->arena, content);
    } else if (text_equal(kind, TEXT_LITERAL("gap"))) {
        j->out->gap = arena_copy(j->arena, content);
    } else if (text_equal(kind, TEXT_LITERAL("tombstone"))) {
        j->out->tombstone = true;
    } else {
        j->headers = arena_grow(j->arena, j->headers, j->out->header_count,
                                sizeof(*j->headers));
        j->headers[j->out->header_count++] = (struct wire_header){
            arena_copy(j->arena, or_empty(db_get_text(row, 1))),
            arena_copy(j->arena, content)};
    }
    return STATUS_OK;
}

enum status inbox_letter_read(const struct inbox_env *env,
                              const struct inbox_letter *letter,
                              struct arena *arena, struct wire_message *out,
                              struct diag *diag)
{
    const struct db_value param = db_uuid(letter->id);
    struct joining joining = {.arena = arena, .out = out};
    enum status status;

    *out = (struct wire_message){.header_count = 0};
    status = db_rows_each(env->db, SQL(INBOX_PARTS_READ, param), on_part,
                          &joining, diag);
    out->headers = joining.headers;
    if (joining.body.data != NULL)
        out->body = arena_copy(arena, buffer_text(&joining.body));
    buffer_free(&joining.body);
    return status;
}
