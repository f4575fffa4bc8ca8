/*
 * Runs the deadlines that fire_schedule.c has found due.
 *
 * Invariant: a deadline does not fire while an undelivered message blocks its
 * saga or its partition, in any source. It is postponed without using an
 * attempt. A deadline that fails blocks nothing.
 *
 * Example: PaymentReceived of saga O-42 has failed and awaits a retry. The
 * saga's timeout becomes due, and is postponed by 5 seconds at a time. Firing
 * it would cancel a paid order. Once the saga is unblocked, its postponed
 * deadlines get their due times back, so they fire in the original order.
 *
 * After a crash, a due deadline is "suspect": its handler may have killed the
 * process. One transaction counts the attempt, and the next fires that deadline
 * alone. A deadline that always crashes thus ends as a dead letter.
 */
#include "engine/step/fire.h"

#include "base/sizes.h"
#include "engine/batch/entries.h"
#include "engine/batch/outcome.h"
#include "engine/batch/parked.h"
#include "engine/batch/transaction.h"
#include "engine/batch/units.h"
#include "engine/core/attempt_slot.h"
#include "engine/core/batch_target.h"
#include "engine/core/observe.h"
#include "engine/rows/deadline.h"
#include "engine/step/fire_schedule.h"
#include "engine/step/missed.h"
#include "sql_statements.h"

#include <limits.h>
#include <stdio.h>

/* How long a deadline is postponed if its saga has a blocked message. */
#define HELD_US (5 * CLOCK_SECOND)

/* Target duration of a transaction during a backlog. Only messages of the same
 * sagas wait for its locks. */
#define TARGET_US (100 * CLOCK_SECOND / 1000)

struct batch {
    struct deadline *rows;
    struct deadline_failed *failed; /* per row; valid where `fails` is set */
    bool *fails;
    bool *missed; /* per row: its saga has a missed event */
    size_t count; /* rows of this transaction */
    size_t units; /* before the batch was cut */
    int64_t now;  /* deadline_clock */
    bool whole;   /* the turn has no other deadline */
    bool counts;  /* the batch only counts the attempt of the next batch */
    /* the attempt of the batch's single row is already counted */
    bool counted;
    bool recorded; /* the failures have been queued */
};

/* --- failures ------------------------------------------------------------- */

static int attempt_of(const struct batch *batch, const struct deadline *row)
{
    if (batch->counted)
        return row->attempts;
    return row->attempts < INT_MAX ? row->attempts + 1 : INT_MAX;
}

static void fails(struct consumer *c, struct batch *batch, size_t i,
                  int attempts, const struct failure *failure)
{
    const struct retry_policy *retry = &c->options.policy.retry;
    const struct deadline *row = &batch->rows[i];
    struct deadline_failed *f = &batch->failed[i];
    bool again = !failure->permanent && !failure->dead_letter &&
                 retry_policy_allows(retry, attempts);

    batch->fails[i] = true;
    *f = (struct deadline_failed){
        .deadline = row,
        .status = again ? DEADLINE_FAILED : DEADLINE_DEAD_LETTER,
        .attempts = attempts,
        .failure = entries_keep_failure(c, failure),
        .next_at = outcome_retry_at(retry, &row->message, attempts, batch->now),
    };
}

/* Postpones a deadline without using an attempt. An attempt that was counted in
 * advance is subtracted again. */
static void waits(struct consumer *c, struct batch *batch, size_t i,
                  const char *why)
{
    struct deadline_failed *f = &batch->failed[i];
    int attempts = batch->rows[i].attempts - (batch->counted ? 1 : 0);
    struct failure failure;

    failure_set(&failure, false, "held", "%s", why);
    failure.waits = true;
    fails(c, batch, i, attempts, &failure);
    f->status = attempts > 0 ? DEADLINE_FAILED : DEADLINE_PENDING;
    f->next_at = batch->now + HELD_US;
}

