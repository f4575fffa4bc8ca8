/*
 * Each partition has two positions in memory. `stored` is its checkpoint in the
 * database, counting a pending commit. `reached` is where reading continues.
 *
 * Invariant: stored <= reached, and the messages between them have no work for
 * that partition under the current declaration. Dropping `reached` is therefore
 * always safe, and saving it is safe only under unchanged leases.
 *
 * Example: a listener for OrderPlaced is at 100, and events 101 to 900 have
 * other types. `reached` becomes 900 without a write, and a save follows in
 * about a minute. A crash before that only repeats the read. If a deployment
 * adds a handler for event 500 meanwhile, it also changes the leases, and the
 * save is dropped. Storing 900 would hide event 500 from the new handler.
 */
#include "engine/step/checkpoint_cache.h"

#include "driver/db/traits.h"
#include "engine/batch/blocked.h"
#include "engine/batch/pending_commit.h"
#include "engine/batch/transaction.h"
#include "engine/core/declared.h"
#include "engine/recovery/recovery.h"
#include "engine/rows/archived_replay.h"
#include "engine/step/fire.h"
#include "engine/step/fire_schedule.h"
#include "engine/step/narrow.h"
#include "store/source/source.h"

/* Minimum interval between saves of progress past irrelevant messages. */
#define SAVE_EVERY_US (60 * CLOCK_SECOND)

static void copy_positions(struct checkpoints *to,
                           const struct checkpoints *from)
{
    memcpy(to->position, from->position,
           (size_t)from->partitions * sizeof(*from->position));
}

void checkpoint_cache_begin_page(struct consumer *c)
{
    copy_positions(&c->checkpoints.before, &c->checkpoints.stored);
}

void checkpoint_cache_pass(struct consumer *c, int64_t position)
{
    for (size_t i = 0; i < c->leases.count; i++)
        if (c->checkpoints.reached.position[c->leases.mine[i]] < position)
            c->checkpoints.reached.position[c->leases.mine[i]] = position;
}

/* The result of a pending commit does not matter, because the checkpoints are
 * read next. */
static void abandon_pages(struct consumer *c)
{
    bool undone;

    if (pending_commit_is_of(c))
        (void)!pending_commit_wait(c->env->pending_commit, &undone, NULL);
    consumer_abandon(c);
    event_page_forget(&c->page);
}

void checkpoint_cache_forget(struct consumer *c)
{
    abandon_pages(c);
    copy_positions(&c->checkpoints.reached, &c->checkpoints.stored);
    c->declaration.unchecked = true;
}

void checkpoint_cache_forget_last_batch(struct consumer *c)
{
    copy_positions(&c->checkpoints.stored, &c->checkpoints.before);
    copy_positions(&c->checkpoints.reached, &c->checkpoints.before);
}

/* Reads the blocked keys, in the caller's transaction. */
static enum status take_holds(struct consumer *c, struct diag *diag)
{
    enum status status = STATUS_OK;

    undelivered_keys_clear(&c->held);
    alias_index_clear(&c->aliases); /* drops the ids of deleted rows */
    c->retries.bounded = false;     /* an older row may now block its key */
    if (c->retries.any)
        status = undelivered_keys_read(c->env->db, c->row.id, c->source,
                                       &c->held, diag);
    c->held_known = status == STATUS_OK;
    return status;
}

enum status checkpoint_cache_load(struct consumer *c, struct diag *diag)
{
    const struct consumer_env *env = c->env;
    struct checkpoint_lock lock = {.epoch = 0};
    enum status status;

    abandon_pages(c);
    status = checkpoint_read(env->db, c->row.id, c->source,
                             &c->checkpoints.stored, &lock, diag);
    if (status == STATUS_OK && strcmp(c->source, TOPIC_EVENT_STORE) == 0)
        status = archived_replay_read(env->db, c->row.id, &c->options.filter,
                                      &c->replay.archived_through,
                                      &c->replay.lacks_archived, NULL, diag);
    if (status != STATUS_OK)
        return status;
    copy_positions(&c->checkpoints.reached, &c->checkpoints.stored);
    /* A row may have been corrected before a start, rebuild, seek or resume.
     * Other reloads keep the rows, which the source's consumers share. */
    if (c->live.loaded_at == 0 || c->row.epoch != lock.epoch ||
        c->row.state != lock.state)
        source_forget_rows(c->topic);
    c->row.state = lock.state;
    c->row.halt_reason = lock.halt_reason;
    c->row.epoch = lock.epoch;
    c->replay.through = lock.replay_through;
    c->replay.incomplete = lock.incomplete;
    c->replay.accepted_start = topic_table_source(c->source) != NULL
                                   ? lock.incomplete_through
                                   : 0;
    buffer_clear(&c->replay.swept);
    c->replay.publishes = false;
    c->replay.finish_at = 0;
    page_cache_clear(env->pages);
    /* If the checkpoints have not moved, the same messages caused the
     * conflicts, so the conflict count is kept across a reconnect. */
    if (!consumer_is_at(c, &c->checkpoints.before))
        c->batch.conflicts = 0;
    copy_positions(&c->checkpoints.before, &c->checkpoints.stored);
    c->batch.per_unit = false;
    c->live.narrowed_to = 0;
    c->live.loaded_at = clock_monotonic();
    fire_poll_now(c);
    c->retries = (struct consumer_retries){
        .any = lock.undelivered,
        .one_by_one = c->retries.one_by_one,
        .conflicts = c->retries.conflicts,
        .level_to = c->retries.level_to,
    };
    return take_holds(c, diag);
}

