#include "app/rebuild/rebuild_keys.h"

#include "app/archived_reads.h"
#include "app/rebuild/key_reader.h"
#include "app/rebuild/rebuild_skips.h"
#include "base/hash.h"
#include "base/sizes.h"
#include "engine/core/recorded.h"
#include "engine/rows/code_note.h"
#include "engine/rows/hole.h"
#include "engine/rows/lost_history.h"
#include "model/handler_unit.h"
#include "model/projection/projection_replace.h"
#include "model/projection/read_model.h"
#include "sql_statements.h"
#include "store/source/source.h"
#include "store/topic/models/compaction.h"

struct repair {
    struct application *app;
    struct consumer *consumer;
    const struct declaration *declaration;
    const struct rebuild_keys *order;
    struct rebuilt *result;
    struct arena arena;
    struct text *keys; /* distinct */
    size_t nkeys;
    bool *partitions; /* whether a partition has one of the keys */
    struct projection_fold fold;
};

/* The replay of one source. */
struct pass {
    struct repair *repair;
    struct key_reader reader;
    struct checkpoints checkpoints;
    struct checkpoint_lock lock;
    struct skips skips;
    /* The page's messages whose keys are unknown. They are left out, because
     * their retry would apply them a second time. */
    struct recorded keyless;
    /* A row in an open gap is left out too, because a host will record it as
     * late. */
    struct hole *holes;
    size_t nholes;
};

/* --- checks --------------------------------------------------------------- */

/* Refuses the rebuild after the declaration has changed. That would mix read
 * models of two declarations, which the halt at startup exists to prevent. */
static enum status refuse_change(const struct repair *r, struct diag *diag)
{
    const struct consumer *c = r->consumer;
    struct fingerprint_change change = fingerprint_compare(
        &c->row.fingerprint, c->declaration.fingerprint);
    struct buffer what = BUFFER_EMPTY;

    /* A rebuild of all keys follows such new code. */
    if (change.verdict != FINGERPRINT_CHANGED ||
        (r->declaration->follows_code && fingerprint_is_code_only(&change)))
        return STATUS_OK;
    fingerprint_describe(&change, &what);
    (void)diag_set(diag, STATUS_REFUSED,
                   "%s '%s' was derived by a different declaration: %s "
                   "changed, so rebuilding some keys would mix old and new "
                   "read models; run `moontide rebuild %s` without --key",
                   c->name.type, c->name.name, what.data, c->name.name);
    buffer_free(&what);
    return STATUS_REFUSED;
}

/* Refuses the rebuild if the topic has deleted messages, because their effects
 * cannot be recreated. */
static enum status refuse_gap(const struct repair *r, const char *source,
                              struct diag *diag)
{
    const struct application *app = r->app;
    int64_t lost;
    enum status status = lost_history_check(
        &(struct lost_history){&app->topics, app->db, &app->settings->names,
                               r->declaration->name},
        source, "rebuild these keys", &lost, diag);

    if (status == STATUS_OK && strcmp(source, TOPIC_EVENT_STORE) == 0) {
        status = archived_streams_hold(app->db, diag);
        if (status == STATUS_OK)
            status = archived_reads_check(app, r->declaration, r->keys,
                                          r->nkeys, "rebuild these keys", diag);
    }
    if (status != STATUS_OK || lost == 0)
        return status;
    return diag_set(
        diag, STATUS_REFUSED,
        "topic '%s' no longer holds positions up to %lld, so "
        "'%.*s' of projection '%s' cannot be rebuilt from all of "
        "its messages: nothing has changed%s",
        source, (long long)lost, TEXT_ARGS(r->keys[0]), r->declaration->name,
        topic_table_source(source) != NULL && !r->declaration->passes_gaps
            ? "; a full rebuild with --force accepts the deletion"
            : "");
}

static enum status clear_undelivered(const struct repair *r, const char *source,
                                     struct diag *diag)
{
    const struct application *app = r->app;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < r->nkeys; i++) {
        status = db_write(app->db,
                          SQL(UNDELIVERED_CLEAR_KEY,
                              db_string(r->consumer->row.id), db_string(source),
                              db_text_value(r->keys[i])),
                          diag);
        if (status == STATUS_OK &&
            ((i + 1) % SIZE(REBUILD_QUEUED_KEYS) == 0 || i + 1 == r->nkeys))
            status = db_flush(app->db, NULL, diag);
    }
    return status;
}

static enum status read_holes(struct pass *p, struct diag *diag)
{
    struct application *app = p->repair->app;
    const struct hole_owner owner = {app->db, NULL, p->repair->consumer->row.id,
                                     p->reader.declaration->source};
    const struct source *source = source_of(
        topics_find(&app->topics, owner.source));

    if (source == NULL || !source_has_late_rows(source))
        return STATUS_OK;
    return holes_read(&owner, INT32_MAX, &p->repair->arena, &p->holes,
                      &p->nholes, diag);
}