static enum key_hold unit_fails(struct consumer *c, void *arg, size_t unit,
                                const struct failure *failure)
{
    struct batch *batch = arg;
    const struct unit *u = &c->batch.units[unit];

    if (failure->waits)
        waits(c, batch, u->origin, failure->reason);
    else
        fails(c, batch, u->origin, u->attempt, failure);
    if (failure->waits && failure->snooze_us > 0)
        batch->failed[u->origin].next_at = failure_due_at(batch->now,
                                                          failure->snooze_us);
    /* take_rows would put a deadline of class `held` before the others of its
     * saga, which must not wait for a removed handler. */
    if (failure_class_is(failure->class, "rollback"))
        batch->failed[u->origin].failure = entries_keep_failure(c, failure);
    /* A failed deadline blocks neither messages nor other deadlines. */
    return KEY_FREE;
}

/* A failed message of the saga awaits its retry. The saga's state is outdated,
 * so the deadline waits as later messages do. */
static void unit_waits(struct consumer *c, void *arg, size_t unit,
                       enum key_hold hold)
{
    waits(c, arg, c->batch.units[unit].origin,
          hold == KEY_DEAD
              ? "waiting for a dead letter of its saga to be retried or deleted"
              : "waiting for a failed message of its saga to be retried");
}

/* --- one transaction ------------------------------------------------------ */

static bool is_suspect(const struct consumer *c, const struct deadline *row)
{
    return c->fire.recovering > 0 ||
           failure_class_is(row->class, FAILURE_CRASH);
}

/* Whether the row holds the count that this process wrote in advance. */
static bool is_counted(const struct consumer *c, const struct deadline *row)
{
    return c->fire.counted_attempts > 0 &&
           row->attempts == c->fire.counted_attempts &&
           uuid_equal(&row->id, &c->fire.counted);
}

/* Whether a keyless message blocks the deadline's partition in any source. The
 * reply that the deadline waits for may come after that message. */
static bool is_blocked(const struct consumer *c, const struct deadline *row)
{
    for (; c != NULL; c = c->sources.next)
        if (row->partition >= 0 && row->partition < c->held.partitions &&
            c->held.blocked[row->partition])
            return true;
    return false;
}

static bool is_held_in_other_source(const struct consumer *c,
                                    const struct deadline *row)
{
    for (c = c->sources.next; c != NULL; c = c->sources.next)
        if (undelivered_keys_held(&c->held, row->saga_id) != KEY_FREE)
            return true;
    return false;
}

/* True if the last attempt was counted in advance and then crashed its host. */
static bool is_spent(const struct consumer *c, const struct deadline *row)
{
    return row->reason.data != NULL && row->attempts > 0 &&
           !retry_policy_allows(&c->options.policy.retry, row->attempts);
}

/* Cuts the batch before the first suspect row. If that row is the first, it is
 * fired alone. */
static void take_suspect(const struct consumer *c, struct batch *batch)
{
    size_t count = 0;

    while (count < batch->count && !is_suspect(c, &batch->rows[count]))
        count++;
    if (count == 0 && batch->count > 0) {
        batch->counted = is_counted(c, &batch->rows[0]);
        batch->counts = !batch->counted && !is_spent(c, &batch->rows[0]) &&
                        !is_blocked(c, &batch->rows[0]) && !batch->missed[0];
        count = 1;
    }
    batch->whole = batch->whole && count == batch->count;
    batch->count = count;
}

/* Ends the batch before a saga's second deadline. When units run one by one, a
 * handler's changes to its saga's deadlines are written at once, and would make
 * the rows that were read outdated. */
static void take_one_each(struct batch *batch)
{
    for (size_t i = 1; i < batch->count; i++)
        for (size_t before = 0; before < i; before++)
            if (text_equal(batch->rows[i].saga_id,
                           batch->rows[before].saga_id)) {
                batch->count = i;
                batch->whole = false;
                return;
            }
}

/* Counts the deadline's attempt in advance. Keeps the due time, so that the
 * next batch starts with the same deadline. */
static enum status count_attempt(struct consumer *c, struct batch *batch,
                                 struct diag *diag)
{
    const struct deadline *row = &batch->rows[0];
    struct deadline_failed counted = {
        .deadline = row,
        .status = DEADLINE_FAILED,
        .attempts = attempt_of(batch, row),
        .next_at = row->next_at,
    };
    struct failure unknown_cause;

