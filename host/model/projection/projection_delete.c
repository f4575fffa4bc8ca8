#include "model/projection/projection_delete.h"

#include "sql_statements.h"
#include "store/topic/models/read_model_switch.h"

struct finding {
    const struct projection_delete *delete;
    struct read_model_row *rows;
};

static enum status row_found(void *arg, size_t index, struct db_rows *row,
                             struct diag *diag)
{
    const struct finding *finding = arg;
    const struct projection_delete *d = finding->delete;
    struct read_model_row *found = &finding->rows[index];

    (void)diag;
    found->found = true;
    found->read_id = db_get_uuid(row, 0);
    if (d->topic->on && !d->silent)
        (void)projection_topic_add(
            d->topic, PROJECTION_TOPIC_NONE, NULL,
            uuid_v7(d->ids, clock_now(d->clock)), found->key,
            arena_copy(d->arena, db_get_text(row, 1)), true);
    return STATUS_OK;
}

/* Reads whether the projection's topic is enabled. The caller holds the
 * checkpoint locks, as a batch does. */
static enum status ask_topic(const struct projection_delete *d, struct db *db,
                             struct diag *diag)
{
    struct read_model_switch state;
    enum status status = read_model_switch_read(db, d->declaration->name,
                                                d->arena, &state, diag);

    d->topic->on = status == STATUS_OK && state.on;
    projection_topic_begin(d->topic);
    return status;
}

static enum status take_published(void *arg, struct db_rows *row,
                                  struct diag *diag)
{
    const struct finding *finding = arg;
    const struct projection_delete *d = finding->delete;

    (void)diag;
    (void)projection_topic_add(d->topic, PROJECTION_TOPIC_NONE, NULL,
                               uuid_v7(d->ids, clock_now(d->clock)),
                               arena_copy(d->arena, db_get_text(row, 0)),
                               arena_copy(d->arena, db_get_text(row, 1)), true);
    return STATUS_OK;
}

/* If the query table was dropped, readers of the topic still hold the read
 * models of its rows. Takes the last states of those read models from the
 * topic. */
static enum status add_lost_rows(struct finding *finding, struct db *db,
                                 size_t count, struct diag *diag)
{
    const struct projection_delete *d = finding->delete;
    struct text *keys = arena_alloc(d->arena, count * sizeof(*keys) + 1);
    size_t lost = 0;

    for (size_t i = 0; i < count; i++)
        if (!finding->rows[i].found)
            keys[lost++] = finding->rows[i].key;
    if (lost == 0 || !d->topic->on || d->silent)
        return STATUS_OK;
    return db_rows_each(db,
                        SQL(READ_MODEL_LATEST_OF,
                            db_string(d->declaration->name),
                            db_texts(keys, lost)),
                        take_published, finding, diag);
}

enum status projection_delete_keys(const struct projection_delete *d,
                                   struct db *db, const struct text *keys,
                                   size_t count, struct diag *diag)
{
    struct read_model_row *rows = arena_alloc_zero(d->arena,
                                                   count * sizeof(*rows) + 1);
    struct finding finding = {d, rows};
    size_t found = 0;
    enum status status = ask_topic(d, db, diag);

    for (size_t i = 0; i < count; i++)
        rows[i].key = keys[i];
    if (status == STATUS_OK)
        status = db_lookup(db, &d->table->lookup, keys, count, row_found,
                           &finding, diag);
    if (status == STATUS_OK)
        status = add_lost_rows(&finding, db, count, diag);
    for (size_t i = 0; i < count; i++) {
        if (rows[i].found)
            rows[found++] = rows[i];
    }
    if (status == STATUS_OK)
        status = read_model_table_write(d->table, db, READ_MODEL_DELETE, rows,
                                        found, d->arena, diag);
    if (status == STATUS_OK)
        status = read_model_table_forget(d->table, db, keys, count, diag);
    if (status == STATUS_OK && d->topic->on)
        status = projection_topic_send(d->topic, db, clock_now(d->clock),
                                       d->arena, diag);
    return status;
}

static enum status row_exists(void *arg, size_t index, struct db_rows *row,
                              struct diag *diag)
{
    (void)row;
    (void)diag;
    ((bool *)arg)[index] = true;
    return STATUS_OK;
}

/*
 * If part of the history was lost, stale read models are normally kept. Reduces
 * `keys` to those that must still be deleted: keys with undelivered messages,
 * and keys whose rows were dropped with the table. Both lists of keys have the
 * same order.
 */
static enum status spare_rows(const struct projection_delete *d, struct db *db,
                              const struct applier_stale *stale,
                              struct text after, struct text *keys,
                              size_t *count, struct diag *diag)
{
    struct text *held = arena_alloc(d->arena, stale->limit * sizeof(*held));
    bool *exists = arena_alloc_zero(d->arena, *count * sizeof(*exists));
    size_t nheld = 0, next = 0, kept = 0;
    enum status status = read_model_table_stale(d->table, db, stale, after,
                                                held, &nheld, d->arena, diag);

    if (status == STATUS_OK)
        status = db_lookup(db, &d->table->lookup, keys, *count, row_exists,
                           exists, diag);
    for (size_t i = 0; i < *count; i++) {
        bool is_held = next < nheld && text_equal(held[next], keys[i]);

        next += is_held;
        if (is_held || !exists[i])
            keys[kept++] = keys[i];
    }
    *count = kept;
    return status;
}

enum status projection_delete_stale(const struct projection_delete *d,
                                    struct db *db,
                                    const struct applier_stale *stale,
                                    struct buffer *after, bool *more,
                                    struct diag *diag)
{
    struct text *keys = arena_alloc(d->arena, stale->limit * sizeof(*keys));
    const struct applier_stale all = {.epoch = stale->epoch,
                                      .limit = stale->limit};
    struct text last;
    size_t count;
    enum status status = read_model_table_stale(
        d->table, db, &all, buffer_text(after), keys, &count, d->arena, diag);

    *more = status == STATUS_OK && count > 0;
    if (!*more)
        return status;
    last = keys[count - 1];
    if (stale->held_by != NULL)
        status = spare_rows(d, db, stale, buffer_text(after), keys, &count,
                            diag);
    if (status == STATUS_OK && count > 0)
        status = projection_delete_keys(d, db, keys, count, diag);
    buffer_clear(after);
    buffer_append_text(after, last);
    return status;
}
