/*
 * A consumer has one checkpoint per source and partition for all its events, so
 * a taker may be before or after the giver. transfer.c writes a row for each
 * event on which the two differ. To spare most of those rows, this file first
 * advances the taker over the events that the giver has applied.
 *
 * Invariant: a checkpoint never goes back, and never passes an event that the
 * taker has yet to apply.
 *
 * Example: Paid moves from `billing`, at 90, to `mail`, at 50, which has yet to
 * apply a Shipped at 75. `mail` advances to 74, and gets skip rows for the
 * payments from 75 to 90.
 */
#include "app/deploy/apply/handover_apply.h"

#include "app/deploy/apply/transfer.h"
#include "app/deploy/plan/stored_moves.h"
#include "sql_statements.h"

static enum status find(struct activations *all, struct moves *m,
                        struct diag *diag)
{
    *m = (struct moves){.arena = &all->arena};
    return stored_moves_find(all->deployment->app, all->deployment->script,
                             &all->state, &all->manifest, &all->lineage, m,
                             diag);
}

enum status handover_lock(struct activations *all, struct moves *m,
                          struct diag *diag)
{
    bool locked = false;
    enum status status = find(all, m, diag);

    for (size_t i = 0; status == STATUS_OK && i < m->nreaders; i++) {
        const struct reader *r = &m->readers[i];

        if (!r->changes || !r->party->row.exists)
            continue;
        locked = true;
        status = checkpoint_lock_all(all->state.db, r->party->row.id, diag);
    }
    /* A batch may have committed during the wait for the locks. */
    return status == STATUS_OK && locked ? find(all, m, diag) : status;
}

/* Lowers *target to the position before the first such event after `after`. */
static enum status stop_before(const struct progress *s,
                               struct event_set events, int p, int64_t after,
                               int64_t *target, struct diag *diag)
{
    int64_t first = after + 1;
    enum status status = STATUS_OK;

    /* The partition must still detect that it has missed deleted events. */
    if (after >= s->mark.start)
        status = progress_find_in(s, events, p, after, *target, &first, diag);
    if (first <= *target)
        *target = first - 1;
    return status;
}

/* Lowers *target until partition `p` passes no event that it must apply. */
static enum status place(const struct moves *m, const struct reader *to,
                         const struct progress *s, int p, int64_t *target,
                         struct diag *diag)
{
    const int64_t at = s->checkpoints.position[p];
    struct event_set own = to->after;
    struct event_sets kept = {&own, !to->is_new};
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < m->count; i++) {
        const struct move *move = &m->list[i];
        const struct missed_edge *edge = &move->edge;
        int64_t applied;

        if (move->to != to || (to->is_new && !move->range.is_new))
            continue;
        applied = edge->key == to->key && p < edge->at.partitions
                      ? edge->at.position[p]
                      : checkpoints_lowest(&edge->at);
        event_sets_remove(&kept, move->events, m->arena);
        status = stop_before(s, move->events, p, applied > at ? applied : at,
                             target, diag);
    }
    for (size_t i = 0; status == STATUS_OK && i < kept.count; i++)
        status = stop_before(s, kept.list[i], p, at, target, diag);
    return status;
}

/* A new taker starts now, which is at least where its givers are. */
static int64_t limit_of(const struct moves *m, const struct reader *to,
                        const struct progress *s)
{
    int64_t limit = to->is_new ? s->mark.mark : 0;

    for (size_t i = 0; i < m->count; i++) {
        const struct move *move = &m->list[i];
        const int64_t edge = checkpoints_highest(&move->edge.at);
        const int64_t giver = checkpoints_highest(&move->from->at.at);

        if (move->to == to && edge > limit)
            limit = edge;
        if (move->to == to && to->is_new && giver > limit)
            limit = giver;
    }
    return limit;
}

static enum status subscribe(struct application *app, struct reader *to,
                             struct diag *diag)
{
    struct consumer_row row;
    enum status status = registry_subscribe(
        app->db, &to->party->name, to->ranges.source, app->settings->partitions,
        &app->ids, clock_now(&app->clock), &row, diag);

    if (status != STATUS_OK)
        return status;
    to->ranges.consumer_id = arena_string(to->ranges.arena, text_of(row.id));
    return to->replays
               ? STATUS_OK
               : db_execute(app->db,
                            SQL(CHECKPOINT_BEGIN, db_string(row.id),
                                db_string(to->ranges.source), db_integer(0)),
                            NULL, diag);
}

/* Sets to->at to the taker's final checkpoints. */
static enum status position(struct application *app, const struct moves *m,
                            struct reader *to, struct diag *diag)
{
    struct progress s = {.app = app};
    enum status status = to->is_new ? subscribe(app, to, diag) : STATUS_OK;

    if (status == STATUS_OK)
        status = stored_moves_progress(app, to, &s, diag);
    for (int64_t p = 0;
         status == STATUS_OK && !to->replays && p < s.checkpoints.partitions;
         p++) {
        int64_t target = limit_of(m, to, &s);

        status = place(m, to, &s, (int)p, &target, diag);
        if (status != STATUS_OK || target <= 0 ||
            target <= s.checkpoints.position[p])
            continue;
        s.checkpoints.position[p] = target;
        status = checkpoint_advance(app->db, to->ranges.consumer_id,
                                    to->ranges.source, &p, 1, target, diag);
        if (status == STATUS_OK)
            status = db_flush(app->db, NULL, diag);
    }
    to->at = (struct missed_edge){to->key, s.checkpoints};
    return status;
}

static bool takes(const struct moves *m, const struct reader *r)
{
    for (size_t i = 0; i < m->count; i++)
        if (m->list[i].to == r)
            return true;
    return false;
}

enum status handover_apply(const struct deployment *deployment, struct moves *m,
                           struct diag *diag)
{
    struct application *app = deployment->app;
    enum status status = db_flush(app->db, NULL, diag);

    for (size_t i = 0; status == STATUS_OK && i < m->nreaders; i++)
        if (takes(m, &m->readers[i]))
            status = position(app, m, &m->readers[i], diag);
    for (size_t i = 0; status == STATUS_OK && i < m->count; i++)
        if (!m->list[i].to->replays)
            status = transfer_events(deployment, &m->list[i], diag);
    /* Several takers may need the same undelivered messages. */
    for (size_t i = 0; status == STATUS_OK && i < m->count; i++)
        status = transfer_finish(app, &m->list[i], diag);
    if (status == STATUS_OK)
        moves_settle(m);
    for (size_t i = 0; status == STATUS_OK && i < m->nreaders; i++) {
        const struct reader *r = &m->readers[i];

        if (r->changes)
            status = missed_ranges_write(&r->ranges, diag);
        if (r->changes)
            fence_add(deployment->fence, &r->party->name);
    }
    return status;
}
