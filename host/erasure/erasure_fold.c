#include "erasure/erasure_fold.h"

#include "base/digest.h"
#include "base/hash.h"
#include "base/memory.h"
#include "consumer/core/recorded.h"
#include "model/sql/handler_sql.h"
#include "rebuild/key_reader.h"

#include <inttypes.h>

enum side { ERASED, ORIGINAL, SIDES };

/* The state of one read model on one side. */
struct track {
    bool present;
    bool filled;        /* the handler's slot holds the state */
    bool encoded;       /* `json` is the current state */
    struct buffer json; /* the latest state that could be stored */
};

struct folding {
    struct erasure_fold *fold;
    struct application *app;
    struct handler handler;
    struct handler_sql *sql;
    struct text *keys;    /* of the models */
    struct track *tracks; /* SIDES per model; the index is the slot */
    bool *skipped;        /* by model: a message failed on both sides */
    bool paired;          /* both sides run, and every state is encoded */
    bool ahead; /* tries the messages after the checkpoints, without effect */
    struct map states; /* digest of key and state -> index of a record */
    int64_t *same;     /* by record: the next record with that digest */
    struct arena scratch;
    struct buffer json;
    struct failure failure;

    /* the current source and message */
    const struct declaration *declaration;
    struct checkpoints checkpoints;
    struct recorded undelivered;
    struct skips skips;
};

/* --- one state ------------------------------------------------------------ */

static struct handler_call call_of(const struct folding *f, size_t slot,
                                   const struct message *message)
{
    const struct text key = f->fold->models[slot / SIDES].key;

    return (struct handler_call){
        .declaration = f->declaration,
        .message = message,
        .key = key,
        .partition = hash_partition(key, f->app->settings->partitions),
        .attempt = 1,
        .replaying = true,
        .sql = f->sql,
    };
}

/* Encodes the slot, with the bytes of `fields` in `arena`. */
static bool encode(struct folding *f, size_t slot, struct db_value *fields,
                   struct arena *arena, struct failure *failure)
{
    const struct message none = {.sequence = MESSAGE_NO_SEQUENCE};
    const struct handler_call call = call_of(f, slot, &none);
    struct track *track = &f->tracks[slot];

    buffer_clear(&f->json);
    if (!track->filled)
        track->filled = f->handler.ops->state_decode(
                            f->handler.code, &call, slot,
                            buffer_text(&track->json), failure) == STATUS_OK;
    track->encoded = track->filled &&
                     f->handler.ops->state_encode(f->handler.code, &call, slot,
                                                  &f->json, fields, arena,
                                                  failure) == STATUS_OK;
    if (track->encoded) {
        buffer_clear(&track->json);
        buffer_append_text(&track->json, buffer_text(&f->json));
    }
    return track->encoded;
}

static struct db_value *new_fields(const struct folding *f, struct arena *arena)
{
    return arena_alloc(arena,
                       f->declaration->nfields * sizeof(struct db_value) + 1);
}

static bool can_store(struct folding *f, size_t slot, struct failure *failure)
{
    arena_reset(&f->scratch);
    return !f->tracks[slot].present ||
           encode(f, slot, new_fields(f, &f->scratch), &f->scratch, failure);
}

/* After FAILED, the next call continues from the last encoded state. */
static enum status apply(struct folding *f, size_t slot,
                         const struct message *message, struct failure *failure,
                         struct diag *diag)
{
    const struct handler_ops *ops = f->handler.ops;
    const struct handler_call call = call_of(f, slot, message);
    struct track *track = &f->tracks[slot];
    enum handler_outcome outcome = HANDLER_UNTOUCHED;
    enum status status = STATUS_OK;

    handler_sql_call_begin(f->sql);
    if (!track->filled)
        status = track->present
                     ? ops->state_decode(f->handler.code, &call, slot,
                                         buffer_text(&track->json), failure)
                     : ops->state_initial(f->handler.code, &call, slot,
                                          failure);
    if (status == STATUS_OK)
        status = ops->apply_state(f->handler.code, &call, slot, &outcome,
                                  failure, diag);
    if (status == STATUS_OK && outcome != HANDLER_UNTOUCHED)
        track->present = outcome == HANDLER_CHANGED;
    track->filled = status == STATUS_OK && track->present;
    if (status == STATUS_OK && f->paired)
        (void)can_store(f, slot, failure); /* a later message may correct it */
    return status;
}