static enum status prepare_source(struct pass *p, struct diag *diag)
{
    const struct repair *r = p->repair;
    const struct application *app = r->app;
    const char *id = r->consumer->row.id;
    const char *source = p->reader.declaration->source;
    enum status status = checkpoint_lock(app->db, id, source, &p->checkpoints,
                                         &p->lock, diag);

    if (status != STATUS_OK)
        return status;
    if (p->lock.replay_through != CHECKPOINT_NONE)
        return diag_set(
            diag, STATUS_REFUSED,
            "projection '%s' is already being rebuilt, including all its keys",
            r->declaration->name);
    for (int i = 0; i < p->checkpoints.partitions; i++)
        if (r->partitions[i] && p->checkpoints.position[i] > p->reader.upto)
            p->reader.upto = p->checkpoints.position[i];
    status = refuse_change(r, diag);
    if (status == STATUS_OK)
        status = refuse_gap(r, source, diag);
    /* Compaction must not delete a replayed state before its retraction. */
    if (status == STATUS_OK &&
        declaration_filter(p->reader.declaration).previous)
        status = compaction_hold_take(app->db, &app->settings->names, id,
                                      source, diag);
    if (status == STATUS_OK)
        status = rebuild_skips_read(app, p->reader.declaration, &p->skips,
                                    diag);
    if (status == STATUS_OK && p->lock.undelivered)
        status = clear_undelivered(r, source, diag);
    return status == STATUS_OK ? read_holes(p, diag) : status;
}

/* --- the replay ----------------------------------------------------------- */

/* Whether the error policy skips a failed message. A full rebuild skips the
 * message too, so it must not prevent the repair of its key. */
static bool skip_failed(const struct pass *p, const struct unit *unit,
                        const struct failure *failure)
{
    const struct declaration *d = p->reader.declaration;
    enum error_policy policy = d->policy.on_error;
    struct failure refused;

    if (failure->dead_letter || failure->waits || p->repair->fold.aborted)
        return false;
    if (d->policy.decides &&
        handler_unit_on_error(&p->repair->fold.handler, d, unit,
                              failure->permanent ? 1 : d->policy.retry.attempts,
                              failure, &policy, &refused) != STATUS_OK)
        return false;
    p->repair->result->skipped += policy == ON_ERROR_SKIP;
    return policy == ON_ERROR_SKIP;
}

static enum status read_keyless(struct pass *p, struct diag *diag)
{
    const struct application *app = p->repair->app;
    struct event_page *page = &p->reader.page;
    int64_t *positions = arena_alloc(&page->arena,
                                     (page->count + 1) * sizeof(*positions));

    for (size_t i = 0; i < page->count; i++)
        positions[i] = page->messages[i].position;
    return undelivered_keyless(app->db, p->repair->consumer->row.id,
                               p->reader.declaration->source, positions,
                               page->count, &page->arena, &p->keyless.rows,
                               &p->keyless.count, diag);
}

static bool has_passed(const struct pass *p, const struct message *message,
                       int partition)
{
    return message->position <= p->checkpoints.position[partition] &&
           !recorded_in(&p->keyless, message, partition) &&
           !holes_contain(p->holes, p->nholes, message->position, partition);
}

static enum status add_units(struct pass *p, const struct message *message,
                             struct diag *diag)
{
    struct unit keyless = {.message = message, .attempt = 1};
    struct failure failure;
    enum status status;

    while (keyless.partition < p->checkpoints.partitions &&
           !(p->repair->partitions[keyless.partition] &&
             has_passed(p, message, keyless.partition)))
        keyless.partition++;
    if (keyless.partition == p->checkpoints.partitions ||
        skips_hold(&p->skips, message->position, TEXT_NONE))
        return STATUS_OK;
    status = key_reader_keys(&p->reader, message, &failure, diag);
    if (status != STATUS_FAILED)
        return status;
    if (skip_failed(p, &keyless, &failure))
        return STATUS_OK;
    return diag_wrap(
        diag, "the keys of the message at position %lld cannot be determined",
        (long long)message->position);
}

static enum status apply_alone(struct pass *p, const struct unit *unit,
                               struct diag *diag)
{
    struct repair *r = p->repair;
    struct failure failure;
    enum status status = projection_fold_apply(&r->fold, p->reader.declaration,
                                               unit, 1, &failure, diag);

    r->result->messages += status == STATUS_OK;
    if (status != STATUS_FAILED)
        return status;
    if (skip_failed(p, unit, &failure))
        return STATUS_OK;
    return diag_set(diag, status,
                    "the message at position %lld cannot be applied to '%.*s': "
                    "%s",
                    (long long)unit->message->position, TEXT_ARGS(unit->key),
                    failure.reason);
}

/* Applies the units together. If that fails, applies them one at a time to
 * find the failing unit. */
static enum status apply_units(struct pass *p, const struct unit *units,
                               size_t count, struct diag *diag)
{
    struct repair *r = p->repair;
    struct failure failure;
    enum status status = projection_fold_apply(&r->fold, p->reader.declaration,
                                               units, count, &failure, diag);

    r->result->messages += status == STATUS_OK ? (int64_t)count : 0;
    if (status != STATUS_FAILED)
        return status;
    if (r->fold.aborted)
        return diag_set(diag, status, "a handler's query failed: %s",
                        failure.reason);
    status = STATUS_OK;
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        status = apply_alone(p, &units[i], diag);
    return status;
}

