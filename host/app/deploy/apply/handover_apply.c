/*
 * Consumers have kept running since the plan, so each handover is judged again
 * under the checkpoint locks. This file then records the types that leave
 * (app/deploy/facts/left_type.h), moves the checkpoints of the consumers that
 * take them, and fences both sides. Copied undelivered messages are deleted
 * last.
 *
 * Invariant: every handover is judged and recorded before any of them moves a
 * checkpoint, and all commit together.
 *
 * Example: `billing`, at 70, gives Paid to `mail`. It also takes Refunded from
 * `audit`, which has not applied the refund at 60, so `billing` goes back to
 * 59. If that were written first, the Paid at 65 would look unapplied, and
 * `mail` would repeat it.
 */
#include "app/deploy/apply/handover_apply.h"

#include "app/deploy/apply/transfer.h"
#include "app/deploy/plan/handover_finding.h"
#include "app/deploy/plan/left_types.h"
#include "app/deploy/plan/repeats.h"
#include "sql_statements.h"

/* All partitions go to the lowest target first, which may move them back. */
static enum status seek(const struct deployment *deployment,
                        const struct taker *t, size_t index, struct diag *diag)
{
    struct application *app = deployment->app;
    const char *source = t->party->d->sources[index];
    const struct checkpoints to = {app->settings->partitions,
                                   t->targets[index]};
    const int64_t lowest = checkpoints_lowest(&to);
    struct consumer_row row;
    enum status status = registry_subscribe(app->db, &t->party->name, source,
                                            to.partitions, &app->ids,
                                            clock_now(&app->clock), &row, diag);

    if (status == STATUS_OK)
        status = db_execute(app->db,
                            SQL(CHECKPOINT_SEEK, db_string(row.id),
                                db_string(source), db_integer(lowest)),
                            NULL, diag);
    for (int64_t p = 0; status == STATUS_OK && p < to.partitions; p++) {
        if (to.position[p] > lowest)
            status = checkpoint_advance(app->db, row.id, source, &p, 1,
                                        to.position[p], diag);
        if (status == STATUS_OK)
            status = db_flush(app->db, NULL, diag);
    }
    for (size_t i = 0; status == STATUS_OK && i < t->count; i++)
        if (t->handovers[i].source == index)
            status = transfer_events(deployment->script, t, &t->handovers[i],
                                     row.id, diag);
    if (status == STATUS_OK)
        status = owner_deploy(app->db, row.id, t->party->d->version, true,
                              diag);
    return status == STATUS_OK ? db_flush(app->db, NULL, diag) : status;
}

/* No scripts own a removed giver, so only a deployment runs it again. */
static enum status stop_giver(const struct deployment *deployment,
                              const struct party *giver, struct diag *diag)
{
    struct application *app = deployment->app;
    struct owner owner = giver->former.owner;
    enum status status = STATUS_OK;

    owner.role = OWNER_RETIRED;
    if (giver->d == NULL)
        status = owner_write(app->db, &owner, true, diag);
    return status == STATUS_OK
               ? deployment_fence(deployment, &giver->name, true, diag)
               : status;
}

static enum status hand_over(const struct deployment *deployment,
                             const struct taker *t, struct diag *diag)
{
    struct application *app = deployment->app;
    const struct moves *m = t->moves;
    const struct party *p = t->party;
    const bool held = p->is_new && p->row.exists;
    enum status status = STATUS_OK;

    if (t->move == NULL && !(held && (p->d->starts_now || p->is_cleared)))
        return STATUS_OK;
    if (t->obstacle != OBSTACLE_NONE && !deployment->accept)
        return held && t->may_halt ? STATUS_OK
                                   : diag_set(diag,
                                              deployment->script == app->script
                                                  ? STATUS_CONFLICT
                                                  : STATUS_REFUSED,
                                              "%s", handover_describe(t));
    for (size_t i = 0; status == STATUS_OK && i < p->d->nsources; i++)
        if (t->move != NULL && t->obstacle == OBSTACLE_NONE &&
            t->targets[i] != NULL)
            status = seek(deployment, t, i, diag);
    for (size_t i = 0; status == STATUS_OK && i < m->count; i++)
        if (m->list[i].to == p && !m->list[i].doubtful)
            status = stop_giver(deployment, m->list[i].from, diag);
    if (status == STATUS_OK && held)
        status = registry_set_state(app->db, &p->row, CONSUMER_RUNNING,
                                    HALT_NONE, clock_now(&app->clock), diag);
    return status == STATUS_OK
               ? deployment_fence(deployment, &p->name, true, diag)
               : status;
}

