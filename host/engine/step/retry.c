/*
 * The checkpoint passes a failed message, and an undelivered row keeps a copy.
 * Later messages of its key wait in rows too. A retry turns the due rows into
 * units: one handler call per message and key.
 *
 * Invariant: a row is deleted in the transaction that applies its message, and
 * no row is applied while an earlier row blocks its key.
 *
 * Example: account A-7 has a failed row at position 41, and waiting rows at 45
 * and 52. Now 41 succeeds and 45 fails. One commit deletes row 41, gives 45 a
 * retry time, and leaves 52 unchanged. Applying 52 would reorder A-7's events.
 *
 * A message whose key function failed has a keyless (`unresolved`) row in each
 * partition. Its retry calls that function again, and takes the keys of the
 * row's partition. If A-7 then succeeds and B-2 fails, a row for B-2 replaces
 * the keyless row, which would otherwise apply A-7 twice.
 */
#include "engine/step/retry.h"

#include "base/hash.h"
#include "engine/batch/alias.h"
#include "engine/batch/drain.h"
#include "engine/batch/entries.h"
#include "engine/batch/keyless.h"
#include "engine/batch/outcome.h"
#include "engine/batch/page_units.h"
#include "engine/batch/parked.h"
#include "engine/batch/transaction.h"
#include "engine/batch/units.h"
#include "engine/core/attempt_slot.h"
#include "engine/core/observe.h"
#include "engine/recovery/recovery_count.h"
#include "engine/recovery/recovery_retry.h"
#include "engine/rows/deadline.h"
#include "engine/step/missed.h"
#include "store/source/source.h"
#include "store/topic/previous_messages.h"

#include <limits.h>

/* A retried row and the results of its units. A keyless row has a unit for each
 * key that its key function now returns. */
struct retry {
    const struct undelivered_row *row;
    size_t units;
    size_t done;
    bool apart;  /* some keys failed or wait, and got their own rows */
    bool failed; /* the whole row failed, with `outcome` */
    struct outcome outcome;
};

struct batch {
    struct undelivered_row *rows;
    struct retry *attempts;
    size_t count;
    bool whole;    /* no other row is due */
    bool behind;   /* later rows block some keys of this batch */
    bool prepares; /* the batch only prepares rows for the next batch */
};

struct key_sink {
    struct consumer *consumer;
    struct retry *attempt;
    size_t origin;
};

/* The number of the row's coming attempt. */
static int attempt_of(const struct undelivered_row *row)
{
    if (row->counted)
        return row->failure_count;
    return row->failure_count < INT_MAX ? row->failure_count + 1 : INT_MAX;
}

static void add_unit(struct consumer *c, struct retry *attempt, size_t origin,
                     struct text key)
{
    units_add(c, &(struct unit){
                     .message = &attempt->row->message,
                     .key = key,
                     .partition = attempt->row->partition,
                     .attempt = attempt_of(attempt->row),
                     .origin = origin,
                 });
    attempt->units++;
}

/* Adds a unit for a key of a keyless row. The row represents only the keys of
 * its own partition. */
static void take_key(void *arg, struct text key)
{
    const struct key_sink *sink = arg;
    struct consumer *c = sink->consumer;

    if (hash_partition(key, c->env->partitions) ==
        sink->attempt->row->partition)
        add_unit(c, sink->attempt, sink->origin, arena_copy(&c->arena, key));
}

static void unit_done(struct consumer *c, void *arg, size_t unit)
{
    struct batch *batch = arg;

    batch->attempts[c->batch.units[unit].origin].done++;
}

/* Records failure number `failures` for the whole row. */
static enum key_hold row_fails(struct consumer *c, struct retry *attempt,
                               int failures, const struct failure *failure)
{
    const struct undelivered_row *row = attempt->row;
    const struct unit unit = {
        .message = &row->message,
        .key = row->key,
        .partition = row->partition,
        .attempt = failures,
    };

    attempt->failed = true;
    attempt->outcome = outcome_of(c, &unit, failures, row->unresolved, failure);
    if (attempt->outcome.skip)
        entries_add_skip(c, &unit, row->unresolved,
                         attempt->outcome.entry.failure);
    return attempt->outcome.hold;
}

/* Gives a failed key of a keyless row its own row. The keyless row is deleted,
 * because another attempt would apply its other keys twice. */
