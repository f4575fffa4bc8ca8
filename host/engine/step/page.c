#include "engine/step/page.h"

#include "base/memory.h"
#include "engine/batch/blocked.h"
#include "engine/batch/entries.h"
#include "engine/batch/outcome.h"
#include "engine/batch/page_units.h"
#include "engine/batch/parked.h"
#include "engine/batch/pending_commit.h"
#include "engine/batch/transaction.h"
#include "engine/batch/units.h"
#include "engine/core/observe.h"
#include "engine/core/recorded.h"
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
        status = checkpoint_read(c->env->db, c->env->catalog, c->row.id,
                                 c->source, &now, &lock, diag);
    for (int p = 0; p < now.partitions; p++)
        if (!poll_has(poll, p) && now.position[p] < lowest)
            lowest = now.position[p];
    checkpoints_free(&now);
    if (status != STATUS_OK)
        return status;
    return skips_forget(c->env->db, c->env->catalog, c->row.id, c->source,
                        lowest, diag);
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
    c->batch.met_recorded = false;
    undelivered_keys_clear(&c->batch.newly);
    /* Another process may have deleted undelivered rows, but only this process
     * adds them. */
    c->retries.any = undelivered;
    if (!undelivered)
        undelivered_keys_clear(&c->held);
}

static enum status apply_units(struct consumer *c, const struct poll *poll,
                               struct transaction_pass *pass, struct diag *diag)
{
    const struct units_run run = {
        .per_unit = pass->per_unit,
        .refused = pass->refused,
        .held = &c->held,
        .fails = page_unit_fails,
        .waits = page_unit_waits,
    };

    offer_cache(c, poll, pass);
    return units_apply(c, &run, &pass->repeat, diag);
}

/* Applies the page inside an open transaction, without committing. `locked` is
 * false on the pipelined path. */
