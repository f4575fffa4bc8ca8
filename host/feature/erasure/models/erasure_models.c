#include "feature/erasure/models/erasure_models.h"

#include "engine/rows/code_note.h"
#include "sql_statements.h"
#include "store/topic/models/read_model_append.h"
#include "store/topic/models/read_model_switch.h"

void erasure_models_add(struct erasure_fold *fold, struct text key)
{
    struct arena *arena = &fold->work->arena;
    bool added;

    if (map_get(&fold->keys, key) != MAP_ABSENT)
        return;
    key = arena_copy(arena, key);
    (void)map_put(&fold->keys, key, (int64_t)fold->count, &added);
    fold->models = arena_grow(arena, fold->models, fold->count,
                              sizeof(*fold->models));
    fold->models[fold->count++] = (struct erasure_model){.key = key};
}

static enum status take_stored(void *arg, size_t index, struct db_rows *row,
                               struct diag *diag)
{
    struct erasure_fold *fold = arg;

    (void)diag;
    fold->models[index].stored_id = db_get_uuid(row, 0);
    fold->models[index].stored = erasure_work_text(fold->work, row, 1);
    return STATUS_OK;
}

static enum status take_record(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    struct erasure_fold *fold = arg;
    const struct message m = erasure_work_message(fold->work, row);

    (void)diag;
    erasure_work_add(fold->work, &fold->records,
                     &(struct erasure_change){m, m, true});
    return STATUS_OK;
}

static enum status read_stored(struct erasure_fold *fold,
                               const struct read_model_table *table,
                               struct diag *diag)
{
    struct application *app = fold->work->app;
    struct text *keys = arena_alloc(&fold->work->arena,
                                    fold->count * sizeof(*keys));
    const struct db_value params[] = {db_string(fold->declaration->name),
                                      db_texts(keys, fold->count)};
    enum status status;

    for (size_t i = 0; i < fold->count; i++)
        keys[i] = fold->models[i].key;
    status = db_lookup(app->db, &table->lookup, keys, fold->count, take_stored,
                       fold, diag);
    if (status != STATUS_OK)
        return status;
    return db_rows_each(app->db, DB_BIND_ALL(SQL_ERASURE_TOPIC, params),
                        take_record, fold, diag);
}

/* A topic's message has the metadata of the message that caused it. */
static void replace_metadata(struct erasure_fold *fold)
{
    const struct declaration *d = fold->declaration;

    for (size_t s = 0; s < d->nsources; s++) {
        const struct erasure_topic *source = erasure_work_topic(fold->work,
                                                                d->sources[s]);
        struct map changes = MAP_EMPTY;
        bool added;

        for (size_t i = 0; i < source->count; i++)
            if (source->changes[i].before.metadata.data != NULL)
                (void)map_put(&changes, source->changes[i].before.metadata,
                              (int64_t)i, &added);
        for (size_t i = 0; i < fold->records.count; i++) {
            struct message *record = &fold->records.changes[i].after;
            int64_t at = record->metadata.data != NULL
                             ? map_get(&changes, record->metadata)
                             : MAP_ABSENT;

            if (at != MAP_ABSENT && !fold->others[i])
                record->metadata = source->changes[at].after.metadata;
        }
        map_free(&changes);
    }
}

static enum status write_records(struct erasure_fold *fold, struct diag *diag)
{
    struct erasure_work *work = fold->work;
    /* An unfinished erasure may not have reached the topic's readers. */
    const bool all = work->fresh > 0 || !work->repeats;
    struct erasure_topic *topic = erasure_work_models(work,
                                                      fold->declaration->name);

    replace_metadata(fold);
    for (size_t i = 0; i < fold->records.count; i++) {
        struct erasure_change *record = &fold->records.changes[i];
        const int64_t at = map_get(&fold->keys, record->before.key);

        if ((all && !fold->models[at].searched) || erasure_work_differs(record))
            erasure_work_add(work, topic, record);
    }
    return erasure_work_write(
        work, "topics",
        work->app->settings->names.table[TABLE_READ_MODEL_RECORDS], topic, NULL,
        diag);
}

/* Tells the topic's readers about the changed rows, as a batch does. */
static enum status publish(struct erasure_fold *fold,
                           const struct read_model_message *messages,
                           size_t count, struct diag *diag)
{
    struct application *app = fold->work->app;
    const char *name = fold->declaration->name;
    struct read_model_switch topic;
    struct read_model_writer writer;
    enum status status = read_model_switch_read(
        app->db, name, &fold->work->arena, &topic, diag);

    if (status != STATUS_OK || !topic.on)
        return status;
    read_model_writer_init(&writer, name, &app->settings->names,
                           app->settings->partitions, app->settings->notify);
    status = read_model_append(&writer, app->db, clock_now(&app->clock),
                               messages, count, &fold->work->arena, diag);
    return status == STATUS_OK ? db_flush(app->db, NULL, diag) : status;
}

static enum status write_row(struct erasure_fold *fold,
                             struct read_model_table *table,
                             const struct erasure_model *model, struct uuid id,
                             struct diag *diag)
{
    struct db *db = fold->work->app->db;
    const bool deletes = model->state.data == NULL;
    const struct read_model_row row = {
        .key = model->key,
        .message_id = id,
        .read_id = model->stored_id,
        .changed = UINT64_MAX,
        .state = model->state,
        .fields = model->fields,
    };
    enum status status = read_model_table_write(
        table, db, deletes ? READ_MODEL_DELETE : READ_MODEL_UPDATE, &row, 1,
        &fold->work->arena, diag);

    if (status == STATUS_OK && deletes)
        status = read_model_table_forget(table, db, &model->key, 1, diag);
    return status;
}

static enum status write_rows(struct erasure_fold *fold,
                              struct read_model_table *table,
                              struct consumer_row *row, size_t *count,
                              struct diag *diag)
{
    struct application *app = fold->work->app;
    struct read_model_message *messages = arena_alloc(
        &fold->work->arena, fold->count * sizeof(*messages));
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < fold->count; i++) {
        const struct erasure_model *model = &fold->models[i];

        if (model->stored.data == NULL ||
            text_equal(model->stored, model->state))
            continue;
        messages[*count] = (struct read_model_message){
            .id = uuid_v7(&app->ids, clock_now(&app->clock)),
            .key = model->key,
            .state = model->last,
            .cascade_depth = 1,
            .deleted = model->state.data == NULL,
        };
        status = write_row(fold, table, model, messages[(*count)++].id, diag);
    }
    if (status != STATUS_OK || *count == 0)
        return status;
    status = code_note_keep(app->db, row, &fold->declaration->fingerprint,
                            diag);
    return status == STATUS_OK ? publish(fold, messages, *count, diag) : status;
}

enum status erasure_models_rewrite(struct erasure_fold *fold,
                                   struct consumer_row *row, struct diag *diag)
{
    const struct declaration *d = fold->declaration;
    struct application *app = fold->work->app;
    struct read_model_table *table = &fold->table;
    size_t written = 0;
    enum status status = read_stored(fold, table, diag);

    if (status == STATUS_OK)
        status = erasure_fold_run(fold, diag);
    if (status == STATUS_OK)
        status = write_rows(fold, table, row, &written, diag);
    if (status == STATUS_OK)
        status = db_flush(app->db, NULL, diag);
    if (status != STATUS_OK)
        return status;
    erasure_work_erased(fold->work, "read-models", d->table, d->name,
                        (int64_t)written);
    return write_records(fold, diag);
}