/* --- the topic's states --------------------------------------------------- */

static struct text digest_of(struct text key, struct text state,
                             char out[DIGEST_LEN + 1])
{
    struct digest digest;

    digest_begin(&digest);
    digest_text(&digest, key);
    digest_text(&digest, state);
    digest_end(&digest, out);
    return (struct text){out, DIGEST_LEN};
}

static void index_records(struct folding *f)
{
    const struct erasure_topic *records = &f->fold->records;
    struct arena *arena = &f->fold->work->arena;

    f->same = arena_alloc(arena, records->count * sizeof(*f->same) + 1);
    for (size_t i = 0; i < records->count; i++) {
        const struct message *m = &records->changes[i].before;
        struct text name = digest_of(m->key, m->payload,
                                     arena_alloc(arena, DIGEST_LEN + 1));
        bool added;
        int64_t earlier = map_put(&f->states, name, (int64_t)i, &added);

        f->same[i] = added ? MAP_ABSENT : earlier;
        map_set(&f->states, name, (int64_t)i);
    }
}

static struct text last_state(const struct folding *f, size_t model)
{
    const struct buffer *json = &f->tracks[SIDES * model + ERASED].json;

    return json->len > 0 ? arena_copy(&f->fold->work->arena, buffer_text(json))
                         : TEXT_LITERAL("{}");
}

/* Gives the erased state to the records that hold the state of either side. */
static void pair_records(struct folding *f, size_t model)
{
    struct erasure_change *records = f->fold->records.changes;

    for (size_t side = ERASED; f->states.count > 0 && side < SIDES; side++) {
        char name[DIGEST_LEN + 1];
        int64_t at = map_get(
            &f->states,
            digest_of(f->fold->models[model].key,
                      buffer_text(&f->tracks[SIDES * model + side].json),
                      name));

        for (; at != MAP_ABSENT && records[at].guessed; at = f->same[at]) {
            records[at].after.payload = last_state(f, model);
            records[at].guessed = false;
        }
    }
}

/* --- messages ------------------------------------------------------------- */

static struct message original_of(const struct folding *f,
                                  const struct message *message)
{
    const struct erasure_change *change = erasure_work_at(
        erasure_work_topic(f->fold->work, f->declaration->source),
        message->position);
    struct message original = *message;

    if (change != NULL) {
        original.payload = change->before.payload;
        original.metadata = change->before.metadata;
    }
    return original;
}

static enum status apply_sides(struct folding *f, size_t model,
                               const struct message *message, struct diag *diag)
{
    struct message original = original_of(f, message), previous;
    struct failure ignored;
    enum status before = STATUS_OK;
    enum status status = apply(f, SIDES * model + ERASED, message, &f->failure,
                               diag);

    if (message->previous != NULL) {
        previous = original_of(f, message->previous);
        original.previous = &previous;
    }
    if (f->paired && (status == STATUS_OK || status == STATUS_FAILED))
        before = apply(f, SIDES * model + ORIGINAL, &original, &ignored, diag);
    if (before != STATUS_OK && before != STATUS_FAILED)
        return before;
    if (status == STATUS_FAILED && before == STATUS_OK)
        return diag_set(diag, status,
                        "its handler fails on the replacements, at position "
                        "%" PRId64 " of %s: %s",
                        message->position, f->declaration->source,
                        f->failure.reason);
    f->skipped[model] |= status == STATUS_FAILED;
    if (f->paired && !f->ahead)
        pair_records(f, model);
    return status == STATUS_FAILED ? STATUS_OK : status;
}

