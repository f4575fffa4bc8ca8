#include "app/command/append_batch.h"

#include "app/command/emit.h"
#include "app/command/repeat.h"
#include "app/note_store.h"
#include "app/tries.h"
#include "base/memory.h"
#include "base/sizes.h"

void append_batch_init(struct append_batch *batch, enum input_kind kind,
                       size_t capacity)
{
    *batch = (struct append_batch){.kind = kind, .capacity = capacity};
}

static void make_room(struct append_batch *b)
{
    if (b->count < b->allocated)
        return;
    b->allocated = 2 * b->count + 64;
    b->events = mem_grow(b->events, b->allocated, sizeof(*b->events));
    b->results = mem_grow(b->results, b->allocated, sizeof(*b->results));
    b->places = mem_grow(b->places, b->allocated, sizeof(*b->places));
}

void append_batch_free(struct append_batch *batch)
{
    mem_free(batch->events);
    mem_free(batch->results);
    mem_free(batch->places);
    *batch = (struct append_batch){.count = 0};
}

enum status append_batch_read(struct append_batch *batch, struct input *reader,
                              bool *ended, struct diag *diag)
{
    input_release(reader);
    batch->count = 0;
    *ended = false;
    while (input_in_record(reader) ||
           (batch->count < batch->capacity &&
            input_held(reader) < SIZE(APPEND_BATCH_BYTES))) {
        bool more = false;
        enum status status;

        make_room(batch);
        status = input_next(reader, &batch->events[batch->count], &more, diag);
        if (status != STATUS_OK)
            return status;
        if (!more) {
            *ended = true;
            return STATUS_OK;
        }
        batch->places[batch->count++] = input_place(reader);
    }
    return STATUS_OK;
}

/* An unacknowledged commit may have succeeded. Pins the assigned ids, so that a
 * retry recognizes the events as duplicates. */
static void keep_ids(struct append_batch *batch)
{
    for (size_t i = 0; i < batch->count; i++) {
        batch->events[i].id = batch->results[i].id;
        batch->events[i].has_id = true;
    }
}

/* State of one batch across its tries. */
struct writing {
    struct append_batch *batch;
    struct application *app;
    struct append_options options;
    size_t *bad;
};

static enum status write_events(const struct writing *w, struct diag *diag)
{
    struct append_batch *batch = w->batch;
    struct application *app = w->app;

    if (batch->kind == INPUT_EMIT)
        return emit_write(app, &w->options, batch->events, batch->count,
                          batch->results, w->bad, diag);
    return append_events(app->store, app->db, &w->options, batch->events,
                         batch->count, batch->results, w->bad, diag);
}

static bool only_repeats(const struct append_batch *batch)
{
    for (size_t i = 0; i < batch->count; i++)
        if (!batch->results[i].repeated)
            return false;
    return batch->count > 0;
}

static enum status write_once(void *arg, struct diag *diag)
{
    const struct writing *w = arg;
    struct db *db = w->app->db;
    bool confirms = false;
    enum status status;

    *w->bad = w->batch->count;
    status = typed_names_check(w->app, w->batch->events, w->batch->count,
                               w->bad, diag);
    if (status == STATUS_OK)
        status = db_begin(db, diag);
    if (status != STATUS_OK)
        return status;
    status = write_events(w, diag);
    if (status == STATUS_OK && only_repeats(w->batch))
        status = repeat_ask(w->app, &confirms, diag);
    if (status != STATUS_OK) {
        db_rollback(db);
        return status;
    }
    status = db_commit(db, NULL, diag);
    if (status == STATUS_LOST) {
        w->batch->unknown = true;
        keep_ids(w->batch);
        if (!emit_can_repeat(w->app, w->batch->events, w->batch->count))
            status = diag->status = STATUS_UNAVAILABLE;
    } else if (status == STATUS_OK) {
        w->batch->unknown = false;
        note_store_save(w->app); /* those of synchronous listeners */
    }
    return status == STATUS_OK && confirms ? repeat_confirm(w->app, diag)
                                           : status;
}

enum status append_batch_write(struct append_batch *batch,
                               struct application *app, size_t *bad,
                               struct diag *diag)
{
    struct writing writing = {
        .batch = batch,
        .app = app,
        .options = {.ids = &app->ids,
                    .now_us = clock_now(&app->clock),
                    .payload_limit = app->settings->limit_payload,
                    .notify = app->settings->notify},
        .bad = bad,
    };

    batch->unknown = false;
    *bad = batch->count;
    if (app->script != NULL) {
        enum status status = batch->kind == INPUT_EMIT
                                 ? emit_prepare(app, batch->events,
                                                batch->count, bad, diag)
                                 : script_check_events(app->script,
                                                       batch->events,
                                                       batch->count, bad, diag);

        if (status != STATUS_OK)
            return status;
    }
    return tries_run(app->db, write_once, &writing, diag);
}
