#include "feature/inbox/inbox_source.h"

#include "engine/rows/deadline.h"
#include "sql_statements.h"

#include <string.h>

enum { CURSOR_COLUMNS = 7 };

static enum status on_source(void *arg, struct db_rows *row, struct diag *diag)
{
    struct inbox_source *source = arg;

    (void)diag;
    source->stored = true;
    if (!db_is_null(row, 0))
        source->paused_at = db_get_timestamp(row, 0);
    if (!db_is_null(row, 1))
        source->lag = db_get_int64(row, 1);
    if (!db_is_null(row, 2))
        source->measured_at = db_get_timestamp(row, 2);
    return STATUS_OK;
}

enum status inbox_source_read(const struct inbox_env *env, const char *inbox,
                              struct inbox_source *out, struct diag *diag)
{
    *out = (struct inbox_source){.lag = -1};
    return db_rows_each(env->db, SQL(INBOX_SOURCE_READ, db_string(inbox)),
                        on_source, out, diag);
}

enum status inbox_source_paused(const struct inbox_env *env, const char *inbox,
                                bool *paused, struct diag *diag)
{
    struct inbox_source source;
    enum status status = inbox_source_read(env, inbox, &source, diag);

    if (status == STATUS_OK)
        *paused = source.paused_at != 0;
    return status;
}

static enum status write_row(const struct inbox_env *env,
                             const struct db_column *columns,
                             const struct db_value *row, size_t count,
                             struct diag *diag)
{
    const struct db_table table = {env->names->table[TABLE_INBOX_SOURCES],
                                   columns, count, DB_HOST};
    const bool joins = db_in_transaction(env->db);
    enum status status = joins ? STATUS_OK : db_begin(env->db, diag);

    if (status == STATUS_OK)
        status = db_queue_bulk(env->db, DB_UPSERT, &table, row, 1, -1, diag);
    if (!joins)
        return db_end(env->db, status, diag);
    return status == STATUS_OK ? db_flush(env->db, NULL, diag) : status;
}

enum status inbox_source_pause(const struct inbox_env *env, const char *inbox,
                               int64_t paused_at, struct diag *diag)
{
    static const struct db_column columns[] = {
        {"inbox_name", DB_TEXT, DB_KEY}, {"paused_at", DB_TIMESTAMP, DB_SET}};
    const struct db_value row[] = {
        db_string(inbox), paused_at != 0 ? db_timestamp(paused_at) : db_null()};

    return write_row(env, columns, row, 2, diag);
}

enum status inbox_source_report(const struct inbox_env *env, const char *inbox,
                                int64_t lag, struct diag *diag)
{
    static const struct db_column columns[] = {
        {"inbox_name", DB_TEXT, DB_KEY},
        {"lag_count", DB_INT64, DB_SET},
        {"measured_at", DB_TIMESTAMP, DB_SET}};
    int64_t now_us = 0;
    enum status status = deadline_clock(env->db, env->clock, &now_us, diag);
    const struct db_value row[] = {db_string(inbox),
                                   lag >= 0 ? db_integer(lag) : db_null(),
                                   db_timestamp(now_us)};

    return status == STATUS_OK ? write_row(env, columns, row, 3, diag) : status;
}

/* RabbitMQ has no groups: its streams give each reader every message. */
static bool has_group(const struct inbox_declaration *inbox)
{
    return inbox->secret == NULL && strncmp(inbox->from, "amqp:", 5) != 0;
}

/* Returns the source, broker and group as three lines. Together they identify
 * the position that the broker keeps. `from` contains no line break. */
static const char *address_of(const struct inbox_declaration *inbox,
                              struct arena *arena)
{
    struct text scheme = {inbox->from, strcspn(inbox->from, ":")};
    struct buffer lines = BUFFER_EMPTY;
    const char *address;

    buffer_printf(&lines, "%s\n%s\n%s", inbox->from,
                  inbox->broker != NULL ? inbox->broker
                                        : arena_string(arena, scheme),
                  inbox->group);
    address = arena_string(arena, buffer_text(&lines));
    buffer_free(&lines);
    return address;
}

bool inbox_source_is_shared(const struct inbox_declaration *a,
                            const struct inbox_declaration *b)
{
    struct arena arena = ARENA_EMPTY;
    bool shared = has_group(a) && has_group(b) &&
                  strcmp(address_of(a, &arena), address_of(b, &arena)) == 0;

    arena_free(&arena);
    return shared;
}

/* Two entries of `brokers` may name the same broker, so they are not compared.
 */
enum inbox_overlap inbox_source_overlap(const struct inbox_declaration *inbox,
                                        struct text address)
{
    struct arena arena = ARENA_EMPTY;
    const char *own = address_of(inbox, &arena);
    const size_t source = strlen(inbox->from) + 1;
    const enum inbox_overlap overlap = has_group(inbox) &&
                                               text_equal(address, text_of(own))
                                           ? INBOX_SAME_GROUP
                                       : address.len >= source &&
                                               memcmp(address.data, own,
                                                      source) == 0
                                           ? INBOX_SAME_SOURCE
                                           : INBOX_OTHER_SOURCE;