static enum key_hold key_fails(struct consumer *c, struct retry *attempt,
                               size_t unit, const struct failure *failure)
{
    const struct unit *u = &c->batch.units[unit];
    struct outcome outcome = outcome_of(c, u, u->attempt, false, failure);

    if (outcome.skip)
        entries_add_skip(c, u, false, outcome.entry.failure);
    else
        entries_add(c, &outcome.entry);
    attempt->apart = true;
    attempt->done++;
    return outcome.hold;
}

static enum key_hold unit_fails(struct consumer *c, void *arg, size_t unit,
                                const struct failure *failure)
{
    struct batch *batch = arg;
    struct retry *attempt = &batch->attempts[c->batch.units[unit].origin];
    const enum key_hold hold = attempt->row->unresolved
                                   ? key_fails(c, attempt, unit, failure)
                                   : row_fails(c, attempt,
                                               attempt_of(attempt->row),
                                               failure);

    if (hold == KEY_FREE && alias_is_used(c))
        parked_add_dead(c, &c->batch.units[unit]);
    return hold;
}

static void unit_waits(struct consumer *c, void *arg, size_t unit,
                       enum key_hold hold)
{
    const struct unit *u = &c->batch.units[unit];
    struct batch *batch = arg;
    struct retry *attempt = &batch->attempts[u->origin];

    if (!attempt->row->unresolved)
        return; /* the undelivered row is unchanged */
    entries_add_waiting(c, u, hold);
    attempt->apart = true;
    attempt->done++;
}

static void unit_moves(struct consumer *c, void *arg, size_t unit)
{
    const struct unit *u = &c->batch.units[unit];
    struct batch *batch = arg;

    entries_add_waiting(c, u, KEY_WAITS);
    batch->attempts[u->origin].apart = true;
    batch->attempts[u->origin].done++;
    batch->behind = true;
}

/* Whether an earlier unit of the batch has this key. A row that cannot be
 * attempted must not fail before that unit has run. */
static bool is_behind(const struct consumer *c, struct text key)
{
    for (size_t i = 0; i < c->batch.nunits; i++)
        if (text_equal(c->batch.units[i].key, key))
            return true;
    return false;
}

/* Fails a row that is damaged or has no attempts left,
 * without calling a handler. */
static enum key_hold row_is_not_tried(struct consumer *c, struct retry *attempt)
{
    const struct undelivered_row *row = attempt->row;
    struct failure recorded;

    if (!recovery_retry_is_spent(c, row))
        return row_fails(c, attempt, attempt_of(row), row->damage);
    failure_restore(&recorded, row->class, row->reason, row->trace);
    return row_fails(c, attempt, row->failure_count, &recorded);
}

/* The rows of one keyless message share one failure and one retry time. The key
 * function is called only for the first row. */
static bool fails_as_before(struct batch *batch, size_t i)
{
    struct retry *attempt = &batch->attempts[i];

    if (i == 0 || !attempt[-1].failed ||
        !undelivered_is_same_message(&batch->rows[i - 1], &batch->rows[i]))
        return false;
    attempt->failed = true;
    attempt->outcome = attempt[-1].outcome;
    return true;
}

/* Reads a malformed message from its source again, because the row or the
 * source's declaration may have been corrected. A message that the consumer
 * does not handle counts as applied. */
static enum status read_again(struct consumer *c, struct undelivered_row *row,
                              struct diag *diag)
{
    const struct event_filter all = {.ntypes = 0};
    struct message *m = &row->message, fresh;
    bool found = false;
    enum status status;

    if (m->flaw.data == NULL || source_of(c->topic) == NULL)
        return STATUS_OK;
    status = source_read_one(source_of(c->topic), &all, m->position, &c->arena,
                             &fresh, &found, diag);
    if (status != STATUS_OK || !found) {
        m->flaw = TEXT_LITERAL("the source no longer has this event");
        return status;
    }
    if (!row->unresolved && !c->options.own_key && fresh.flaw.data == NULL &&
        fresh.key.data != NULL && !text_equal(fresh.key, row->key))
        fresh.flaw = TEXT_LITERAL("the row now has another key");
    *m = fresh;
    row->has_copy = source_filter_matches(&c->options.filter, m);
    return STATUS_OK;
}

/* Finds the states that the rows' messages supersede. Compaction has kept those
 * states, because it waits for undelivered messages. */
static enum status link_previous(struct consumer *c, struct batch *batch,
                                 struct diag *diag)
{
    struct message **messages = arena_alloc(
        &c->arena, (batch->count + 1) * sizeof(struct message *));