static bool is_due(const struct folding *f, const struct unit *unit)
{
    const struct message *message = unit->message;

    return (message->position > f->checkpoints.position[unit->partition]) ==
               f->ahead &&
           recorded_of(&f->undelivered, message, unit->key, unit->partition) ==
               NULL &&
           !recorded_in(&f->undelivered, message, unit->partition) &&
           !skips_hold(&f->skips, message->position, unit->key) &&
           !skips_hold(&f->skips, message->position, TEXT_NONE);
}

static enum status fold_page(struct folding *f, struct key_reader *reader,
                             bool holds, struct diag *diag)
{
    struct event_page *page = &reader->page;
    enum status status = STATUS_OK;

    f->undelivered.count = 0;
    if (holds && page->count > 0)
        status = undelivered_recorded(
            f->app->db, f->app->catalog, f->fold->consumer_id,
            f->declaration->source, page->messages[0].position - 1,
            page->through, &page->arena, &f->undelivered.rows,
            &f->undelivered.count, diag);
    for (size_t i = 0; status == STATUS_OK && i < page->count; i++) {
        const size_t before = reader->nunits;
        struct failure ignored;

        /* A message whose key function fails was never applied. */
        if (key_reader_keys(reader, &page->messages[i], &ignored, diag) !=
            STATUS_OK)
            reader->nunits = before;
    }
    for (size_t i = 0; status == STATUS_OK && i < reader->nunits; i++)
        if (is_due(f, &reader->units[i]))
            status = apply_sides(f, reader->units[i].origin,
                                 reader->units[i].message, diag);
    return status == STATUS_OK ? erasure_work_check_stop(f->fold->work, diag)
                               : status;
}

/* Limits the reader to the positions that matter to the models. */
static void set_range(const struct folding *f, struct key_reader *reader)
{
    const struct erasure_topic *topic = erasure_work_topic(
        f->fold->work, f->declaration->source);
    int64_t lowest = INT64_MAX;

    for (size_t i = 0; i < reader->nkeys; i++) {
        int64_t at = f->checkpoints.position[hash_partition(
            reader->keys[i], f->checkpoints.partitions)];

        lowest = at < lowest ? at : lowest;
        reader->upto = at > reader->upto ? at : reader->upto;
    }
    if (f->ahead) {
        reader->from = lowest > 0 ? lowest : 0;
        reader->upto = topic->count > 0
                           ? topic->changes[topic->count - 1].before.position
                           : 0;
    }
}

static enum status fold_source(struct folding *f, bool holds, struct diag *diag)
{
    struct key_reader reader = {.app = f->app,
                                .declaration = f->declaration,
                                .keys = f->keys,
                                .nkeys = f->fold->count};
    bool more = true;
    enum status status = STATUS_OK;

    set_range(f, &reader);
    while (status == STATUS_OK && more) {
        status = key_reader_next(&reader, &more, diag);
        if (status == STATUS_OK && more)
            status = fold_page(f, &reader, holds, diag);
    }
    key_reader_free(&reader);
    return status;
}

static enum status fold_sources(struct folding *f, struct diag *diag)
{
    const struct erasure_fold *fold = f->fold;
    struct application *app = f->app;
    enum status status = STATUS_OK;

    for (size_t s = 0; status == STATUS_OK && s < fold->declaration->nsources;
         s++) {
        const struct declaration *d = declaration_source(fold->declaration, s);
        struct checkpoint_lock lock = {.epoch = 0};

        f->declaration = d;
        status = checkpoint_read(app->db, app->catalog, fold->consumer_id,
                                 d->source, &f->checkpoints, &lock, diag);
        skips_clear(&f->skips);
        if (status == STATUS_OK && lock.skipped)
            status = skips_read(app->db, app->catalog, fold->consumer_id,
                                d->source, 0, INT64_MAX, &f->skips, diag);
        if (status == STATUS_OK)
            status = fold_source(f, lock.undelivered, diag);
    }
    return status;
}

/* --- results -------------------------------------------------------------- */

static bool is_stored(const struct folding *f, size_t slot)
{
    const struct track *track = &f->tracks[slot];

    return text_equal(f->fold->models[slot / SIDES].stored,
                      track->present ? buffer_text(&track->json) : TEXT_NONE);
}