    failure_unfinished(&unknown_cause, false);
    counted.failure = entries_keep_failure(c, &unknown_cause);
    c->fire.counted = row->id;
    c->fire.counted_attempts = counted.attempts;
    return deadline_fail(c->env->db, c->env->names, &counted, 1, &c->arena,
                         diag);
}

static void rows_to_units(struct consumer *c, struct batch *batch)
{
    c->batch.nunits = c->batch.nentries = c->batch.nskipping = 0;
    for (size_t i = 0; i < batch->count; i++) {
        const struct deadline *row = &batch->rows[i];
        struct failure recorded;

        batch->fails[i] = false;
        if (is_blocked(c, row)) {
            waits(c, batch, i,
                  "waiting for a message whose saga is unknown: that message, "
                  "or a later one in its partition, may belong to this saga");
            continue;
        }
        if (is_held_in_other_source(c, row)) {
            waits(c, batch, i,
                  "waiting for a failed message of its saga to be retried or "
                  "deleted");
            continue;
        }
        if (batch->missed[i]) {
            waits(c, batch, i,
                  "waiting for a dead letter of an event that its saga has "
                  "missed; retry or delete that dead letter");
            continue;
        }
        if (!batch->counted && is_spent(c, row)) {
            failure_restore(&recorded, row->class, row->reason, row->trace);
            fails(c, batch, i, row->attempts, &recorded);
            continue;
        }
        units_add(c, &(struct unit){
                         .message = &row->message,
                         .key = row->saga_id,
                         .partition = row->partition,
                         .attempt = attempt_of(batch, row),
                         .origin = i,
                         .deadline = row,
                     });
    }
}

/* Queues the updates of failed deadlines. Runs before the applier's writes,
 * because a later deadline of the batch may have moved or cancelled a failed
 * deadline. */
static enum status record_failed(struct consumer *c, void *arg,
                                 struct diag *diag)
{
    struct batch *batch = arg;
    struct deadline_failed *failed;
    size_t count = 0;

    /* Deadlines that were cut from the batch stay due. */
    if (c->batch.nunits < batch->units) {
        batch->count = c->batch.units[c->batch.nunits - 1].origin + 1;
        batch->whole = false;
    }
    failed = arena_alloc(&c->arena, batch->count * sizeof(*failed) + 1);
    for (size_t i = 0; i < batch->count; i++)
        if (batch->fails[i])
            failed[count++] = batch->failed[i];
    batch->recorded = true;
    return deadline_fail(c->env->db, c->env->names, failed, count, &c->arena,
                         diag);
}

static enum status run_units(struct consumer *c, struct batch *batch,
                             struct transaction_pass *pass, struct diag *diag)
{
    const struct consumer_env *env = c->env;
    const struct units_run run = {
        .per_unit = pass->per_unit,
        .refused = pass->refused,
        .held = &c->held,
        .fails = unit_fails,
        .waits = unit_waits,
        .ran = record_failed,
        .arg = batch,
    };
    enum status status;

    batch->failed = arena_alloc(&c->arena,
                                batch->count * sizeof(*batch->failed));
    batch->fails = arena_alloc(&c->arena, batch->count);
    c->batch.began = clock_monotonic();
    units_set_slot(c, ATTEMPT_RETRY);
    undelivered_keys_clear(&c->batch.newly);
    rows_to_units(c, batch);
    batch->units = c->batch.nunits;
    status = units_apply(c, &run, &pass->repeat, diag);
    if (status != STATUS_OK || pass->repeat)
        return status;
    if (!batch->recorded)
        status = record_failed(c, batch, diag);
    if (status == STATUS_OK)
        status = checkpoint_still(env->db, c->row.id, c->row.epoch, c->topic_on,
                                  diag);
    return status == STATUS_OK ? parked_record(c, diag) : status;
}

