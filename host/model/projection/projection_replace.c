#include "model/projection/projection_replace.h"

#include "base/sizes.h"
#include "model/projection/projection_delete.h"

struct writer {
    const struct projection_options *options;
    const struct projection_replacement *replacement;
    struct read_model_table table;
    struct projection_topic topic;
    struct arena arena;
    struct buffer json;
};

/* Deletes the rows of the keys that survive, or of the other keys. */
static enum status delete_rows(struct writer *w, bool survivors,
                               struct diag *diag)
{
    const struct projection_options *o = w->options;
    const struct projection_replacement *r = w->replacement;
    const struct projection_delete delete = {
        .declaration = o->declaration,
        .table = &w->table,
        .topic = &w->topic,
        .ids = o->ids,
        .clock = o->clock,
        .arena = &w->arena,
        .silent = survivors,
    };
    enum status status = STATUS_OK;

    for (size_t at = 0; status == STATUS_OK && at < r->count;) {
        struct text *keys = arena_alloc(&w->arena, SIZE(REPLACE_CHUNK_ROWS) *
                                                       sizeof(*keys));
        size_t count = 0;

        for (; at < r->count && count < SIZE(REPLACE_CHUNK_ROWS); at++)
            if (r->models[at].present == survivors)
                keys[count++] = r->models[at].key;
        if (count > 0)
            status = projection_delete_keys(&delete, o->db, keys, count, diag);
        if (status == STATUS_OK)
            status = db_flush(o->db, NULL, diag);
        if (status == STATUS_OK)
            arena_reset(&w->arena);
    }
    return status;
}

static struct message cause_of(struct text metadata, int cascade_depth)
{
    return (struct message){
        .type = TEXT_LITERAL(""),
        .payload = TEXT_LITERAL("{}"),
        .metadata = metadata.len > 0 ? metadata : TEXT_NONE,
        .sequence = MESSAGE_NO_SEQUENCE,
        .cascade_depth = cascade_depth,
    };
}

static struct uuid next_id(const struct writer *w)
{
    return uuid_v7(w->options->ids, clock_now(w->options->clock));
}

/* Fills a row from a computed state, and adds a changed state to the topic. */
static enum status fill_row(struct writer *w, const struct folded *model,
                            struct read_model_row *row, struct diag *diag)
{
    const struct declaration *d = w->options->declaration;
    const struct handler *h = &w->options->handler;
    const struct text stored = w->replacement
                                   ->stored[model - w->replacement->models];
    const struct message cause = cause_of(buffer_text(&model->metadata),
                                          model->cascade_depth);
    const struct handler_call call = {
        .declaration = d, .message = &cause, .key = model->key, .attempt = 1};
    struct db_value *fields = arena_alloc(&w->arena,
                                          (d->nfields + 1) * sizeof(*fields));
    struct failure failure;
    enum status status = h->ops->state_decode(h->code, &call, 0,
                                              folded_state(model), &failure);

    *row = (struct read_model_row){.key = model->key,
                                   .message_id = next_id(w),
                                   .changed = UINT64_MAX,
                                   .state = folded_state(model),
                                   .fields = fields};
    buffer_clear(&w->json);
    if (status == STATUS_OK)
        status = h->ops->state_encode(h->code, &call, 0, &w->json, fields,
                                      &w->arena, &failure);
    if (status == STATUS_OK && w->topic.on)
        status = projection_topic_check(&w->topic, &cause, &failure);
    if (status != STATUS_OK)
        return diag_set(diag, status, "'%.*s' cannot be stored: %s",
                        TEXT_ARGS(model->key), failure.reason);
    if (w->topic.on && (stored.data == NULL || !text_equal(stored, row->state)))
        (void)projection_topic_add(&w->topic, 0, &cause, row->message_id,
                                   row->key, row->state, false);
    return STATUS_OK;
}

/* Inserts the next chunk of read models, and advances *at. */
static enum status insert_rows(struct writer *w, size_t *at, struct diag *diag)
{
    const struct projection_options *o = w->options;
    const struct projection_replacement *r = w->replacement;
    struct read_model_row *rows = arena_alloc(
        &w->arena, SIZE(REPLACE_CHUNK_ROWS) * sizeof(*rows));
    size_t count = 0, bytes = 0;
    enum status status = STATUS_OK;

    for (;
         status == STATUS_OK && *at < r->count &&
         count < SIZE(REPLACE_CHUNK_ROWS) && bytes < SIZE(REPLACE_CHUNK_BYTES);
         ++*at) {
        bytes += folded_state(&r->models[*at]).len;
        if (r->models[*at].present)
            status = fill_row(w, &r->models[*at], &rows[count++], diag);
    }
    o->handler.ops->batch_end(o->handler.code);
    if (status == STATUS_OK)
        status = read_model_table_write(&w->table, o->db, READ_MODEL_INSERT,
                                        rows, count, &w->arena, diag);
    if (status == STATUS_OK)
        status = projection_topic_send(&w->topic, o->db, clock_now(o->clock),
                                       &w->arena, diag);
    if (status == STATUS_OK)
        status = db_flush(o->db, NULL, diag);
    arena_reset(&w->arena);
    return status;
}

enum status projection_replace(const struct projection_options *options,
                               const struct projection_replacement *replacement,
                               struct diag *diag)
{
    const struct declaration *d = options->declaration;
    struct writer w = {.options = options, .replacement = replacement};
    struct read_model_writer appender;
    enum status status;

    read_model_writer_init(&appender, d->name, options->names,
                           options->partitions, options->notify);
    projection_topic_init(&w.topic, d, options->cascade, &appender);
    read_model_table_init(&w.table, d, options->names);
    status = delete_rows(&w, false, diag);
    if (status == STATUS_OK)
        status = delete_rows(&w, true, diag);
    for (size_t at = 0; status == STATUS_OK && at < replacement->count;)
        status = insert_rows(&w, &at, diag);
    read_model_table_free(&w.table);
    projection_topic_free(&w.topic);
    arena_free(&w.arena);
    buffer_free(&w.json);
    return status;
}
