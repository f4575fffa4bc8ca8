#include "app/ops/replay/key_history.h"

#include "app/ops/replay/replay.h"
#include "app/ops/replay/state_diff.h"
#include "app/rebuild/key_reader.h"
#include "app/rebuild/rebuild_skips.h"
#include "base/hash.h"
#include "engine/rows/skipped.h"
#include "engine/rows/undelivered.h"
#include "model/projection/projection_fold.h"
#include "model/projection/read_model.h"
#include "sql_statements.h"

#include <inttypes.h>
#include <stdlib.h>

/* An undelivered row that concerns the key. */
struct held {
    int64_t position;
    const char *status, *reason;
    bool keyless;
};

/* What becomes of a message after which the state could not be stored. A host
 * has applied it if a later message of the same batch corrected the state. */
enum invalid_rule { INVALID_UNDECIDED, INVALID_FAILS, INVALID_APPLIES };

struct walk {
    struct key_history *history;
    struct application *app;
    struct replay replay; /* the projection's progress */
    int64_t checkpoint;   /* of the key's partition */
    struct skips skips;
    struct held *held; /* in position order */
    size_t nheld;
    int64_t blocked_from; /* later messages of the key wait; INT64_MAX: none */
    int64_t after;
    /* With `last`: the positions of the latest messages, in a ring. */
    int64_t *positions;
    int64_t counted;
    struct projection_fold fold;
    struct buffer before;
    bool full;
    /* The state is compared with the stored one at the checkpoint. */
    bool compares;
    struct text stored;
    bool trusts_stored; /* it was read, and the scripts have not changed */
    enum invalid_rule invalid[2]; /* up to the checkpoint, and after it */
    /* Messages that the notes mention. */
    int64_t keyless, left_out, failed, pending, incomplete;
};

/* Receives the key's messages of one page. */
typedef enum status (*units_fn)(struct walk *w, const struct unit *units,
                                size_t count, struct diag *diag);

/* --- the projection's progress -------------------------------------------- */

static enum status take_held(void *arg, struct db_rows *row, struct diag *diag)
{
    struct walk *w = arg;
    struct arena *arena = &w->history->call->arena;
    struct held held = {
        .position = db_get_int64(row, 0),
        .status = arena_string(arena, db_get_text(row, 1)),
        .reason = db_is_null(row, 2) ? NULL
                                     : arena_string(arena, db_get_text(row, 2)),
        .keyless = db_get_int64(row, 3) != 0,
    };

    (void)diag;
    if (held.position < w->blocked_from &&
        strcmp(held.status, undelivered_status_word(UNDELIVERED_DEAD_LETTER)) !=
            0)
        w->blocked_from = held.position;
    w->held = arena_grow(arena, w->held, w->nheld, sizeof(held));
    w->held[w->nheld++] = held;
    return STATUS_OK;
}

static int by_position(const void *position, const void *row)
{
    int64_t one = *(const int64_t *)position;
    int64_t other = ((const struct held *)row)->position;

    return (one > other) - (one < other);
}

static const struct held *held_at(const struct walk *w, int64_t position)
{
    return w->nheld == 0 ? NULL
                         : bsearch(&position, w->held, w->nheld,
                                   sizeof(*w->held), by_position);
}

static enum status check_source(struct walk *w, struct diag *diag)
{
    struct key_history *h = w->history;
    const struct replay_source *s = w->replay.sources;

    if (s->lacks_archived && !h->partial)
        return replay_refuse_archived(&w->replay, s, "compute past states",
                                      diag);
    if (s->compacts)
        op_note(
            &h->notes,
            "topic '%s' is compacted, so superseded messages may be missing",
            s->topic);
    else if (s->deleted_through > 0 && h->partial)
        op_note(&h->notes,
                "topic '%s' has deleted messages up to position %" PRId64
                ", so the states may be incomplete",
                s->topic, s->deleted_through);
    else if (s->deleted_through > 0)
        return diag_set(
            diag, STATUS_REFUSED,
            "topic '%s' has deleted messages up to position %" PRId64
            ", so past states cannot be computed; use %s to replay "
            "the remaining messages",
            s->topic, s->deleted_through,
            h->call->command_line ? "--partial" : "'partial'");
    return STATUS_OK;
}

/* A changed or lost table leaves nothing to compare, and is not an error. */
static enum status read_stored(struct walk *w, struct diag *diag)
{
    const struct key_history *h = w->history;
    enum status status = db_savepoint(w->app->db, diag);

    if (status == STATUS_OK)
        status = read_model_lookup(w->app->db, h->declaration, &h->key, 1,
                                   &h->call->arena, &w->stored, diag);
    w->compares = status == STATUS_OK;
    if (status != STATUS_OK && status != STATUS_PERMANENT)
        return status;
    return db_rollback_to(w->app->db, diag);
}