    for (size_t i = 0; i < batch->count; i++)
        messages[i] = &batch->rows[i].message;
    return previous_messages_link(c->topic, c->env->db, messages, batch->count,
                                  &c->arena, diag);
}

/* Turns rows into units. A row without a copy of its message gets no unit, and
 * is treated as applied. */
static enum status rows_to_units(struct consumer *c, struct batch *batch,
                                 struct diag *diag)
{
    enum status status = c->options.filter.previous
                             ? link_previous(c, batch, diag)
                             : STATUS_OK;

    if (status != STATUS_OK)
        return status;
    missed_mark_rows(c, batch->rows, batch->count);
    c->batch.nunits = c->batch.nentries = c->batch.nskipping = 0;
    for (size_t i = 0; i < batch->count; i++) {
        struct retry *attempt = &batch->attempts[i];
        const struct undelivered_row *row = &batch->rows[i];
        struct key_sink sink = {c, attempt, i};
        struct failure failure;
        size_t linked;

        *attempt = (struct retry){.row = row};
        status = read_again(c, &batch->rows[i], diag);
        if (status != STATUS_OK)
            return status;
        if (!row->has_copy || fails_as_before(batch, i))
            continue;
        if (row->damage != NULL || recovery_retry_is_spent(c, row)) {
            enum key_hold hold;

            if (is_behind(c, row->key)) { /* end the batch before this row */
                batch->count = i;
                batch->whole = false;
                break;
            }
            hold = row_is_not_tried(c, attempt);
            if (hold != KEY_FREE)
                undelivered_keys_hold(&c->batch.newly, row->key, hold);
            continue;
        }
        if (!row->unresolved) {
            add_unit(c, attempt, i, row->key);
            continue;
        }
        /* A corrected row of a source may have no key. The message id then
         * serves as the key. */
        if (!c->options.own_key && row->message.key.data == NULL &&
            row->message.flaw.data == NULL && c->options.takes_keyless) {
            take_key(&sink, page_units_key(c, &row->message));
            continue;
        }
        if (c->options.filter.firsts)
            status = first_events_link(&c->page.firsts, c->topic, c->env->db,
                                       &batch->rows[i].message, 1, &linked,
                                       diag);
        if (status != STATUS_OK)
            return status;
        status = c->applier.ops->keys(c->applier.self, &row->message,
                                      attempt_of(row), take_key, &sink,
                                      &failure);
        if (status == STATUS_FAILED)
            (void)row_fails(c, attempt, attempt_of(row), &failure);
        else if (status != STATUS_OK)
            return diag_set(diag, status, "%s", failure.reason);
        if (units_time_is_up(c)) { /* the remaining rows stay due */
            batch->whole = batch->whole && i + 1 == batch->count;
            batch->count = i + 1;
        }
    }
    return STATUS_OK;
}

/* Deletes applied and skipped rows, and updates failed ones. A DEAD_LETTER_KEY
 * also turns the waiting rows of its key into dead letters. */
static enum status store_outcomes(struct consumer *c, struct batch *batch,
                                  struct diag *diag)
{
    const struct consumer_env *env = c->env;
    struct text *gone = arena_alloc(&c->arena, batch->count * sizeof(*gone));
    struct text *dead = arena_alloc(&c->arena, batch->count * sizeof(*dead));
    struct undelivered_failed *failed = arena_alloc(
        &c->arena, batch->count * sizeof(*failed));
    size_t ngone = 0, ndead = 0, nfailed = 0;
    bool halt = false;
    enum status status;

    for (size_t i = 0; i < batch->count; i++) {
        const struct retry *a = &batch->attempts[i];

        if (a->failed && !a->outcome.skip) {
            failed[nfailed++] = (struct undelivered_failed){a->row->id,
                                                            &a->outcome.entry};
            if (!a->row->unresolved && a->outcome.hold == KEY_DEAD)
                dead[ndead++] = a->row->key;
            halt |= a->outcome.entry.status == UNDELIVERED_HALTED;
        } else if (a->failed || a->done == a->units) {
            gone[ngone++] = (struct text){a->row->id, UUID_TEXT_LEN};
        }
    }
    status = undelivered_fail(env->db, env->names, failed, nfailed, &c->arena,
                              diag);
    if (status == STATUS_OK)
        status = undelivered_dead_letter_key(env->db, c->row.id, c->source,
                                             dead, ndead, diag);
    if (status == STATUS_OK)
        status = undelivered_delete(env->db, gone, ngone, diag);
    if (status == STATUS_OK)
        status = checkpoint_still(env->db, c->row.id, c->row.epoch, c->topic_on,
                                  diag);
    if (status == STATUS_OK)
        status = entries_record(c, halt, diag);
    return status == STATUS_OK ? parked_record(c, diag) : status;
}

