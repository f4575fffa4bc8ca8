/*
 * A step checks the declaration, and then does the first of these that has
 * work: retries, deadlines, the end of a rebuild, a gap (messages that were
 * deleted unread), the next page. A page is the result of one read of the
 * topic. A consumer that is "levelling" brings all its partitions to one
 * position (see consumer_is_levelling), and only applies pages meanwhile.
 *
 * Invariant: a step does one kind of work. Retries and deadlines that have
 * worked give up their next chance (`yields`), so a backlog of either does not
 * starve the pages. Retries keep their priority only while a partition is
 * blocked, or for a saga with associations (engine/batch/drain.h).
 *
 * Example: 5,000 deadlines are due while new orders arrive. One step fires a
 * batch of deadlines, the next applies a page of orders, and so on. With fixed
 * priorities, each new order would wait for all 5,000.
 */
#include "engine/step/step.h"

#include "engine/batch/alias.h"
#include "engine/batch/blocked.h"
#include "engine/batch/drain.h"
#include "engine/batch/pending_commit.h"
#include "engine/core/declared.h"
#include "engine/core/observe.h"
#include "engine/recovery/recovery.h"
#include "engine/step/checkpoint_cache.h"
#include "engine/step/fire.h"
#include "engine/step/fire_schedule.h"
#include "engine/step/gap.h"
#include "engine/step/narrow.h"
#include "engine/step/page.h"
#include "engine/step/page_batch.h"
#include "engine/step/rebuild_finish.h"
#include "engine/step/retry_turn.h"

/* A live host keeps cached states for this long after a projection's last
 * page. */
#define KEEP_CACHE_US (60 * CLOCK_SECOND)

enum status step_check(struct consumer *c, struct diag *diag)
{
    return c->declaration.unchecked ? declared_check_again(c, diag) : STATUS_OK;
}

/* Checks the declaration and reads the blocked keys, if they may be outdated.
 */
static enum status validate(struct consumer *c, bool *worked, struct diag *diag)
{
    enum status status = step_check(c, diag);

    if (status != STATUS_OK)
        return status;
    *worked = !consumer_runs(c);
    if (*worked || c->held_known)
        return STATUS_OK;
    return checkpoint_cache_read_holds(c, diag);
}

/* Deadlines take turns with pages, as retries do. */
static enum status fire_deadlines(struct consumer *c, bool *worked,
                                  struct diag *diag)
{
    enum status status = STATUS_OK;

    if (!c->fire.yields && fire_may(c))
        status = fire_due(c, worked, diag);
    c->fire.yields = *worked;
    return status;
}

/* The last page of the replay must be committed first. */
static enum status finish_rebuild(struct consumer *c, bool *worked,
                                  struct diag *diag)
{
    enum status status = STATUS_OK;

    if (pending_commit_is_of(c))
        status = pending_commit_wait(c->env->pending_commit, worked, diag);
    if (status != STATUS_OK || *worked)
        return status;
    return rebuild_finish(c, worked, diag);
}

static enum status handle_gap(struct consumer *c, int64_t topic_start,
                              bool *worked, struct diag *diag)
{
    *worked = true;
    return gap_handle(c, topic_start, diag);
}

/* Handles a step in which all partitions have reached the mark. */
static enum status handle_idle(struct consumer *c, int64_t topic_start,
                               bool *worked, struct diag *diag)
{
    enum status status = STATUS_OK;

    c->live.cache_aged = c->env->live &&
                         clock_monotonic() - c->live.applied_at < KEEP_CACHE_US;
    if (!c->live.cache_aged)
        applier_drop_cache(&c->applier);
    if (c->retries.needs_recheck)
        return retry_turn_take(c, worked, diag);
    if (checkpoint_cache_save_is_due(c, topic_start))
        status = checkpoint_cache_save(c, diag);
    if (status != STATUS_OK)
        return status;
    /* There is no page to apply, so retries and deadlines need not wait any
     * longer. */
    c->retries.pages_first_until = 0;
    *worked = retry_turn_is_due(c) || fire_left(c) <= 0;
    return STATUS_OK;
}

/* Saves the checkpoints now. The next step retries the message that had halted
 * the consumer, and a consumer that halts again saves nothing. */
static enum status end_levelling(struct consumer *c, bool *worked,
                                 struct diag *diag)
{
    c->retries.level_to = 0;
    *worked = true;
    return checkpoint_cache_save(c, diag);
}

/* Progress past irrelevant messages stays in memory until a save is due. */
static enum status skip_empty_page(struct consumer *c, const struct poll *poll,
                                   int64_t topic_start, struct diag *diag)
{
    for (size_t i = 0; i < poll->npartitions; i++)
        c->checkpoints.reached.position[poll->partitions[i]] = c->page.through;
    if (!checkpoint_cache_save_is_due(c, topic_start))
        return STATUS_OK;
    return checkpoint_cache_save(c, diag);
}

/* In a steady stream of messages, reduces the poll to the partitions that have
 * one, so that the commit locks and writes fewer checkpoints. The progress of
 * the others stays in memory. */
static void narrow(struct consumer *c, struct poll *poll)
{
    if (!c->env->live || c->applier.ops->needs_whole_pages || c->retries.any ||
        c->sources.count > 1 || c->replay.through != CHECKPOINT_NONE ||
        c->page.through < poll->mark || c->page.nholes > 0 ||
        poll->npartitions < c->leases.count || pending_commit_is_of(c) ||
        recovery_is_on(c) ||
        clock_monotonic() - c->live.applied_at >= CONSUMER_BUSY_US)
        return;
    narrow_poll(c, poll);
    c->live.partly_saved = false;
    for (size_t i = 0; i < c->leases.count; i++)
        if (!poll_has(poll, (int)c->leases.mine[i]))
            c->checkpoints.reached.position[c->leases.mine[i]] = c->page
                                                                     .through;
}