static enum status read_progress(struct walk *w, struct diag *diag)
{
    struct key_history *h = w->history;
    const struct application *app = w->app;
    const struct replay *r = &w->replay;
    int partition = hash_partition(h->key, app->settings->partitions);
    const struct db_value params[] = {
        db_string(r->row.id), db_string(r->sources->topic),
        db_text_value(h->key), db_integer(partition)};
    struct fingerprint_change change = fingerprint_compare(
        &r->row.fingerprint, &h->declaration->fingerprint);
    bool changed = change.verdict == FINGERPRINT_CHANGED ||
                   change.part[FINGERPRINT_CODE];
    enum status status;

    w->checkpoint = r->sources->checkpoints.position[partition];
    if (changed)
        op_note(&h->notes, "the scripts have changed since the last rebuild, "
                           "and this result uses the current handlers");
    status = rebuild_skips_read(app, h->declaration, &w->skips, diag);
    if (status == STATUS_OK && r->sources->holds)
        status = db_rows_each(app->db,
                              DB_BIND_ALL(SQL_UNDELIVERED_KEY_ROWS, params),
                              take_held, w, diag);
    if (status == STATUS_OK && !r->rebuilding)
        status = read_stored(w, diag);
    w->trusts_stored = w->compares && !changed;
    return status;
}

/* --- reading the key's messages ------------------------------------------- */

static enum status add_unit(struct walk *w, struct key_reader *reader,
                            const struct message *message, struct diag *diag)
{
    const struct held *held = held_at(w, message->position);
    struct failure failure;
    /* The key function may have crashed a process on a keyless message. */
    enum status status = held != NULL && held->keyless
                             ? STATUS_FAILED
                             : key_reader_keys(reader, message, &failure, diag);

    w->keyless += status == STATUS_FAILED;
    return status == STATUS_FAILED ? STATUS_OK : status;
}

/* A source's row without a time would count as older than any given time. */
static enum status check_time(const struct key_history *h,
                              const struct message *message, struct diag *diag)
{
    if (h->until_us == INT64_MAX || message->occurred_at != 0 ||
        message->flaw.data != NULL ||
        topic_table_source(h->declaration->source) == NULL)
        return STATUS_OK;
    return diag_set(diag, STATUS_REFUSED,
                    "the event at position %" PRId64
                    " of %s has no time; give --at a position",
                    message->position, h->declaration->source);
}

/* Passes the key's messages to `fn`, up to the history's bounds. */
static enum status each_unit(struct walk *w, units_fn fn, struct diag *diag)
{
    struct key_history *h = w->history;
    int64_t end = w->replay.sources->end;
    struct key_reader reader = {.app = w->app,
                                .declaration = h->declaration,
                                .keys = &h->key,
                                .nkeys = 1,
                                .upto = h->upto < end ? h->upto : end};
    bool more = true;
    enum status status = STATUS_OK;

    w->keyless = 0;
    while (status == STATUS_OK && more && !h->more) {
        status = key_reader_next(&reader, &more, diag);
        for (size_t i = 0; status == STATUS_OK && more && i < reader.page.count;
             i++) {
            size_t count = reader.nunits;

            status = add_unit(w, &reader, &reader.page.messages[i], diag);
            if (status == STATUS_OK && reader.nunits > count)
                status = check_time(h, &reader.page.messages[i], diag);
            if (reader.nunits == count ||
                reader.page.messages[i].occurred_at <= h->until_us)
                continue;
            reader.nunits = count;
            more = w->compares = false;
        }
        if (status == STATUS_OK && reader.nunits > 0)
            status = fn(w, reader.units, reader.nunits, diag);
        if (status == STATUS_OK)
            status = replay_check_stop(h->call, diag);
    }
    key_reader_free(&reader);
    return status;
}

static enum status count_units(struct walk *w, const struct unit *units,
                               size_t count, struct diag *diag)
{
    int64_t size = w->history->last + 1;

    (void)diag;
    for (size_t i = 0; i < count; i++) {
        if (w->counted < size)
            w->positions = arena_grow(&w->history->call->arena, w->positions,
                                      (size_t)w->counted, sizeof(int64_t));
        w->positions[w->counted++ % size] = units[i].message->position;
    }
    return STATUS_OK;
}

/* Finds the position that precedes the final steps. No handler runs. */
static enum status find_last(struct walk *w, struct diag *diag)
{
    int64_t size = w->history->last + 1;
    bool compares = w->compares;
    enum status status = each_unit(w, count_units, diag);