/* Starts recovery in partitions that were taken from an expired instance, and
 * cancels recovery in partitions whose leases were lost. A deployment also
 * changes the leases, so the declaration must be checked again. */
static void take_leases(struct consumer *c)
{
    for (int p = 0; c->leases.changed && p < c->leases.partitions; p++) {
        if (!leases_hold(&c->leases, p))
            c->recovery.at[p] = (struct recovery_partition){CHECKPOINT_NONE,
                                                            false};
        else
            c->declaration.unchecked = true;
        if (leases_hold(&c->leases, p) && c->leases.taken_over[p]) {
            recovery_begin(c, p);
            fire_begin_recovery(c);
        }
        c->leases.taken_over[p] = false;
    }
    if (!leases_hold(&c->leases, c->recovery.counted.partition))
        c->recovery.counted.position = 0; /* the row stays for the new owner */
    c->leases.changed = false;
}

enum status checkpoint_cache_reload(struct consumer *c, struct diag *diag)
{
    bool ran = consumer_runs(c);
    int64_t epoch = c->row.epoch;
    enum status status = db_begin(c->env->db, diag);

    if (status != STATUS_OK)
        return status;
    status = checkpoint_cache_load(c, diag);
    db_rollback(c->env->db);
    if (status != STATUS_OK)
        return status;
    take_leases(c);
    if (ran)
        declared_log_halted(c);
    if (!ran || c->row.epoch != epoch) {
        c->declaration.unchecked = true;
        traits_expire(c->env->db); /* a rebuild may recreate tables */
    }
    return STATUS_OK;
}

enum status checkpoint_cache_read_holds(struct consumer *c, struct diag *diag)
{
    enum status status = db_begin(c->env->db, diag);

    if (status != STATUS_OK)
        return status;
    status = take_holds(c, diag);
    db_rollback(c->env->db);
    return status;
}

/* Whether a partition has unsaved progress and a stored checkpoint below
 * `position`. */
static bool has_unsaved_below(const struct consumer *c, int64_t position)
{
    for (int p = 0; p < c->checkpoints.reached.partitions; p++)
        if (leases_hold(&c->leases, p) &&
            c->checkpoints.stored.position[p] <
                c->checkpoints.reached.position[p] &&
            c->checkpoints.stored.position[p] < position)
            return true;
    return false;
}

static bool has_unsaved(const struct consumer *c)
{
    return has_unsaved_below(c, INT64_MAX);
}

bool checkpoint_cache_save_is_due(const struct consumer *c, int64_t topic_start)
{
    if (consumer_time(c->env) - c->checkpoints.saved_at >= SAVE_EVERY_US ||
        ((c->options.own_key || !c->live.partly_saved) && narrow_lags(c) &&
         clock_monotonic() - c->live.applied_at >= CONSUMER_BUSY_US))
        return has_unsaved(c);
    /* A stored checkpoint below the topic's start would look like missing
     * history. */
    return topic_start > 0 && has_unsaved_below(c, topic_start);
}

/* Lists this process's partitions whose unsaved progress is at `position`. */
static size_t unsaved_at(const struct consumer *c, int64_t position,
                         int64_t *partitions)
{
    size_t count = 0;

    for (int p = 0; p < c->checkpoints.reached.partitions; p++)
        if (leases_hold(&c->leases, p) &&
            c->checkpoints.reached.position[p] == position &&
            c->checkpoints.stored.position[p] < position)
            partitions[count++] = p;
    return count;
}

enum status checkpoint_cache_save(struct consumer *c, struct diag *diag)
{
    const struct consumer_env *env = c->env;
    int64_t *partitions;
    struct checkpoint_lock lock = {.epoch = 0};
    bool run, undone;
    enum status status = STATUS_OK;

    if (pending_commit_is_of(c))
        status = pending_commit_wait(c->env->pending_commit, &undone, diag);
    if (status == STATUS_OK)
        status = recovery_end(c, diag);
    if (status == STATUS_OK)
        status = fire_end(c, diag);
    if (status == STATUS_FENCED)
        return checkpoint_cache_reload(c, diag);
    if (status != STATUS_OK)
        return status;
    /* Progress is valid only under the leases that it was made with. A
     * deployment may have changed them, and may handle the passed messages. */
    if (c->leases.changed || !has_unsaved(c) || !consumer_runs(c))
        return STATUS_OK;
    status = transaction_begin(c, &run, &lock, diag);
    if (status == STATUS_FENCED) /* another instance owns the partitions now */
        return checkpoint_cache_reload(c, diag);
    if (status != STATUS_OK || !run)
        return status;
    arena_reset(&c->arena);
    partitions = arena_alloc(&c->arena,
                             (size_t)c->checkpoints.reached.partitions *
                                 sizeof(*partitions));
    for (int p = 0;
         status == STATUS_OK && p < c->checkpoints.reached.partitions; p++) {
        size_t count = unsaved_at(c, c->checkpoints.reached.position[p],
                                  partitions);

        /* Queue one statement per position, when the loop reaches the lowest
         * partition at that position. */
        if (count > 0 && partitions[0] == p)
            status = checkpoint_advance(
                env->db, c->row.id, c->source, partitions, count,
                c->checkpoints.reached.position[p], diag);
    }
    if (status == STATUS_OK)
        status = checkpoint_still(env->db, c->row.id, c->row.epoch, c->topic_on,
                                  diag);
    status = db_end(env->db, status, diag);
    if (status != STATUS_OK)
        return status;
    copy_positions(&c->checkpoints.stored, &c->checkpoints.reached);
    c->checkpoints.saved_at = consumer_time(c->env);
    blocked_end(c);
    return STATUS_OK;
}