/* This process adds rows only above its checkpoints, unless it has aliases. */
static enum status find_bound(struct consumer *c, struct diag *diag)
{
    struct consumer_retries *r = &c->retries;
    enum status status;

    if (r->bounded)
        return STATUS_OK;
    r->after = alias_is_used(c) ? CHECKPOINT_NONE : consumer_lowest_stored(c);
    if (r->after == CHECKPOINT_NONE)
        return STATUS_OK;
    status = undelivered_bound(c->env->db, c->row.id, c->source, &r->after,
                               diag);
    r->bounded = status == STATUS_OK;
    r->bounded_at = consumer_time(c->env);
    return status;
}

static enum status read_rows(struct consumer *c, struct batch *batch,
                             size_t limit, size_t *due, struct diag *diag)
{
    const struct consumer_env *env = c->env;
    int64_t now;
    enum status status = deadline_clock(env->db, env->clock, &now, diag);

    if (status == STATUS_OK)
        status = find_bound(c, diag);
    if (status != STATUS_OK)
        return status;
    return undelivered_due(
        env->db, c->row.id, c->source, &c->leases, alias_is_used(c),
        c->retries.after, drain_clock(c, now), limit, env->batch_bytes,
        &c->arena, &batch->rows, due, &batch->whole, &batch->behind, diag);
}

static enum status read_due(struct consumer *c, struct batch *batch,
                            size_t limit, size_t *due, struct diag *diag)
{
    if (recovery_retry_peeks(c)) {
        enum status status = read_rows(c, batch, 2, due, diag);

        if (status != STATUS_OK || batch->whole ||
            (*due > 0 && recovery_retry_suffices(c, batch->rows)))
            return status;
    }
    return read_rows(c, batch, recovery_retry_reads(c, limit), due, diag);
}

/* Reads the rows of the batch, or prepares them for the next batch. */
static enum status take_rows(struct consumer *c, struct batch *batch,
                             struct diag *diag)
{
    const struct consumer_env *env = c->env;
    size_t limit = c->retries.one_by_one > 0 ? 1 : env->batch;
    size_t due = 0;
    bool released = false;
    enum status status = read_due(c, batch, limit, &due, diag);

    if (status == STATUS_OK && due == 0 && alias_is_used(c))
        status = alias_release(c, &released, diag);
    if (status == STATUS_OK && released)
        status = read_due(c, batch, limit, &due, diag);
    batch->count = due < limit ? due : limit;
    if (status == STATUS_OK)
        status = keyless_align(c, batch->rows, due, &batch->prepares, diag);
    if (status != STATUS_OK || batch->prepares)
        return status;
    recovery_retry_saw_due(c, batch->rows, due, batch->whole);
    batch->prepares = recovery_retry_cut(c, batch->rows, &batch->count);
    batch->whole = batch->whole && batch->count == due;
    return batch->prepares ? recovery_count_row(c, &batch->rows[0], diag)
                           : STATUS_OK;
}

static enum status batch_run(struct consumer *c, struct batch *batch,
                             struct transaction_pass *pass, struct diag *diag)
{
    struct units_run run = {
        .per_unit = pass->per_unit,
        .refused = pass->refused,
        .done = unit_done,
        .fails = unit_fails,
        .waits = unit_waits,
        .moves = unit_moves,
        .arg = batch,
    };
    const struct consumer_env *env = c->env;
    size_t units;
    enum status status;