    w->compares = compares;
    if (w->counted >= size && w->positions[w->counted % size] > w->after)
        w->after = w->positions[w->counted % size];
    return status;
}

/* --- the replay ----------------------------------------------------------- */

/* Sets the outcome of a message that the projection has not applied. */
static bool is_left_out(const struct walk *w, const struct unit *unit,
                        struct history_step *step)
{
    int64_t position = unit->message->position;
    const struct held *held = held_at(w, position);

    *step = (struct history_step){.message = unit->message,
                                  .pending = position > w->checkpoint};
    if (skips_hold(&w->skips, position, unit->key)) {
        step->outcome = "skipped";
    } else if (held != NULL || (step->pending && position > w->blocked_from)) {
        step->outcome = "undelivered";
        step->status = held != NULL
                           ? held->status
                           : undelivered_status_word(UNDELIVERED_WAITING);
        step->reason = held != NULL ? held->reason : NULL;
    }
    return step->outcome != NULL;
}

/* FAILED leaves the state unchanged and the transaction usable. */
static enum status apply(struct walk *w, const struct unit *units, size_t count,
                         struct failure *failure, struct diag *diag)
{
    struct db *db = w->app->db;
    enum status status = projection_fold_apply(
        &w->fold, w->history->declaration, units, count, failure, diag);

    if (status != STATUS_FAILED || !w->fold.aborted)
        return status;
    status = db_rollback_to(db, diag);
    if (status == STATUS_OK)
        status = db_savepoint(db, diag);
    return status == STATUS_OK ? STATUS_FAILED : status;
}

static enum status replay_units(struct walk *w, const struct unit *units,
                                size_t count, struct diag *diag);

/* Batch boundaries are not stored. Invalid states are therefore accepted if a
 * replay that accepts them ends in a valid state, which at the checkpoint must
 * be the stored one. */
static enum status decide_invalid(struct walk *w, bool pending,
                                  struct diag *diag)
{
    struct key_history h = {.call = w->history->call,
                            .declaration = w->history->declaration,
                            .key = w->history->key,
                            .upto = pending ? INT64_MAX : w->checkpoint,
                            .until_us = INT64_MAX};
    struct walk trial = *w;
    const struct folded *model;
    enum status status;

    trial.history = &h;
    trial.after = INT64_MAX;
    trial.before = BUFFER_EMPTY;
    trial.compares = false;
    trial.invalid[pending] = INVALID_APPLIES;
    projection_fold_init(&trial.fold, w->fold.handler, w->app->db, &h.key, 1);
    status = each_unit(&trial, replay_units, diag);
    model = trial.fold.models;
    w->invalid[pending] = model->invalid ||
                                  (!pending && w->trusts_stored &&
                                   !state_equal(w->stored, folded_state(model)))
                              ? INVALID_FAILS
                              : INVALID_APPLIES;
    projection_fold_free(&trial.fold);
    buffer_free(&trial.before);
    return status;
}

static enum status apply_step(struct walk *w, const struct unit *unit,
                              bool pending, struct failure *failure,
                              struct diag *diag)
{
    enum status status;

    w->fold.lenient = w->invalid[pending] == INVALID_APPLIES;
    status = apply(w, unit, 1, failure, diag);
    if (status != STATUS_FAILED || !w->fold.met_invalid ||
        w->invalid[pending] != INVALID_UNDECIDED)
        return status;
    status = decide_invalid(w, pending, diag);
    w->fold.lenient = w->invalid[pending] == INVALID_APPLIES;
    return status == STATUS_OK ? apply(w, unit, 1, failure, diag) : status;
}

static const char *outcome_of(struct text before, struct text after)
{
    if (state_equal(before, after))
        return "unchanged";
    if (before.data == NULL)
        return "created";
    return after.data == NULL ? "deleted" : "changed";
}

static void compare_stored(struct walk *w)
{
    if (w->compares && !state_equal(w->stored, folded_state(w->fold.models)))
        op_note(&w->history->notes,
                "the stored read model differs from this replay, for example "
                "because of changed handlers, a skipped message or an edit");
    w->compares = false;
}

static void pass(struct walk *w, const struct message *message)
{
    struct key_history *h = w->history;

    h->position = message->position;
    h->time_us = message->occurred_at;
    h->earlier |= message->position <= w->after;
}

static enum status replay_one(struct walk *w, const struct unit *unit,
                              struct diag *diag)
{
    struct key_history *h = w->history;
    const struct folded *model = w->fold.models;
    struct history_step step;
    struct failure failure;
    bool left_out = is_left_out(w, unit, &step);
    enum status status = STATUS_OK;