    arena_free(&arena);
    return overlap;
}

static enum status on_other_reader(void *arg, struct db_rows *row,
                                   struct diag *diag)
{
    char name[1024];

    (void)arg;
    text_clean(db_get_text(row, 0), name, sizeof(name));
    return diag_set(
        diag, STATUS_REFUSED,
        "inbox '%s' has read this source with the same group; "
        "set renamed_from = \"%s\" to continue its work, or use another group",
        name, name);
}

enum status inbox_source_check_group(const struct inbox_env *env,
                                     const struct inbox_declaration *inbox,
                                     struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    const struct db_value params[] = {db_string(inbox->stored_as),
                                      db_string(address_of(inbox, &arena))};
    enum status status = STATUS_OK;

    if (has_group(inbox))
        status = db_rows_each(env->db,
                              DB_BIND_ALL(SQL_INBOX_MARKS_OTHER_READER, params),
                              on_other_reader, NULL, diag);
    arena_free(&arena);
    return status;
}

struct reading {
    const char *from;
    struct arena *arena;
    struct connector_cursor *cursors;
    size_t count;
};

static enum status on_cursor(void *arg, struct db_rows *row, struct diag *diag)
{
    struct reading *r = arg;
    struct text from = db_get_text(row, 1);
    const char *end = memchr(from.data, '\n', from.len);
    struct connector_cursor *cursor;

    (void)diag;
    if (end != NULL)
        from.len = (size_t)(end - from.data);
    r->cursors = arena_grow(r->arena, r->cursors, r->count, sizeof(*cursor));
    cursor = &r->cursors[r->count++];
    cursor->partition = (int32_t)db_get_int64(row, 0);
    cursor->moved = !text_equal(from, text_of(r->from));
    cursor->epoch = db_get_int64(row, 2);
    cursor->next = db_get_int64(row, 3);
    cursor->proof = db_get_int64(row, 4);
    text_clean(db_get_text(row, 5), cursor->entry, sizeof(cursor->entry));
    return STATUS_OK;
}

enum status inbox_source_read_cursors(const struct inbox_env *env,
                                      const struct inbox_declaration *inbox,
                                      struct arena *arena,
                                      struct connector_cursor **cursors,
                                      size_t *count, struct diag *diag)
{
    struct reading reading = {.from = inbox->from, .arena = arena};
    enum status status = db_rows_each(
        env->db, SQL(INBOX_MARKS_READ, db_string(inbox->stored_as)), on_cursor,
        &reading, diag);

    *cursors = reading.cursors;
    *count = reading.count;
    return status;
}

enum status inbox_source_queue_cursors(const struct inbox_env *env,
                                       const struct inbox_batch *batch,
                                       struct diag *diag)
{
    static const struct db_column columns[CURSOR_COLUMNS] = {
        {"inbox_name", DB_TEXT, DB_KEY},   {"partition_no", DB_INT64, DB_KEY},
        {"address", DB_TEXT, DB_SET},      {"epoch", DB_INT64, DB_SET},
        {"next_offset", DB_INT64, DB_SET}, {"proof", DB_INT64, DB_SET},
        {"entry_id", DB_TEXT, DB_SET},
    };
    struct db_table *table;
    struct db_value *values;

    if (batch->cursor_count == 0)
        return STATUS_OK;
    table = arena_alloc(batch->arena, sizeof(*table));
    *table = (struct db_table){env->names->table[TABLE_INBOX_MARKS], columns,
                               CURSOR_COLUMNS, DB_HOST};
    values = arena_alloc(batch->arena, batch->cursor_count * CURSOR_COLUMNS *
                                           sizeof(*values));
    for (size_t i = 0; i < batch->cursor_count; i++) {
        const struct connector_cursor *cursor = &batch->cursors[i];
        struct db_value *row = values + i * CURSOR_COLUMNS;

        row[0] = db_string(batch->inbox->stored_as);
        row[1] = db_integer(cursor->partition);
        row[2] = db_string(address_of(batch->inbox, batch->arena));
        row[3] = db_integer(cursor->epoch);
        row[4] = db_integer(cursor->next);
        row[5] = db_integer(cursor->proof);
        row[6] = db_string(cursor->entry);
    }
    return db_queue_bulk(env->db, DB_UPSERT, table, values, batch->cursor_count,
                         -1, diag);
}

enum status inbox_source_store_cursors(const struct inbox_env *env,
                                       const struct inbox_batch *batch,
                                       struct diag *diag)
{
    enum status status = db_begin(env->db, diag);

    if (status == STATUS_OK)
        status = inbox_source_queue_cursors(env, batch, diag);
    return db_end(env->db, status, diag);
}