static enum status cannot_store(const struct folding *f, struct diag *diag)
{
    return diag_set(
        diag, STATUS_FAILED,
        "the replacements lead to a state that cannot be stored: %s",
        f->failure.reason);
}

static enum status conclude(struct folding *f, size_t index, struct diag *diag)
{
    struct erasure_model *model = &f->fold->models[index];
    struct arena *arena = &f->fold->work->arena;
    const size_t slot = SIDES * index + ERASED;

    model->fields = new_fields(f, arena);
    if (f->tracks[slot].present &&
        !encode(f, slot, model->fields, arena, &f->failure))
        return cannot_store(f, diag);
    /* The row proves that the projection skipped the failing messages too. */
    if (f->skipped[index] && !is_stored(f, slot) &&
        !is_stored(f, SIDES * index + ORIGINAL))
        return diag_set(diag, STATUS_FAILED,
                        "its handlers fail on a message that was applied "
                        "earlier; see `moontide diff %s`",
                        f->declaration->name);
    model->last = last_state(f, index);
    model->state = f->tracks[slot].present ? model->last : TEXT_NONE;
    return STATUS_OK;
}

/* Compaction may have deleted the messages that created a row, if the messages
 * that supersede them are still ahead. The row then takes its state from those,
 * instead of getting a tombstone. Compaction waits for a reader that retracts.
 */
static void keep_compacted(struct folding *f, size_t index)
{
    const struct declaration *d = f->fold->declaration;
    struct erasure_model *model = &f->fold->models[index];
    const size_t slot = SIDES * index + ERASED;
    struct failure ignored;
    bool compacts = false;

    for (size_t s = 0; s < d->nsources && !d->retracts; s++)
        compacts |= read_model_topic_projection(d->sources[s]) != NULL;
    if (compacts && model->stored.data != NULL && model->state.data == NULL &&
        f->tracks[slot].present &&
        encode(f, slot, model->fields, &f->fold->work->arena, &ignored))
        model->state = model->last = last_state(f, index);
}

static enum status run_once(struct folding *f, struct diag *diag)
{
    const size_t count = f->fold->count;
    struct failure ignored;
    enum status status;

    f->tracks = mem_alloc(SIDES * count * sizeof(*f->tracks));
    f->ahead = false;
    status = fold_sources(f, diag);
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        status = conclude(f, i, diag);
    f->ahead = true;
    if (status == STATUS_OK)
        status = fold_sources(f, diag);
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        if (!can_store(f, SIDES * i + ERASED, &f->failure) &&
            can_store(f, SIDES * i + ORIGINAL, &ignored))
            status = cannot_store(f, diag);
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        keep_compacted(f, i);
    for (size_t i = 0; i < SIDES * count; i++)
        buffer_free(&f->tracks[i].json);
    mem_free(f->tracks);
    f->handler.ops->batch_end(f->handler.code);
    return status;
}

enum status erasure_fold_run(struct erasure_fold *fold, struct diag *diag)
{
    struct application *app = fold->work->app;
    struct arena *arena = &fold->work->arena;
    struct folding f = {
        .fold = fold,
        .app = app,
        .handler = script_handler(app->script),
        .sql = handler_sql_new(app->db),
        .skipped = arena_alloc_zero(arena, fold->count),
        .keys = arena_alloc(arena, fold->count * sizeof(struct text)),
        .paired = fold->records.count > 0,
    };
    enum status status;

    for (size_t i = 0; i < fold->count; i++)
        f.keys[i] = fold->models[i].key;
    checkpoints_init(&f.checkpoints, app->settings->partitions);
    handler_sql_batch_begin(f.sql, false);
    index_records(&f);
    status = run_once(&f, diag);
    if (status == STATUS_FAILED && !f.paired) {
        f.paired = true;
        status = run_once(&f, diag);
    }
    checkpoints_free(&f.checkpoints);
    skips_free(&f.skips);
    map_free(&f.states);
    buffer_free(&f.json);
    arena_free(&f.scratch);
    handler_sql_free(f.sql);
    return status;
}