static enum status replay_page(struct pass *p, struct diag *diag)
{
    struct key_reader *reader = &p->reader;
    size_t count = 0;
    enum status status = p->lock.undelivered ? read_keyless(p, diag)
                                             : STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < reader->page.count; i++)
        status = add_units(p, &reader->page.messages[i], diag);
    for (size_t i = 0; status == STATUS_OK && i < reader->nunits; i++) {
        const struct unit unit = reader->units[i];

        if (!has_passed(p, unit.message, unit.partition))
            continue;
        if (skips_hold(&p->skips, unit.message->position, unit.key)) {
            p->repair->result->left_out++;
            continue;
        }
        reader->units[count++] = unit;
    }
    if (status != STATUS_OK || count == 0)
        return status;
    return apply_units(p, reader->units, count, diag);
}

static enum status replay_source(struct repair *r, size_t index,
                                 struct diag *diag)
{
    struct pass p = {
        .repair = r,
        .reader = {.app = r->app,
                   .declaration = declaration_source(r->declaration, index),
                   .keys = r->keys,
                   .nkeys = r->nkeys},
    };
    bool more = true;
    enum status status;

    checkpoints_init(&p.checkpoints, r->app->settings->partitions);
    status = prepare_source(&p, diag);
    while (status == STATUS_OK && more) {
        status = key_reader_next(&p.reader, &more, diag);
        if (status == STATUS_OK && more)
            status = replay_page(&p, diag);
    }
    skips_free(&p.skips);
    checkpoints_free(&p.checkpoints);
    key_reader_free(&p.reader);
    return status;
}

/* --- the transaction ------------------------------------------------------ */

static enum status store(struct repair *r, struct diag *diag)
{
    const struct projection_options options = declared_consumer_projection(
        r->app, r->declaration);
    struct text *stored = arena_alloc(&r->arena, r->nkeys * sizeof(*stored));
    const struct projection_replacement replacement = {r->fold.models, r->nkeys,
                                                       stored};
    const enum status status = read_model_lookup(
        r->app->db, r->declaration, r->keys, r->nkeys, &r->arena, stored, diag);

    for (size_t i = 0; i < r->nkeys; i++)
        r->result->absent += !r->fold.models[i].present;
    return status == STATUS_OK
               ? projection_replace(&options, &replacement, diag)
               : status;
}

static enum status run_transaction(struct repair *r, struct diag *diag)
{
    const struct application *app = r->app;
    struct consumer *c = r->consumer;
    enum status status = db_begin(app->db, diag);

    if (status == STATUS_OK)
        status = checkpoint_lock_all(app->db, c->row.id, diag);
    for (size_t i = 0;
         status == STATUS_OK && r->order->replay_skipped && i < r->nkeys; i++)
        status = db_execute(app->db,
                            SQL(REPLAY_SKIPS_FORGET_KEY,
                                db_string(c->name.name),
                                db_text_value(r->keys[i])),
                            NULL, diag);
    for (size_t i = 0; status == STATUS_OK && i < r->declaration->nsources; i++)
        status = replay_source(r, i, diag);
    if (status == STATUS_OK)
        status = code_note_keep(app->db, &c->row, c->declaration.fingerprint,
                                diag);
    if (status == STATUS_OK)
        status = store(r, diag);
    return db_end(app->db, status, diag);
}

static void collect_keys(struct repair *r)
{
    int partitions = r->app->settings->partitions;
    struct map seen = MAP_EMPTY;

    r->keys = arena_alloc(&r->arena, r->order->count * sizeof(*r->keys));
    r->partitions = arena_alloc_zero(&r->arena,
                                     (size_t)partitions * sizeof(bool));
    for (size_t i = 0; i < r->order->count; i++) {
        struct text key = r->order->keys[i];
        bool added;

        map_put(&seen, key, 0, &added);
        if (added)
            r->keys[r->nkeys++] = key;
        r->partitions[hash_partition(key, partitions)] = true;
    }
    map_free(&seen);
}

enum status rebuild_keys(struct application *app,
                         struct declared_consumer *declared,
                         const struct rebuild_keys *order,
                         struct rebuilt *result, struct diag *diag)
{
    struct repair r = {.app = app,
                       .consumer = &declared->consumer,
                       .declaration = declared->declaration,
                       .order = order,
                       .result = result};
    enum status status;

    *result = (struct rebuilt){.keys = 0};
    if (order->count == 0)
        return STATUS_OK;
    collect_keys(&r);
    result->keys = (int64_t)r.nkeys;
    projection_fold_init(&r.fold, script_handler(app->script), app->db, r.keys,
                         r.nkeys);
    status = run_transaction(&r, diag);
    projection_fold_free(&r.fold);
    arena_free(&r.arena);
    return status;
}