static enum status record(const struct state_table *state,
                          const struct moves *m, const struct taker *takers,
                          struct diag *diag)
{
    struct left_actions all = {.count = 0};
    enum status status = left_types_decide(m, takers, &all, diag);

    for (size_t i = 0; status == STATUS_OK && i < all.count; i++)
        status = all.list[i].deletes
                     ? left_type_delete(state, &all.list[i].row, diag)
                     : left_type_put(state, &all.list[i].row, diag);
    return status;
}

/* Old hosts must not run the replacement past the position that is stored. */
static enum status stop_replacements(const struct deployment *deployment,
                                     const struct moves *m,
                                     const struct party *p,
                                     struct repeats *repeats, struct diag *diag)
{
    bool stopped = false;
    enum status status = repeats_find(m, p, repeats, diag);

    for (size_t i = 0; status == STATUS_OK && i < repeats->count; i++) {
        const struct party *other = repeats->list[i].other;

        if (!repeats->list[i].holds)
            continue;
        stopped = true;
        status = checkpoint_lock_all(deployment->app->db, other->row.id, diag);
        if (status == STATUS_OK)
            status = stop_giver(deployment, other, diag);
    }
    /* A batch may have committed during the wait for the locks. */
    return status == STATUS_OK && stopped ? repeats_find(m, p, repeats, diag)
                                          : status;
}

/* Holds a returning consumer, or releases one that now denies moves. */
static enum status hold_returning(const struct activations *all,
                                  const struct moves *m, const struct party *p,
                                  struct diag *diag)
{
    struct application *app = all->deployment->app;
    const int64_t now = clock_now(&app->clock);
    struct repeats repeats;
    bool changed = false;
    enum status status = stop_replacements(all->deployment, m, p, &repeats,
                                           diag);

    for (size_t i = 0; status == STATUS_OK && i < repeats.count; i++) {
        const struct repeat *r = &repeats.list[i];

        if (r->holds)
            status = held_return_begin(&all->state, &p->row, r->source, r->upto,
                                       now, diag);
        changed |= r->holds;
    }
    if (status == STATUS_OK && p->hold.count > 0 && p->d != NULL &&
        p->d->denies_moves) {
        changed = true;
        status = held_return_end(&all->state, &p->row, NULL, diag);
        if (status == STATUS_OK)
            status = registry_set_state(app->db, &p->row, CONSUMER_RUNNING,
                                        HALT_NONE, now, diag);
    }
    return status == STATUS_OK && changed
               ? deployment_fence(all->deployment, &p->name, true, diag)
               : status;
}

enum status handover_apply(const struct activations *activations,
                           const struct moves *m, struct diag *diag)
{
    struct taker *takers = arena_alloc(m->arena,
                                       (m->nparties + 1) * sizeof(*takers));
    enum status status = STATUS_OK;

    /* A taker may also give, so no checkpoint moves until all are judged. */
    for (size_t i = 0; status == STATUS_OK && i < m->nparties; i++) {
        takers[i] = (struct taker){.moves = m, .party = &m->parties[i]};
        status = handover_judge(&takers[i], diag);
        for (size_t c = 0; c < activations->count; c++)
            if (activations->list[c].uneven || activations->list[c].lacks_step)
                handover_object_to_waiting(
                    &takers[i], activations->list[c].declaration->name);
    }
    if (status == STATUS_OK)
        status = record(&activations->state, m, takers, diag);
    for (size_t i = 0; status == STATUS_OK && i < m->nparties; i++)
        status = hold_returning(activations, m, &m->parties[i], diag);
    for (size_t i = 0; status == STATUS_OK && i < m->nparties; i++)
        status = hand_over(activations->deployment, &takers[i], diag);
    /* Several takers may need the same undelivered messages. */
    for (size_t i = 0; status == STATUS_OK && i < m->nparties; i++)
        if (takers[i].obstacle == OBSTACLE_NONE)
            status = transfer_finish(&takers[i], diag);
    return status;
}