    if (step.pending)
        compare_stored(w);
    buffer_clear(&w->before);
    buffer_append_text(&w->before, buffer_text(&model->state));
    step.before = model->present ? buffer_text(&w->before) : TEXT_NONE;
    if (!left_out)
        status = apply_step(w, unit, step.pending, &failure, diag);
    if (status != STATUS_OK && status != STATUS_FAILED)
        return status;
    step.after = folded_state(model);
    if (status == STATUS_FAILED) {
        step.outcome = "failed";
        step.reason = failure.reason;
    } else if (!left_out) {
        step.outcome = outcome_of(step.before, step.after);
    }
    w->failed += status == STATUS_FAILED;
    w->left_out += left_out;
    w->incomplete += status == STATUS_OK && !left_out && model->invalid;
    w->pending += step.pending && !left_out;
    pass(w, unit->message);
    if (unit->message->position > w->after)
        w->full = !h->take(h->arg, &step);
    return STATUS_OK;
}

/* Counts the leading units that are applied and not reported. They run as one
 * batch, which saves encoding the state after each of them. */
static size_t count_plain(const struct walk *w, const struct unit *units,
                          size_t count)
{
    struct history_step step;
    size_t n = 0;

    while (n < count && units[n].message->position <= w->after &&
           !is_left_out(w, &units[n], &step) && !step.pending)
        n++;
    return n;
}

static enum status replay_units(struct walk *w, const struct unit *units,
                                size_t count, struct diag *diag)
{
    bool batches = true;
    enum status status = STATUS_OK;

    for (size_t i = 0, n; status == STATUS_OK && i < count; i += n) {
        struct failure failure;

        if (w->full) {
            w->history->more = true;
            break;
        }
        n = batches ? count_plain(w, units + i, count - i) : 0;
        if (n == 0) {
            status = replay_one(w, &units[i], diag);
            n = 1;
        } else if ((status = apply(w, units + i, n, &failure, diag)) ==
                   STATUS_FAILED) {
            status = STATUS_OK;
            batches = false;
            n = 0;
        } else {
            pass(w, units[i + n - 1].message);
        }
    }
    return status;
}

static void note_count(struct op_notes *notes, int64_t count, const char *what)
{
    if (count > 0)
        op_note(notes, "%s: %" PRId64, what, count);
}

static void conclude(struct walk *w)
{
    struct key_history *h = w->history;

    h->state = arena_copy(&h->call->arena, folded_state(w->fold.models));
    if (!h->more && h->upto >= w->checkpoint)
        compare_stored(w);
    note_count(&h->notes, w->left_out,
               "skipped or undelivered messages that are left out");
    note_count(&h->notes, w->failed,
               "messages that fail in this replay and are left out");
    note_count(&h->notes, w->incomplete,
               "messages whose state is not valid until a later message");
    note_count(&h->notes, w->keyless,
               "messages with unknown keys that are left out");
    note_count(&h->notes, w->pending,
               "included messages that the projection has not applied yet");
}

static enum status replay(struct walk *w, struct diag *diag)
{
    enum status status = replay_begin(&w->replay, diag);

    if (status == STATUS_OK)
        status = check_source(w, diag);
    if (status == STATUS_OK && !w->replay.sources->is_new)
        status = read_progress(w, diag);
    if (status == STATUS_OK && w->history->last > 0)
        status = find_last(w, diag);
    /* A handler's failed query must not end the snapshot. */
    if (status == STATUS_OK)
        status = db_savepoint(w->app->db, diag);
    if (status == STATUS_OK)
        status = each_unit(w, replay_units, diag);
    if (status == STATUS_OK)
        conclude(w);
    db_rollback(w->app->db);
    return status;
}

enum status key_history_read(struct key_history *h, struct diag *diag)
{
    struct application *app = h->call->context.app;
    struct walk w = {
        .history = h,
        .app = app,
        .replay = {.call = h->call,
                   .declaration = h->declaration,
                   .key = h->key},
        .blocked_from = INT64_MAX,
        .after = h->after,
    };
    enum status status = read_model_check(h->declaration, diag);

    h->notes.arena = &h->call->arena;
    if (status != STATUS_OK)
        return status;
    if (h->declaration->nsources > 1)
        return diag_set(diag, STATUS_REFUSED,
                        "'%s' has several sources, and the order in which it "
                        "applied their messages is not stored; `moontide "
                        "events --topic T --key K` lists the messages of one "
                        "source",
                        h->declaration->name);
    projection_fold_init(&w.fold, script_handler(app->script), app->db, &h->key,
                         1);
    status = replay(&w, diag);
    projection_fold_free(&w.fold);
    buffer_free(&w.before);
    skips_free(&w.skips);
    return status;
}
