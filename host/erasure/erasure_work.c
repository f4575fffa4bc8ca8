#include "erasure/erasure_work.h"

#include "db/shape.h"

void erasure_work_free(struct erasure_work *work)
{
    map_free(&work->links);
    map_free(&work->unstarted);
    buffer_free(&work->copies);
    arena_free(&work->arena);
}

struct erasure_topic *erasure_work_topic(struct erasure_work *work,
                                         const char *name)
{
    struct erasure_topic *topic = work->topics;

    while (topic != NULL && strcmp(topic->name, name) != 0)
        topic = topic->next;
    if (topic != NULL)
        return topic;
    topic = arena_alloc_zero(&work->arena, sizeof(*topic));
    topic->name = arena_string(&work->arena, text_of(name));
    topic->next = work->topics;
    work->topics = topic;
    return topic;
}

void erasure_work_add(struct erasure_work *work, struct erasure_topic *topic,
                      const struct erasure_change *change)
{
    topic->changes = arena_grow(&work->arena, topic->changes, topic->count,
                                sizeof(*change));
    topic->changes[topic->count++] = *change;
}

const struct erasure_change *erasure_work_at(const struct erasure_topic *topic,
                                             int64_t position)
{
    size_t low = 0, high = topic->count;

    while (low < high) {
        size_t middle = low + (high - low) / 2;
        int64_t found = topic->changes[middle].before.position;

        if (found == position)
            return &topic->changes[middle];
        if (found < position)
            low = middle + 1;
        else
            high = middle;
    }
    return NULL;
}

void erasure_work_erased(struct erasure_work *work, const char *place,
                         const char *table, const char *name, int64_t count)
{
    const struct erasure_entry entry = {
        .place = place, .table = table, .name = name, .count = count};

    if (count == 0)
        return;
    work->changed = true;
    erasure_report_add(work->report, &work->report->erased, &entry, TEXT_NONE);
}

void erasure_work_obstacle(struct erasure_work *work, const char *place,
                           const char *name, const char *format, ...)
{
    struct erasure_entry entry = {.place = place, .name = name};
    struct buffer reason = BUFFER_EMPTY;
    va_list args;

    va_start(args, format);
    buffer_vprintf(&reason, format, args);
    va_end(args);
    entry.reason = erased_values_redact(work->values, buffer_text(&reason))
                       .data;
    erasure_report_add(work->report, &work->report->obstacles, &entry,
                       TEXT_NONE);
    buffer_free(&reason);
    work->partial = true;
}

enum status erasure_work_check_stop(const struct erasure_work *work,
                                    struct diag *diag)
{
    if (work->order->stop == NULL || *work->order->stop == 0)
        return STATUS_OK;
    return diag_set(diag, STATUS_STOPPED, "interrupted");
}

enum status erasure_work_has_table(struct erasure_work *work, const char *table,
                                   bool *exists, struct diag *diag)
{
    struct db_shape shape;

    return db_describe_table(work->app->db, table, &work->arena, &shape, exists,
                             diag);
}

struct db_sql erasure_work_sql(struct erasure_work *work,
                               enum sql_statement statement, const char *source)
{
    const struct text raw = catalog_raw(db_dialect(work->app->db), statement);
    const char *at = memmem(raw.data, raw.len, "${", 2);
    const char *rest = memchr(at, '}', (size_t)(text_end(raw) - at));
    struct buffer out = BUFFER_EMPTY;
    struct db_sql sql;

    buffer_append(&out, raw.data, (size_t)(at - raw.data));
    buffer_append_string(&out, source);
    buffer_append(&out, rest + 1, (size_t)(text_end(raw) - rest - 1));
    sql = db_sql_make(arena_copy(&work->arena, buffer_text(&out)), DB_HOST);
    buffer_free(&out);
    return sql;
}

struct text erasure_work_text(struct erasure_work *work, struct db_rows *row,
                              size_t column)
{
    return db_is_null(row, column)
               ? TEXT_NONE
               : arena_copy(&work->arena, db_get_text(row, column));
}

struct message erasure_work_message(struct erasure_work *work,
                                    struct db_rows *row)
{
    return (struct message){
        .position = db_get_int64(row, 0),
        .id = db_get_uuid(row, 1),
        .key = erasure_work_text(work, row, 2),
        .type = erasure_work_text(work, row, 3),
        .revision = (int)db_get_int64(row, 4),
        .payload = erasure_work_text(work, row, 5),
        .metadata = erasure_work_text(work, row, 6),
        .occurred_at = db_get_timestamp(row, 7),
        .sequence = MESSAGE_NO_SEQUENCE,
    };
}

enum status erasure_work_write(struct erasure_work *work, const char *place,
                               const char *table,
                               const struct erasure_topic *topic,
                               const char *(*only)(const struct erasure_work *,
                                                   const struct message *),
                               struct diag *diag)
{
    static const struct db_column columns[] = {
        {"id", DB_UUID, DB_KEY},
        {"payload", DB_TEXT, DB_SET},
        {"metadata", DB_TEXT, DB_SET},
    };
    const struct db_table rows = {table, columns, 3, DB_HOST};
    struct db_value *values = arena_alloc(
        &work->arena, 3 * topic->count * sizeof(*values) + 1);
    size_t count = 0;
    enum status status;

    for (size_t i = 0; i < topic->count; i++) {
        const struct message *after = &topic->changes[i].after;

        if (!erasure_work_differs(&topic->changes[i]) ||
            (only != NULL && strcmp(only(work, after), table) != 0))
            continue;
        values[3 * count] = db_uuid(after->id);
        values[3 * count + 1] = db_text_value(after->payload);
        values[3 * count++ + 2] = db_text_value(after->metadata);
    }
    if (count == 0)
        return STATUS_OK;
    erasure_work_erased(work, place, table, topic->name, (int64_t)count);
    status = db_queue_bulk(work->app->db, DB_UPDATE, &rows, values, count, -1,
                           diag);
    return status == STATUS_OK ? db_flush(work->app->db, NULL, diag) : status;
}

enum status erasure_work_update(struct erasure_work *work, const char *table,
                                const char *key, struct uuid id,
                                const char *column, struct text value,
                                struct diag *diag)
{
    struct update {
        struct db_table table;
        struct db_column columns[2];
        struct db_value values[2];
    } *u = arena_alloc(&work->arena, sizeof(*u));

    *u = (struct update){
        .table = {table, u->columns, 2, DB_HOST},
        .columns = {{key, DB_UUID, DB_KEY}, {column, DB_TEXT, DB_SET}},
        .values = {db_uuid(id), db_text_value(arena_copy(&work->arena, value))},
    };
    return db_queue_bulk(work->app->db, DB_UPDATE, &u->table, u->values, 1, -1,
                         diag);
}