static size_t limit_of(const struct consumer *c)
{
    const struct consumer_fire *f = &c->fire;
    size_t most = c->env->batch;

    if (f->one_by_one > 0 || f->recovering > 0)
        return 1;
    if (f->limit == 0)
        return most < SIZE(DEADLINE_FIRST_BATCH) ? most
                                                 : SIZE(DEADLINE_FIRST_BATCH);
    return f->limit < most ? f->limit : most;
}

static enum status read_due(struct consumer *c, struct batch *batch,
                            int64_t until, struct diag *diag)
{
    const struct consumer_env *env = c->env;

    arena_reset(&c->arena);
    return deadline_due(env->db, c->name.name, &c->leases, until, limit_of(c),
                        env->batch_bytes, &c->arena, &batch->rows,
                        &batch->count, &batch->whole, diag);
}

/* A saga's deadlines fire in order of due time, so its postponed deadlines
 * return to their places before any of them fires. */
static enum status take_rows(struct consumer *c, struct batch *batch,
                             struct diag *diag)
{
    int64_t until = c->fire.until < batch->now ? c->fire.until : batch->now;
    enum status status = read_due(c, batch, until, diag);
    struct text *sagas = arena_alloc(&c->arena,
                                     batch->count * sizeof(*sagas) + 1);
    int64_t restored = 0;
    size_t count = 0;

    for (size_t i = 0; i < batch->count; i++) {
        const struct deadline *row = &batch->rows[i];

        if (!is_blocked(c, row) && !is_held_in_other_source(c, row) &&
            undelivered_keys_held(&c->held, row->saga_id) == KEY_FREE)
            sagas[count++] = row->saga_id;
    }
    if (status == STATUS_OK && count > 0)
        status = db_execute(c->env->db,
                            SQL(DEADLINE_RESTORE, db_string(c->name.name),
                                db_texts(sagas, count), db_timestamp(until)),
                            &restored, diag);
    return status == STATUS_OK && restored > 0 ? read_due(c, batch, until, diag)
                                               : status;
}

/* No deadline fires before the missed events are known. */
static enum status hold_rows(struct consumer *c, struct batch *batch,
                             struct diag *diag)
{
    bool pending;
    enum status status;

    batch->missed = arena_alloc_zero(&c->arena, batch->count + 1);
    status = missed_hold(c, batch->rows, batch->count, batch->missed, &pending,
                         diag);
    if (pending)
        batch->count = 0;
    return status;
}

static enum status batch_run(struct consumer *c, struct batch *batch,
                             struct transaction_pass *pass, struct diag *diag)
{
    const struct consumer_env *env = c->env;
    enum status status = deadline_clock(env->db, env->clock, &batch->now, diag);

    if (status == STATUS_OK)
        status = take_rows(c, batch, diag);
    if (status == STATUS_OK)
        status = hold_rows(c, batch, diag);
    if (status != STATUS_OK)
        return status;
    if (batch->count == 0)
        return deadline_next(env->db, c->name.name, &c->leases,
                             &c->fire.next_at, diag);
    take_suspect(c, batch);
    if (pass->per_unit)
        take_one_each(batch);
    if (batch->counts)
        return count_attempt(c, batch, diag);
    return run_units(c, batch, pass, diag);
}

static enum status run_deadlines(struct consumer *c, void *arg,
                                 struct transaction_pass *pass,
                                 struct diag *diag)
{
    struct batch *batch = arg;
    enum status status;

    *batch = (struct batch){.count = 0};
    status = batch_run(c, batch, pass, diag);
    pass->count = batch->count;
    pass->skips_end = batch->counts;
    if (batch->count == 0)
        pass->batch = TRANSACTION_BATCH_EMPTY;
    else if (batch->counts)
        pass->batch = TRANSACTION_BATCH_PREPARATORY;
    return status;
}

/* --- after the commit ----------------------------------------------------- */

