#include "consumer/run/step.h"

#include "base/memory.h"
#include "consumer/batch/pending_commit.h"
#include "consumer/core/declared.h"
#include "consumer/recovery/recovery.h"
#include "consumer/run/checkpoint_cache.h"
#include "consumer/run/fire.h"
#include "consumer/run/gap.h"
#include "consumer/run/page.h"
#include "consumer/run/rebuild.h"
#include "consumer/run/retry_turn.h"

enum status step_check(struct consumer *c, struct diag *diag)
{
    return c->declaration.unchecked ? declared_check_again(c, diag) : STATUS_OK;
}

/* Deadlines and pages take turns. */
static enum status fire_turn(struct consumer *c,
                             const struct high_water_mark *mark, bool *worked,
                             struct diag *diag)
{
    bool waits;
    enum status status = STATUS_OK;

    if (!c->fire.yields && fire_may(c, mark, &waits))
        status = fire_due(c, worked, diag);
    c->fire.yields = *worked;
    return status;
}

/* A worker's consumers take turns, so they need the memory of only one batch.
 */
static void trim(struct consumer *c)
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

static enum status step(struct consumer *c, const struct high_water_mark *mark,
                        bool *worked, struct diag *diag)
{
    struct poll poll;
    int64_t upto = mark->mark;
    int64_t began;
    bool found, undone, recovering;
    enum status status;

    *worked = false;
    if (!consumer_runs(c) || c->leases.count == 0) {
        applier_drop_cache(&c->applier);
        return STATUS_OK;
    }
    if (c->declaration.unchecked) {
        status = declared_check_again(c, diag);
        if (status != STATUS_OK)
            return status;
        *worked = !consumer_runs(c);
        if (*worked)
            return STATUS_OK;
    }
    if (!c->held_known) {
        status = checkpoint_cache_read_holds(c, diag);
        if (status != STATUS_OK)
            return status;
    }
    if (retry_turn_comes(c)) {
        status = retry_turn_take(c, worked, diag);
        if (status != STATUS_OK || *worked || !consumer_runs(c))
            return status;
    }
    c->retries.yields = false;
    status = fire_turn(c, mark, worked, diag);
    if (status != STATUS_OK || *worked || !consumer_runs(c))
        return status;
    if (pending_commit_is_of(c) && consumer_has_replayed(c)) {
        status = pending_commit_wait(c->env->pending_commit, &undone, diag);
        *worked = undone;
        if (status != STATUS_OK || undone)
            return status;
    }
    if (consumer_has_replayed(c))
        return rebuild_finish(c, worked, diag);
    if (gap_is_met(c, mark->start)) {
        *worked = true;
        return gap_settle(c, mark->start, diag);
    }
    if (c->replay.through != CHECKPOINT_NONE && c->replay.through < upto)
        upto = c->replay.through;
    recovery_settle(c, mark->mark);
    recovering = recovery_take_turn(c, upto);
    if (recovering && c->recovery.one_by_one && c->batch.one_by_one == 0)
        c->batch.one_by_one = 1;
    status = poll_page(c, upto, &poll, &found, diag);
    if (status == STATUS_OK && pending_commit_is_of(c) &&
        (!found || c->page.count == 0 || !pending_commit_allowed(c, &poll))) {
        status = pending_commit_wait(c->env->pending_commit, &undone, diag);
        *worked = undone;
        if (undone) /* the page begins elsewhere now */
            return status;
    }
    if (status != STATUS_OK)
        return status;
    if (found && gap_is_met(c, c->page.start)) {
        *worked = true;
        return gap_settle(c, c->page.start, diag);
    }
    if (!found)
        applier_drop_cache(&c->applier);
    if (!found && c->retries.doubtful)
        return retry_turn_take(c, worked, diag);
    if (!found) {
        /* nothing may come behind the stretch for long */
        if (checkpoint_cache_save_is_due(c, mark->start))
            return checkpoint_cache_save(c, diag);
        /* its turn was the page's */
        c->retries.gathers = 0;
        *worked = retry_turn_is_due(c) || fire_left(c) <= 0;
        return STATUS_OK;
    }
    *worked = true;
    if (c->page.count == 0) {
        for (size_t i = 0; i < poll.npartitions; i++)
            c->checkpoints.reached.position[poll.partitions[i]] = c->page
                                                                      .through;
        return checkpoint_cache_save_is_due(c, mark->start)
                   ? checkpoint_cache_save(c, diag)
                   : STATUS_OK;
    }
    checkpoint_cache_begin_page(c);
    began = clock_monotonic();
    status = page_apply(c, &poll, diag);
    if (status == STATUS_OK && c->batch.one_by_one == 0 && !recovering &&
        !pending_commit_is_of(c))
        consumer_adapt(c, c->page.count, clock_monotonic() - began,
                       upto - c->page.through);
    /* before anything else wants the connection */
    if (status == STATUS_OK && pending_commit_is_of(c))
        poll_fetch(c, &poll);
    trim(c);
    return status;
}

enum status step_consumer(struct consumer *c,
                          const struct high_water_mark *mark, bool *worked,
                          struct diag *diag)
{
    enum status status = step(c, mark, worked, diag);

    fire_note(c);
    return status;
}
