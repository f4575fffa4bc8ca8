/*
 * Turns a page into units, one per message and key, and runs them.
 *
 * Invariant: each unit up to `through` is applied, is skipped on purpose, or
 * has an undelivered row when the checkpoints commit. No unit after `through`
 * is applied.
 *
 * Example: a page has 41 (key A), 42 (B), 43 (A) and 44 (B). Message 41 fails
 * and gets a row, 42 is applied, and 43 gets a row that waits behind 41. Then
 * the batch runs out of time, so `through` falls to 43. A checkpoint of 44
 * would lose the last message. A shared transaction (group.c) has already
 * queued that checkpoint, so it must roll back, and the page is repeated with
 * the checkpoints locked.
 */
#include "engine/step/page_batch.h"

#include "base/memory.h"
#include "engine/batch/blocked.h"
#include "engine/batch/entries.h"
#include "engine/batch/outcome.h"
#include "engine/batch/page_units.h"
#include "engine/batch/parked.h"
#include "engine/batch/units.h"
#include "engine/core/observe.h"
#include "engine/recovery/recovery.h"
#include "engine/recovery/recovery_page.h"
#include "engine/step/late.h"
#include "engine/step/retry_turn.h"

/* Later messages of a blocked key wait in position order. */
static void page_unit_waits(struct consumer *c, void *arg, size_t unit,
                            enum key_hold hold)
{
    (void)arg;
    entries_add_waiting(c, &c->batch.units[unit], hold);
}

static enum key_hold page_unit_fails(struct consumer *c, void *arg, size_t unit,
                                     const struct failure *failure)
{
    const struct unit *u = &c->batch.units[unit];
    struct outcome outcome = outcome_of(c, u, u->attempt, false, failure);

    (void)arg;
    if (outcome.skip)
        entries_add_skip(c, u, false, outcome.entry.failure);
    else
        entries_add(c, &outcome.entry);
    return outcome.hold;
}

/* Deletes the skips that all partitions have passed, including those of other
 * instances. */
static enum status forget_skips(struct consumer *c, const struct poll *poll,
                                int64_t through, struct diag *diag)
{
    struct checkpoint_lock lock = {.epoch = 0};
    struct checkpoints now;
    int64_t lowest = through;
    enum status status = STATUS_OK;

    checkpoints_init(&now, c->checkpoints.stored.partitions);
    memcpy(now.position, c->checkpoints.stored.position,
           (size_t)now.partitions * sizeof(*now.position));
    if (!leases_hold_all(&c->leases))
        status = checkpoint_read(c->env->db, c->row.id, c->source, &now, &lock,
                                 diag);
    for (int p = 0; p < now.partitions; p++)
        if (!poll_has(poll, p) && now.position[p] < lowest)
            lowest = now.position[p];
    checkpoints_free(&now);
    if (status != STATUS_OK)
        return status;
    return skips_forget(c->env->db, c->row.id, c->source, lowest, diag);
}

/* The batch's sizes before its units ran. The entries and skips at that point
 * belong to a keyless message that ends the page. */
struct page_end {
    size_t units, entries, skipping;
};

/* The page has ended before its last units. Drops the rows of its final
 * keyless message, which the next page will read again. */
static void end_early(struct consumer *c, const struct page_end *end,
                      int64_t *through)
{
    c->batch.nentries -= end->entries;
    for (size_t i = 0; i < c->batch.nentries; i++)
        c->batch.entries[i] = c->batch.entries[i + end->entries];
    c->batch.nskipping -= end->skipping;
    for (size_t i = 0; i < c->batch.nskipping; i++)
        c->batch.skipping[i] = c->batch.skipping[i + end->skipping];
    *through = c->batch.units[c->batch.nunits - 1].message->position;
}

/* Offers the state cache to the applier. Only a page that is applied as a whole
 * uses cached states, and only with a single source, because another source
 * would make them outdated. */
static void offer_cache(struct consumer *c, const struct poll *poll,
                        const struct transaction_pass *pass)
{
    const struct applier_ops *ops = c->applier.ops;

    if (ops->use_cache != NULL && c->sources.count == 1 &&
        c->env->cached_bytes != NULL && c->batch.nunits > 0 &&
        !pass->per_unit && pass->refused == NULL)
        ops->use_cache(c->applier.self, c->env->cached_bytes,
                       poll->after <= 0 && poll->npartitions == c->leases.count,
                       c->live.cache_aged);
}

static void begin_batch(struct consumer *c, const struct poll *poll,
                        bool undelivered)
{
    c->batch.began = clock_monotonic();
    units_set_slot(c, poll->after);
    c->batch.nunits = c->batch.nentries = c->batch.nskipping = 0;
    c->batch.parked_listed = c->batch.parked_tried = c->batch.parked_done = 0;
    c->batch.ended = NULL;
    c->batch.met_recorded = false;
    undelivered_keys_clear(&c->batch.newly);
    /* Another process may have deleted undelivered rows, but only this process
     * adds them. */
    c->retries.any = undelivered;
    if (!undelivered)
        undelivered_keys_clear(&c->held);
}