static void log_failure(const struct consumer *c,
                        const struct deadline_failed *f, int64_t now)
{
    const struct deadline *d = f->deadline;
    int64_t wait = f->next_at - now;
    char id[UUID_TEXT_LEN + 1], follows[96], cause[FAILURE_CAUSE_SIZE];
    const struct log_about about = {
        .consumer = c->name.name, .message_id = id, .alike = cause};

    uuid_format(&d->id, id);
    failure_cause(f->failure, cause);
    if (f->status == DEADLINE_DEAD_LETTER)
        snprintf(follows, sizeof(follows),
                 "it is a dead letter after %d attempts", f->attempts);
    else
        snprintf(follows, sizeof(follows),
                 "attempt %d of %d, retrying in %.1f s", f->attempts,
                 c->options.policy.retry.attempts,
                 (double)(wait > 0 ? wait : 0) / (double)CLOCK_SECOND);
    log_write(c->env->log,
              f->status == DEADLINE_DEAD_LETTER ? LOG_ERROR : LOG_WARN, &about,
              "deadline '" TEXT_FORMAT "' of saga '" TEXT_FORMAT
              "' could not be fired: %s; %s",
              TEXT_ARGS(d->name), TEXT_ARGS(d->saga_id), f->failure->reason,
              follows);
}

/* Adapts the batch size to the target duration. */
static void adapt(struct consumer *c, size_t count, int64_t took_us)
{
    struct consumer_fire *f = &c->fire;
    size_t limit = limit_of(c);
    size_t fits = batch_target_size(&c->batch.target, TARGET_US, limit, count,
                                    took_us);

    if (count >= limit || fits < limit)
        f->limit = fits < c->env->batch ? fits : c->env->batch;
}

static void batch_committed(struct consumer *c, const struct batch *batch)
{
    struct consumer_fire *f = &c->fire;
    bool single = f->one_by_one > 0 || f->recovering > 0;

    f->counted_attempts = 0;
    if (!single)
        adapt(c, batch->count, clock_monotonic() - c->batch.began);
    f->one_by_one -= batch->count < f->one_by_one ? batch->count
                                                  : f->one_by_one;
    f->recovering -= batch->count < f->recovering ? batch->count
                                                  : f->recovering;
    f->next_at = INT64_MIN; /* more deadlines may be due */
    f->not_before = 0;
    if (batch->whole)
        f->has_turn = false;
    for (size_t i = 0; i < batch->count; i++) {
        if (!batch->fails[i]) {
            observe_fired(c);
            continue;
        }
        if (batch->failed[i].failure->waits)
            continue;
        observe_failed(c, batch->failed[i].failure);
        log_failure(c, &batch->failed[i], batch->now);
    }
}

enum status fire_due(struct consumer *c, bool *worked, struct diag *diag)
{
    struct batch batch = {.count = 0};
    struct transaction t = {
        .run = run_deadlines, .arg = &batch, .conflicts = &c->fire.conflicts};
    enum status status = transaction_run(c, &t, diag);

    *worked = false;
    switch (t.outcome) {
    case TRANSACTION_BLOCKED:
    case TRANSACTION_NONE:
        break;
    case TRANSACTION_EMPTY:
        fire_found_none(c, t.pass.began, batch.now);
        break;
    case TRANSACTION_COMMITTED:
        *worked = true;
        batch_committed(c, &batch);
        break;
    case TRANSACTION_SPLIT:
        *worked = status == STATUS_OK;
        c->fire.one_by_one = batch.count;
        break;
    }
    return status;
}

enum status fire_end(struct consumer *c, struct diag *diag)
{
    const struct consumer_env *env = c->env;
    char id[UUID_TEXT_LEN + 1];
    struct checkpoint_lock lock = {.epoch = 0};
    bool run;
    enum status status;

    if (c->fire.counted_attempts == 0)
        return STATUS_OK;
    uuid_format(&c->fire.counted, id);
    status = transaction_begin(c, &run, &lock, diag);
    if (status != STATUS_OK || !run)
        return status;
    status = db_execute(env->db,
                        SQL(DEADLINE_UNCOUNT, db_string(id),
                            db_integer(c->fire.counted_attempts),
                            db_string(FAILURE_UNFINISHED)),
                        NULL, diag);
    status = db_end(env->db, status, diag);
    if (status == STATUS_OK)
        c->fire.counted_attempts = 0;
    return status;
}
