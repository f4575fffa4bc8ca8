#include "feature/erasure/models/erasure_fold.h"

#include "app/archived_reads.h"
#include "app/rebuild/key_reader.h"
#include "app/rebuild/rebuild_skips.h"
#include "base/hash.h"
#include "base/memory.h"
#include "feature/erasure/events/erasure_search.h"
#include "feature/erasure/models/erasure_sides.h"

#include <assert.h>
#include <inttypes.h>

static struct text last_state(const struct folding *f, size_t model)
{
    const struct buffer *json = &f->tracks[SIDES * model + ERASED].json;

    return json->len > 0 ? arena_copy(&f->fold->work->arena, buffer_text(json))
                         : TEXT_LITERAL("{}");
}

static struct text state_of(const struct folding *f, size_t slot)
{
    const struct track *track = &f->tracks[slot];

    return track->present && track->json.len > 0 ? buffer_text(&track->json)
                                                 : TEXT_NONE;
}

static void note_states(struct folding *f, size_t model,
                        const struct message *others)
{
    const struct track *tracks = &f->tracks[SIDES * model];
    const struct text original = state_of(f, SIDES * model + ORIGINAL);
    const struct text erased = state_of(f, SIDES * model + ERASED);

    if (original.data != NULL && erased.data != NULL)
        erasure_merge_learn(&f->merges[model], original, erased);
    erasure_history_pair(&f->history, f->keys[model],
                         buffer_text(&tracks[ORIGINAL].json),
                         buffer_text(&tracks[ERASED].json), others);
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

static void note_person(const struct erasure_work *work,
                        struct erasure_merge *merge,
                        const struct message *message)
{
    const struct event_type *type = event_types_find(
        script_event_types(work->app->script), message->type);
    struct buffer scratch = BUFFER_EMPTY;
    struct text id = message->key;
    struct json_value value;
    bool added;

    if (type == NULL || !erasure_work_erases(work, type))
        return;
    if (!type->personal->stream) {
        if (json_check(message->payload, NULL, NULL) != STATUS_OK ||
            !json_find(json_first(message->payload), type->personal->member,
                       &value))
            return;
        id = event_rewrite_id(work->subject, value, &scratch);
    }
    if (id.len > 0 && map_get(&merge->people, id) == MAP_ABSENT)
        (void)map_put(&merge->people, arena_copy(merge->arena, id), 0, &added);
    buffer_free(&scratch);
}

/* Notes what the row has received besides the subject's erased values. Returns
 * whether the message is none of the subject's. */
static bool note_message(struct folding *f, size_t model,
                         const struct message *message)
{
    struct erasure_work *work = f->fold->work;
    struct erasure_merge *merge = &f->merges[model];
    const bool others = erasure_work_at(
                            erasure_work_topic(work, f->declaration->source),
                            message->position) == NULL;

    if (others)
        note_person(work, merge, message);
    merge->sole &= !others || text_equal(message->key, work->subject->value);
    erased_values_add_held(&merge->shared, work->values, message->payload);
    erased_values_add_held(&merge->shared, work->values, message->metadata);
    return others;
}

static enum status apply_sides(struct folding *f, size_t model,
                               const struct message *message, struct diag *diag)
{
    struct message original = original_of(f, message), previous;
    struct failure ignored;
    const bool others = note_message(f, model, message);
    enum status before = STATUS_OK;
    enum status status = erasure_sides_apply(f, SIDES * model + ERASED, message,
                                             &f->failure, diag);

    if (message->previous != NULL) {
        previous = original_of(f, message->previous);
        original.previous = &previous;
    }
    if (status == STATUS_OK || status == STATUS_FAILED)
        before = erasure_sides_apply(f, SIDES * model + ORIGINAL, &original,
                                     &ignored, diag);
    if (before != STATUS_OK && before != STATUS_FAILED)
        return before;
    if (!f->paired && (status == STATUS_FAILED || before == STATUS_FAILED))
        return STATUS_FAILED; /* only a paired run can continue */
    if (status == STATUS_FAILED && before == STATUS_OK)
        return diag_set(diag, status,
                        "its handler fails on the replacements, at position "
                        "%" PRId64 " of %s: %s",
                        message->position, f->declaration->source,
                        f->failure.reason);
    f->skipped[model] |= status == STATUS_FAILED;
    if (f->fold->records.count > 0 && !f->ahead && status == STATUS_OK)
        note_states(f, model, others ? message : NULL);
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
           !skips_hold(&f->skips, message->position, unit->key);
}

static enum status fold_page(struct folding *f, struct key_reader *reader,
                             bool holds, struct diag *diag)
{
    struct event_page *page = &reader->page;
    enum status status = STATUS_OK;

    f->undelivered.count = 0;
    if (holds && page->count > 0)
        status = undelivered_recorded(
            f->app->db, f->fold->consumer_id, f->declaration->source,
            page->messages[0].position - 1, page->through, &page->arena,
            &f->undelivered.rows, &f->undelivered.count, diag);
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
    enum status status = archived_reads_check(f->app, f->declaration,
                                              reader.keys, reader.nkeys,
                                              "rebuild a key", diag);

    /* Only a member that depends on an erased value needs all its events. */
    if (status == STATUS_REFUSED) {
        f->fold->archived = true;
        f->archives = *diag;
        status = STATUS_OK;
    }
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
        status = checkpoint_read(app->db, fold->consumer_id, d->source,
                                 &f->checkpoints, &lock, diag);
        if (status == STATUS_OK)
            status = rebuild_skips_read(app, d, &f->skips, diag);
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

/* Copies the states of both sides to the model's merge. */
static enum status take_states(struct folding *f, size_t index,
                               struct diag *diag)
{
    struct erasure_merge *merge = &f->merges[index];
    const size_t slot = SIDES * index;
    struct failure ignored;

    if (!erasure_sides_can_store(f, slot + ERASED, &f->failure))
        return cannot_store(f, diag);
    if (!erasure_sides_can_store(f, slot + ORIGINAL, &ignored) && !f->paired)
        return STATUS_FAILED;
    merge->erased = arena_copy(merge->arena, state_of(f, slot + ERASED));
    merge->original = arena_copy(merge->arena, state_of(f, slot + ORIGINAL));
    return STATUS_OK;
}

static enum status conclude(struct folding *f, size_t index, struct diag *diag)
{
    const enum status status = take_states(f, index, diag);

    f->fold->models[index].last = last_state(f, index);
    /* The row proves that the projection skipped the failing messages too. */
    if (status == STATUS_OK && f->skipped[index] &&
        !f->fold->models[index].foreign &&
        !is_stored(f, SIDES * index + ERASED) &&
        !is_stored(f, SIDES * index + ORIGINAL))
        return diag_set(diag, STATUS_FAILED,
                        "its handlers fail on a message that was applied "
                        "earlier; see `moontide diff %s`",
                        f->declaration->name);
    return status;
}

/* Compaction may have deleted the messages that created a row, if the messages
 * that supersede them are still ahead. The row is then an earlier state of
 * those. Compaction waits for a reader that retracts. */
static bool is_compacted(const struct folding *f, size_t index)
{
    const struct declaration *d = f->fold->declaration;
    bool compacts = false;

    for (size_t s = 0; s < d->nsources && !d->retracts; s++)
        compacts |= read_model_topic_projection(d->sources[s]) != NULL;
    return compacts && f->merges[index].original.data == NULL &&
           f->tracks[SIDES * index + ERASED].present;
}

/* Computes the columns of a merged state. */
static enum status take_fields(struct folding *f, size_t index,
                               struct diag *diag)
{
    struct erasure_model *model = &f->fold->models[index];
    struct arena *arena = &f->fold->work->arena;
    const size_t slot = SIDES * index + ERASED;

    f->tracks[slot].filled = false;
    buffer_clear(&f->tracks[slot].json);
    buffer_append_text(&f->tracks[slot].json, model->state);
    model->fields = erasure_sides_new_fields(f, arena);
    if (!erasure_sides_encode(f, slot, model->fields, arena, &f->failure))
        return cannot_store(f, diag);
    model->state = last_state(f, index);
    return STATUS_OK;
}

static enum status take_held_elsewhere(void *arg, const struct message *event,
                                       struct diag *diag)
{
    struct folding *f = arg;
    struct erasure_work *work = f->fold->work;

    (void)diag;
    if (erasure_work_owns(work, event->key))
        return STATUS_OK;
    erased_values_add_held(&f->held_elsewhere, work->values, event->payload);
    erased_values_add_held(&f->held_elsewhere, work->values, event->metadata);
    return STATUS_OK;
}

/* Older code may have brought any event of the sources to a shared row, and an
 * archive may hold any value. */
static enum status add_held_elsewhere(struct folding *f, size_t index,
                                      struct diag *diag)
{
    const struct erasure_fold *fold = f->fold;
    const struct declaration *d = fold->declaration;
    enum status status = STATUS_OK;

    if (erasure_work_owns(fold->work, f->keys[index]) ||
        fold->models[index].foreign)
        return STATUS_OK;
    if (f->held_elsewhere.arena == NULL) {
        f->held_elsewhere.arena = &fold->work->arena;
        if (fold->archived)
            erased_values_add_all(&f->held_elsewhere, fold->work->values);
        for (size_t s = 0;
             status == STATUS_OK && !fold->archived && s < d->nsources; s++)
            if (topic_table_source(d->sources[s]) == NULL)
                status = erasure_search_all(fold->work, d->sources[s],
                                            &(struct event_filter){.ntypes = 0},
                                            take_held_elsewhere, f, diag);
    }
    erased_values_add_all(&f->merges[index].shared, &f->held_elsewhere);
    f->merges[index].sole &= f->held_elsewhere.count == 0;
    return status;
}

static enum status merge_row(struct folding *f, size_t index, struct diag *diag)
{
    const struct erased_values *values = f->fold->work->values;
    struct erasure_model *model = &f->fold->models[index];
    struct erasure_merge *merge = &f->merges[index];
    const bool compacted = model->stored.data != NULL && is_compacted(f, index);
    enum status status = compacted ? take_states(f, index, diag) : STATUS_OK;
    struct erasure_merged merged;

    model->shared = merge->shared;
    /* Archived events explain the members that the same code cannot. */
    merge->clean |= f->fold->archived && f->fold->same_code;
    merge->foreign = model->foreign;
    merge->same_code = f->fold->same_code;
    for (size_t i = 0; i < values->count; i++)
        if (!erased_values_has(&merge->shared, &values->items[i]))
            erased_values_add_item(&merge->own, &values->items[i]);
    if (model->foreign) { /* only values that its messages lack are suspect */
        merge->shared = merge->own;
        merge->own = (struct erased_values){.arena = merge->arena};
    }
    if (status != STATUS_OK || model->stored.data == NULL)
        return status;
    if (compacted && merge->original.data != NULL && merge->erased.data != NULL)
        erasure_merge_learn(merge, merge->original, merge->erased);
    merged = erasure_merge_state(merge, model->stored, compacted);
    if (merged.conflict != NULL && f->fold->archived)
        return diag_set(diag, STATUS_REFUSED, "%s", f->archives.message);
    if (merged.conflict != NULL)
        return diag_set(diag, STATUS_FAILED,
                        "the member '%s' of a row depends on an erased value, "
                        "and the current code computes it differently; rebuild "
                        "the projection first",
                        merged.conflict);
    assert(merged.state.data != NULL || merged.state.len == 0);
    model->state = merged.state;
    if (model->state.data != NULL && !text_equal(model->state, model->stored))
        status = take_fields(f, index, diag);
    model->unsure = merged.unsure || (merge->blind && !model->foreign &&
                                      !text_equal(model->state, merge->erased));
    if (model->state.data != NULL)
        model->last = model->state;
    return status;
}

static void free_merges(struct folding *f)
{
    for (size_t i = 0; i < f->fold->count; i++)
        erasure_merge_free(&f->merges[i]);
    mem_free(f->merges);
}

static enum status run_once(struct folding *f, struct diag *diag)
{
    const size_t count = f->fold->count;
    struct erasure_work *work = f->fold->work;
    struct arena *arena = &work->arena;
    const bool owns_id = erasure_work_owns(work, work->subject->value);
    struct failure ignored;
    bool certain;
    enum status status;

    f->tracks = mem_alloc(SIDES * count * sizeof(*f->tracks));
    f->merges = mem_alloc(count * sizeof(*f->merges));
    for (size_t i = 0; i < count; i++)
        f->merges[i] = (struct erasure_merge){.arena = arena,
                                              .subject = work->subject,
                                              .values = work->values,
                                              .owns_id = owns_id,
                                              .own.arena = arena,
                                              .shared.arena = arena,
                                              .sole = true,
                                              .clean = f->fold->clean,
                                              .blind = f->fold->missed};
    f->ahead = false;
    status = fold_sources(f, diag);
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        status = conclude(f, i, diag);
    certain = erasure_history_finish(&f->history);
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        if ((!certain && (f->fold->was_changed || f->fold->archived)) ||
            !(is_stored(f, SIDES * i + ORIGINAL) ||
              is_stored(f, SIDES * i + ERASED)))
            status = add_held_elsewhere(f, i, diag);
    f->ahead = true;
    if (status == STATUS_OK)
        status = fold_sources(f, diag);
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        if (!erasure_sides_can_store(f, SIDES * i + ERASED, &f->failure) &&
            erasure_sides_can_store(f, SIDES * i + ORIGINAL, &ignored))
            status = cannot_store(f, diag);
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        status = merge_row(f, i, diag);
    if (status == STATUS_OK)
        erasure_history_merge(&f->history, f->merges);
    free_merges(f);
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
    erasure_history_init(&f.history, fold);
    status = run_once(&f, diag);
    if (status == STATUS_FAILED && !f.paired) {
        f.paired = true;
        status = run_once(&f, diag);
    }
    checkpoints_free(&f.checkpoints);
    skips_free(&f.skips);
    erasure_history_free(&f.history);
    buffer_free(&f.json);
    arena_free(&f.scratch);
    handler_sql_free(f.sql);
    return status;
}