enum status page_batch_begin(struct page_batch *b, struct diag *diag)
{
    struct consumer *c = b->consumer;
    const struct poll *poll = b->poll;
    const struct checkpoint_lock *lock = &b->pass->lock;
    struct recorded *recorded = &b->recorded;
    enum meter_item phase;
    enum status status = STATUS_OK;

    b->through = c->page.through;
    *recorded = (struct recorded){.count = 0};
    begin_batch(c, poll, lock->undelivered);
    if (lock->skipped)
        status = skips_read(c->env->db, c->row.id, c->source, poll->after,
                            c->page.through, &c->batch.skips, diag);
    if (status == STATUS_OK && b->locked && lock->undelivered)
        status = recorded_read(c, poll, recovery_reads_to(c), recorded, diag);
    if (status == STATUS_OK && recovery_is_of(c, poll))
        status = recovery_undo_count(c, recorded->rows, &recorded->count, diag);
    if (status == STATUS_OK)
        status = recovery_page_undo_count(c, poll, recorded, diag);
    if (status != STATUS_OK)
        return status;
    c->batch.met_recorded = recorded_end_page(c, poll, recorded);
    if (!c->options.own_key)
        return page_units(c, poll, lock, recorded, &b->through, diag);
    phase = meter_enter(c->env->meter, METER_LUA);
    status = page_units(c, poll, lock, recorded, &b->through, diag);
    meter_enter(c->env->meter, phase);
    return status;
}

static enum status record(const struct page_batch *b, struct diag *diag)
{
    struct consumer *c = b->consumer;
    enum status status = STATUS_OK;

    if (b->locked)
        status = checkpoint_still(c->env->db, c->row.id, c->row.epoch,
                                  c->topic_on, diag);
    if (status == STATUS_OK)
        status = entries_record(c, false, diag);
    if (status == STATUS_OK)
        status = parked_record(c, diag);
    if (status == STATUS_OK)
        status = late_note_holes(c, b->poll, b->through, diag);
    if (status == STATUS_OK)
        status = recovery_count_next(c, b->poll, b->recorded.rows,
                                     b->recorded.count, diag);
    if (status == STATUS_OK && b->pass->lock.skipped)
        status = forget_skips(c, b->poll, b->through, diag);
    return status;
}

enum status page_batch_apply(struct page_batch *b, struct diag *diag)
{
    struct consumer *c = b->consumer;
    struct transaction_pass *pass = b->pass;
    const struct page_end end = {c->batch.nunits, c->batch.nentries,
                                 c->batch.nskipping};
    const struct units_run run = {
        .per_unit = pass->per_unit,
        .refused = pass->refused,
        .held = &c->held,
        .unverified = pass->unverified,
        .fails = page_unit_fails,
        .waits = page_unit_waits,
    };
    enum status status;

    units_set_slot(c, b->poll->after);
    offer_cache(c, b->poll, pass);
    status = units_apply(c, &run, &pass->repeat, diag);
    if (status != STATUS_OK || pass->repeat)
        return status;
    if (c->batch.nunits < end.units) {
        /* A group has already queued its checkpoints, which are now too high.
         */
        pass->repeat = !b->locked;
        if (pass->repeat)
            return STATUS_OK;
        end_early(c, &end, &b->through);
    }
    return record(b, diag);
}

/* Keys that the committed batch blocked stay blocked. */
static void keep_holds(struct consumer *c)
{
    for (size_t i = 0; i < c->batch.nentries; i++) {
        const struct undelivered_entry *e = &c->batch.entries[i];
        enum key_hold hold = undelivered_keys_held(&c->batch.newly, e->key);

        if (!e->unresolved && hold != KEY_FREE)
            undelivered_keys_hold(&c->held, e->key, hold);
    }
}

void page_committed(struct consumer *c, const struct poll *poll,
                    int64_t through)
{
    int64_t applied = 0;

    for (size_t i = 0; i < poll->npartitions; i++) {
        c->checkpoints.stored.position[poll->partitions[i]] = through;
        c->checkpoints.reached.position[poll->partitions[i]] = through;
    }
    for (size_t i = 0; i < c->page.count; i++)
        applied += c->page.messages[i].position <= through;
    observe_passed(c, applied, observe_page(c, poll, through));
    c->batch.one_by_one -= c->page.count < c->batch.one_by_one
                               ? c->page.count
                               : c->batch.one_by_one;
    recovery_passed(c, poll, through);
    keep_holds(c);
    entries_report(c);
    consumer_committed(c);
    blocked_end(c);
    c->batch.may_pipeline = c->batch.nskipping == 0;
    if (c->batch.met_recorded) { /* a stored row now blocks its key */
        c->held_known = false;
        retry_turn_now(c);
    }
}

void page_trim(struct consumer *c)
{
    if (c->applier.ops->trim == NULL || c->env->pages == NULL ||
        !c->env->pages->enabled)
        return;
    c->applier.ops->trim(c->applier.self);
    event_page_trim(&c->page);
    arena_free(&c->arena);
    mem_free(c->batch.units);
    c->batch.units = NULL;
    c->batch.nunits = c->batch.units_capacity = c->batch.nentries =
        c->batch.nskipping = 0;
}