    c->batch.began = clock_monotonic();
    units_set_slot(c, ATTEMPT_RETRY);
    c->retries.any = pass->lock.undelivered;
    c->retries.next_at = INT64_MAX;
    if (!pass->lock.undelivered)
        return STATUS_OK;
    arena_reset(&c->arena);
    undelivered_keys_clear(&c->batch.newly);
    status = take_rows(c, batch, diag);
    if (status != STATUS_OK || batch->prepares)
        return status;
    if (batch->count == 0)
        return undelivered_next(env->db, c->row.id, c->source, &c->leases,
                                c->retries.after, &c->retries.next_at, diag);
    batch->attempts = arena_alloc(&c->arena,
                                  batch->count * sizeof(*batch->attempts));
    status = rows_to_units(c, batch, diag);
    units = c->batch.nunits;
    for (size_t i = 0; status == STATUS_OK && i < units; i++) {
        const struct unit *u = &c->batch.units[i];

        if (batch->rows[u->origin].unresolved)
            status = keyless_hold(c, &batch->rows[u->origin], u->key,
                                  batch->rows, batch->count, diag);
    }
    run.hidden_holds = batch->behind;
    if (status == STATUS_OK)
        status = units_apply(c, &run, &pass->repeat, diag);
    batch->whole = batch->whole && c->batch.nunits == units;
    if (status == STATUS_OK && !pass->repeat)
        status = store_outcomes(c, batch, diag);
    return status;
}

static enum status run_retries(struct consumer *c, void *arg,
                               struct transaction_pass *pass, struct diag *diag)
{
    struct batch *batch = arg;
    enum status status;

    *batch = (struct batch){.count = 0};
    status = batch_run(c, batch, pass, diag);
    pass->count = batch->count;
    if (batch->count == 0)
        pass->batch = TRANSACTION_BATCH_EMPTY;
    else if (batch->prepares)
        pass->batch = TRANSACTION_BATCH_PREPARATORY;
    return status;
}

/* Counts an applied message. A keyless message is counted once, although it has
 * a row in each partition. */
static void count_applied(struct consumer *c, const struct retry *a)
{
    int64_t position = a->row->message.position;

    if (!a->row->has_copy || a->failed || a->done < a->units || a->apart ||
        (a->row->unresolved && c->counters.retried == position))
        return;
    observe_applied(c, 1);
    if (a->row->unresolved)
        c->counters.retried = position;
}

/* Updates the cached blocked keys. A key can be freed only if this batch held
 * all due rows. The keys are read again if other batches or later rows may
 * affect them: a row that is left for the next batch may be a retried dead
 * letter, whose key was free. */
static void let_go(struct consumer *c, const struct batch *batch)
{
    if (batch->behind || batch->whole == c->retries.cut)
        c->held_known = false;
    c->retries.cut = !batch->whole;
    for (size_t i = 0; i < batch->count; i++) {
        const struct undelivered_row *row = batch->attempts[i].row;
        enum key_hold hold = undelivered_keys_held(&c->batch.newly, row->key);

        if (row->unresolved)
            /* A keyless row may unblock a partition or block keys. */
            c->held_known = false;
        else if (batch->whole || hold != KEY_FREE)
            undelivered_keys_hold(&c->held, row->key, hold);
    }
}

static void batch_committed(struct consumer *c, const struct batch *batch)
{
    recovery_retry_committed(c);
    c->retries.one_by_one -= batch->count < c->retries.one_by_one
                                 ? batch->count
                                 : c->retries.one_by_one;
    let_go(c, batch);
    if (batch->count > 0)
        c->retries.next_at = 0; /* more rows may be due */
    for (size_t i = 0; i < batch->count; i++) {
        const struct retry *a = &batch->attempts[i];

        count_applied(c, a);
        /* A keyless message has a row per partition, but is reported once. */
        if (!a->failed || a->outcome.skip ||
            (i > 0 && a->row->unresolved && a[-1].failed &&
             a[-1].row->message.position == a->row->message.position))
            continue;
        entries_report_one(c, &a->outcome.entry);
    }
    entries_report(c);
    consumer_committed(c);
}

enum status retry_due(struct consumer *c, bool *worked, struct diag *diag)
{
    struct batch batch = {.count = 0};
    struct transaction t = {
        .run = run_retries, .arg = &batch, .conflicts = &c->retries.conflicts};
    enum status status = transaction_run(c, &t, diag);

    *worked = false;
    switch (t.outcome) {
    case TRANSACTION_BLOCKED:
    case TRANSACTION_NONE:
        break;
    case TRANSACTION_EMPTY:
        batch.whole = true;
        let_go(c, &batch);
        drain_end(c);
        break;
    case TRANSACTION_COMMITTED:
        *worked = true;
        batch_committed(c, &batch);
        drain_continue(c);
        break;
    case TRANSACTION_SPLIT:
        *worked = status == STATUS_OK;
        c->retries.one_by_one = batch.count;
        c->retries.next_at = 0; /* the rows are still due */
        drain_continue(c);
        break;
    }
    return status;
}