static enum status apply_page(struct consumer *c, const struct poll *poll,
                              bool recovering, struct diag *diag)
{
    int64_t began = clock_monotonic();
    enum status status;

    /* With a backlog, reading the states again costs less than verifying the
     * cached states. */
    if (c->live.cache_aged && c->page.through < poll->mark) {
        applier_drop_cache(&c->applier);
        c->live.cache_aged = false;
    }
    c->live.applied_at = began;
    checkpoint_cache_begin_page(c);
    status = page_apply(c, poll, diag);
    /* The query for the next page was sent with the pending commit. Its result
     * must be read before other work uses the connection. */
    if (status == STATUS_OK && pending_commit_is_of(c))
        poll_fetch(c, poll);
    else if (status == STATUS_OK && c->batch.one_by_one == 0 && !recovering &&
             c->live.blocked_at == 0)
        consumer_adapt(c, c->page.count, clock_monotonic() - began,
                       poll->mark - c->page.through);
    page_trim(c);
    return status;
}

/* Reads the messages up to the high-water mark, below which no writer can still
 * commit, and applies them. A commit of the previous page may still be pending
 * (engine/batch/pending_commit.h). */
static enum status next_page(struct consumer *c,
                             const struct high_water_mark *mark, bool *worked,
                             struct diag *diag)
{
    struct poll poll;
    int64_t upto = mark->mark;
    bool found, recovering;
    enum status status;

    if (c->replay.through != CHECKPOINT_NONE && c->replay.through < upto)
        upto = c->replay.through;
    if (consumer_is_levelling(c) && c->retries.level_to < upto)
        upto = c->retries.level_to;
    recovery_end_passed(c, mark->mark);
    recovering = recovery_take_turn(c, upto);
    if (recovering && c->recovery.one_by_one && c->batch.one_by_one == 0)
        c->batch.one_by_one = 1;
    status = poll_page(c, upto, &poll, &found, diag);
    if (status == STATUS_OK && found && poll.waits)
        return STATUS_OK;
    /* Only another pipelined page may overlap the pending commit. If that
     * commit failed, the page that was just read starts too late. */
    if (status == STATUS_OK && pending_commit_is_of(c) &&
        (!found || c->page.count == 0 || !pending_commit_allowed(c, &poll)))
        status = pending_commit_wait(c->env->pending_commit, worked, diag);
    if (status != STATUS_OK || *worked)
        return status;
    if (!found && consumer_is_levelling(c))
        return end_levelling(c, worked, diag);
    if (!found)
        return handle_idle(c, mark->start, worked, diag);
    if (gap_is_met(c, c->page.start))
        return handle_gap(c, c->page.start, worked, diag);
    *worked = true;
    if (c->page.count == 0 && c->page.nholes == 0)
        return skip_empty_page(c, &poll, mark->start, diag);
    narrow(c, &poll);
    if (poll.npartitions > 0)
        return apply_page(c, &poll, recovering, diag);
    c->live.applied_at = clock_monotonic();
    observe_passed(c, (int64_t)c->page.count, poll.keyless);
    return STATUS_OK;
}

/* Whether the step continues with its next phase. */
static bool continues(const struct consumer *c, enum status status, bool worked)
{
    return status == STATUS_OK && !worked && consumer_runs(c) &&
           blocked_left(c) == 0;
}

static enum status step(struct consumer *c, const struct high_water_mark *mark,
                        bool *worked, struct diag *diag)
{
    enum status status = validate(c, worked, diag);

    if (continues(c, status, *worked) && consumer_is_levelling(c))
        return next_page(c, mark, worked, diag);
    if (continues(c, status, *worked) &&
        (drain_is_due(c) || retry_turn_comes(c)))
        status = retry_turn_take(c, worked, diag);
    if (!continues(c, status, *worked) || drain_is_due_anywhere(c))
        return status;
    c->retries.yields = false;
    status = fire_deadlines(c, worked, diag);
    if (!continues(c, status, *worked))
        return status;
    if (consumer_has_replayed(c))
        return finish_rebuild(c, worked, diag);
    if (gap_is_met(c, mark->start))
        return handle_gap(c, mark->start, worked, diag);
    return next_page(c, mark, worked, diag);
}

/* An association can lead to a saga in any partition, so such a consumer runs
 * only while this process holds all of its leases. */
static bool has_leases(const struct consumer *c)
{
    return c->leases.count > 0 &&
           (!alias_is_used(c) || leases_hold_all(&c->leases));
}

enum status step_consumer(struct consumer *c,
                          const struct high_water_mark *mark, bool *worked,
                          struct diag *diag)
{
    const bool brief = c->live.may_be_blocked;
    const int64_t began = brief ? clock_monotonic() : 0;
    const bool drained = drain_is_due(c);
    enum status status = STATUS_OK;

    *worked = false;
    if (consumer_runs(c) && has_leases(c))
        status = step(c, mark, worked, diag);
    else
        applier_drop_cache(&c->applier);
    /* A lock timeout outside a batch, for example while saving checkpoints,
     * also makes the consumer rest (engine/batch/blocked.h). */
    if (brief && status == STATUS_CONFLICT && db_is_lock_timeout(diag) &&
        blocked_left(c) == 0)
        (void)blocked_note(c, clock_monotonic() - began, diag);
    blocked_suspect(c, status, diag);
    /* The consumer's other sources could not run during the drain, so its end
     * counts as work and leads to another round. */
    *worked |= drained && c->sources.count > 1 && !drain_is_due(c);
    fire_note(c);
    return status;
}