static enum status page_run(struct consumer *c, const struct poll *poll,
                            bool locked, struct transaction_pass *pass,
                            int64_t *through, struct diag *diag)
{
    const struct checkpoint_lock assumed = {.epoch = c->row.epoch,
                                            .undelivered = c->retries.any};
    const struct checkpoint_lock *lock = locked ? &pass->lock : &assumed;
    const struct consumer_env *env = c->env;
    struct recorded recorded = {.count = 0};
    struct page_end end = {0};
    enum status status = STATUS_OK;

    begin_batch(c, poll, lock->undelivered);
    if (lock->skipped)
        status = skips_read(env->db, env->catalog, c->row.id, c->source,
                            poll->after, c->page.through, &c->batch.skips,
                            diag);
    if (status == STATUS_OK && locked && lock->undelivered)
        status = recorded_read(c, poll, recovery_reads_to(c), &recorded, diag);
    if (status == STATUS_OK && recovery_is_of(c, poll))
        status = recovery_undo_count(c, recorded.rows, &recorded.count, diag);
    if (status == STATUS_OK)
        status = recovery_page_undo_count(c, poll, &recorded, diag);
    if (status == STATUS_OK)
        c->batch.met_recorded = recorded_end_page(c, poll, &recorded);
    if (status == STATUS_OK)
        status = page_units(c, poll, lock, &recorded, through, diag);
    if (status == STATUS_OK && !locked)
        status = pending_commit_advance(c, *through, diag);
    end = (struct page_end){c->batch.nunits, c->batch.nentries,
                            c->batch.nskipping};
    if (status == STATUS_OK)
        status = apply_units(c, poll, pass, diag);
    if (status != STATUS_OK || pass->repeat)
        return status;
    if (c->batch.nunits < end.units) {
        /* On the pipelined path, the queued checkpoint is now too high. */
        pass->repeat = !locked;
        if (pass->repeat)
            return STATUS_OK;
        end_early(c, &end, through);
    }

    if (locked)
        status = checkpoint_still(env->db, env->catalog, c->row.id,
                                  c->row.epoch, c->topic_on, diag);
    if (status == STATUS_OK)
        status = entries_record(c, false, diag);
    if (status == STATUS_OK)
        status = parked_record(c, diag);
    if (status == STATUS_OK)
        status = late_note_holes(c, poll, *through, diag);
    if (status == STATUS_OK)
        status = recovery_count_next(c, poll, recorded.rows, recorded.count,
                                     diag);
    if (status == STATUS_OK && lock->skipped)
        status = forget_skips(c, poll, *through, diag);
    if (status == STATUS_OK && locked)
        status = checkpoint_advance(env->db, env->catalog, c->row.id, c->source,
                                    poll->partitions, poll->npartitions,
                                    *through, diag);
    return status;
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
    observe_applied(c, applied);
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

/* Whether the batch has no failure or skip to report after its commit. Rows
 * that only wait behind a blocked key need no report. */
static bool is_plain(const struct consumer *c)
{
    if (c->batch.nskipping > 0)
        return false;
    for (size_t i = 0; i < c->batch.nentries; i++)
        if (c->batch.entries[i].failure != NULL)
            return false;
    return true;
}

/* Applies the page without reading the checkpoints first. *again is set if the
 * previous pending commit failed, so that the page must be read again. CONFLICT
 * and pass->repeat ask for the locked path. */
static enum status page_apply_pipelined(struct consumer *c,
                                        const struct poll *poll,
                                        struct transaction_pass *pass,
                                        bool *again, struct diag *diag)
{
    struct db *db = c->env->db;
    int64_t through = c->page.through;
    struct diag settled;
    enum status before, status;

    *again = false;
    c->batch.ended = NULL;
    status = db_begin_overlapping(db, diag);
    if (status != STATUS_OK)
        return status;
    status = db_lock_wait(db, blocked_wait(c), diag);
    if (status == STATUS_OK)
        status = page_run(c, poll, false, pass, &through, diag);
    before = pending_commit_wait(c->env->pending_commit, again, &settled);
    if (before != STATUS_OK) {
        *diag = settled;
        status = before;
    }
    if (status == STATUS_OK && !*again && !pass->repeat) {
        poll_announce(c, poll, through);
        if (is_plain(c)) {
            c->retries.needs_recheck |= c->batch.nentries > 0;
            status = pending_commit_send(c, poll, through, diag);
        } else {
            status = transaction_commit(c, false, diag);
            if (status == STATUS_OK)
                page_committed(c, poll, through);
        }
    }
    c->applier.ops->end(c->applier.self);
    if (status != STATUS_OK || *again || pass->repeat) {
        db_rollback(db);
        consumer_abandon(c);
    }
    return before == STATUS_OK && *again ? STATUS_OK : status;
}

struct locked_page {
    const struct poll *poll;
    int64_t through; /* the last position that the batch has applied */
};

static enum status run_locked(struct consumer *c, void *arg,
                              struct transaction_pass *pass, struct diag *diag)
{
    struct locked_page *page = arg;
    enum status status;

    page->through = c->page.through;
    status = page_run(c, page->poll, true, pass, &page->through, diag);
    pass->count = c->page.count;
    if (status == STATUS_OK && !pass->repeat)
        poll_announce(c, page->poll, page->through);
    return status;
}

/* Applies the page in a transaction that reads the checkpoints first. */
static enum status page_apply_locked(struct consumer *c,
                                     const struct poll *poll, bool per_unit,
                                     struct diag *diag)
{
    struct locked_page page = {.poll = poll};
    struct transaction t = {.run = run_locked,
                            .arg = &page,
                            .per_unit = per_unit,
                            .only = poll->narrowed ? poll : NULL,
                            .conflicts = &c->batch.conflicts};
    enum status status;

    c->batch.per_unit = false;
    status = transaction_run(c, &t, diag);
    if (t.outcome == TRANSACTION_COMMITTED) {
        page_committed(c, poll, page.through);
        c->batch.may_pipeline &= !t.pass.lock.skipped;
    } else if (t.outcome == TRANSACTION_SPLIT) {
        c->batch.one_by_one = t.pass.count;
    }
    return status;
}

/* Applies a page during recovery: as a whole, or one message per transaction,
 * each of which also counts the next. */
static enum status page_recover(struct consumer *c, const struct poll *poll,
                                struct diag *diag)
{
    struct poll here = *poll;
    bool go;
    enum status status = recovery_begin_page(c, &here, &go, diag);

    while (status == STATUS_OK && go) {
        status = page_apply_locked(c, &here, c->batch.per_unit, diag);
        here.after = c->page.through;
        if (status == STATUS_OK)
            status = recovery_next(c, &here, &go, diag);
    }
    c->recovery.counted.with_batch = false;
    c->recovery.counted.next = NULL;
    return status;
}

enum status page_apply(struct consumer *c, const struct poll *poll,
                       struct diag *diag)
{
    struct transaction_pass pass = {.per_unit = c->batch.per_unit};
    bool again;
    enum status status;

    if (c->page.count == 0) /* only the page's holes are stored */
        return page_apply_locked(c, poll, false, diag);
    if (recovery_is_of(c, poll))
        return page_recover(c, poll, diag);
    if (!pending_commit_allowed(c, poll))
        return page_apply_locked(c, poll, pass.per_unit, diag);
    status = page_apply_pipelined(c, poll, &pass, &again, diag);
    if (again || (status == STATUS_OK && !pass.repeat))
        return status;
    if (status == STATUS_LOST && c->batch.conflicts == 0)
        /* Count the first lost connection here; only the locked path counts
         * further ones. */
        c->batch.conflicts = 1;
    if (status != STATUS_OK && status != STATUS_CONFLICT &&
        !applier_is_fault(status))
        return status;
    blocked_suspect(c, status, diag);
    return page_apply_locked(c, poll, pass.repeat || status != STATUS_CONFLICT,
                             diag);
}

static enum status cannot_share(struct diag *diag)
{
    return diag_set(diag, STATUS_CONFLICT,
                    "a page needs a transaction of its own");
}

enum status page_share_begin(struct consumer *c, const struct poll *poll,
                             struct diag *diag)
{
    const struct checkpoint_lock assumed = {.epoch = c->row.epoch,
                                            .undelivered = c->retries.any};
    const struct recorded none = {.count = 0};
    int64_t through;
    enum status status;

    c->batch.ended = NULL;
    begin_batch(c, poll, assumed.undelivered);
    status = page_units(c, poll, &assumed, &none, &through, diag);
    return status == STATUS_OK && through < c->page.through ? cannot_share(diag)
                                                            : status;
}

enum status page_share_apply(struct consumer *c, const struct poll *poll,
                             struct diag *diag)
{
    struct transaction_pass pass = {.per_unit = false};
    size_t units = c->batch.nunits;
    enum status status;

    units_set_slot(c, poll->after);
    status = apply_units(c, poll, &pass, diag);
    /* End the batch now, because all projections keep their states in the same
     * slots of the script. */
    c->applier.ops->end(c->applier.self);
    /* A handler's first query may have seen the writes of other members. */
    if (status == STATUS_OK && (pass.repeat || c->batch.nunits < units ||
                                !c->applier.ops->shares(c->applier.self)))
        return cannot_share(diag);
    return status == STATUS_OK ? entries_record(c, false, diag) : status;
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
