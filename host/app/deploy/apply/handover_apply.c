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
#include "app/deploy/facts/type_change.h"
#include "app/deploy/plan/handover_finding.h"
#include "sql_statements.h"

/* All partitions go to the lowest target first, which may move them back. */
static enum status seek(const struct deployment *deployment,
                        const struct taker *t, size_t index, struct diag *diag)
{
    struct application *app = t->moves->app;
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

static bool handles(const struct party *p, struct text type)
{
    return p->d != NULL && type_change_handles(p->d, type);
}

static enum status describe_giver(const struct moves *m, const struct party *p,
                                  struct left_type *left, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; i < p->former.scope.naggregates; i++)
        left_type_add(&left->aggregates, p->former.scope.aggregates[i],
                      m->arena);
    for (size_t i = 0;
         status == STATUS_OK && p->d != NULL && i < p->d->nsources; i++) {
        struct progress s = {.app = m->app, .d = declaration_source(p->d, i)};

        status = progress_read(&s, p->row.id, m->arena, diag);
        left_type_add_checkpoints(left, s.d->source, &s.checkpoints, m->arena);
    }
    return status;
}

/* Whether a removed giver has read all events of the type, so that a later
 * taker begins exactly where it stopped. */
static enum status check_no_gap(const struct moves *m, const struct move *move,
                                bool *no_gap, struct diag *diag)
{
    enum status status = STATUS_OK;

    *no_gap = move->from->d == NULL;
    for (size_t i = 0;
         status == STATUS_OK && *no_gap && i < move->to->d->nsources; i++) {
        const struct declaration *d = declaration_source(move->to->d, i);
        const struct aggregate_set moved = moves_aggregates(m, move, d->source);
        struct progress s = {.app = m->app,
                             .d = d,
                             .own_key = move->from->former.own_key,
                             .aggregates = &moved};
        int64_t next;

        status = progress_read(&s, move->from->row.id, m->arena, diag);
        if (status != STATUS_OK || !s.subscribed)
            continue;
        status = progress_find_unread(&s, move->type, s.mark.end, &next, diag);
        *no_gap = progress_can_search(d->source) && next > s.mark.end;
    }
    return status;
}

static enum status record_type(const struct moves *m,
                               const struct taker *takers,
                               const struct party *giver, struct text type,
                               const struct left_type *earlier,
                               struct diag *diag)
{
    struct left_type left = {.consumer_id = giver->row.id,
                             .type = text_of(arena_string(m->arena, type)),
                             .taker = ""};
    enum status status = STATUS_OK;

    if (earlier != NULL) {
        left.aggregates = earlier->aggregates;
        left.positions = earlier->positions;
    } else {
        status = describe_giver(m, giver, &left, diag);
    }
    for (size_t i = 0; status == STATUS_OK && i < m->count; i++) {
        const struct move *move = &m->list[i];
        bool no_gap = true;

        if (move->from != giver || move->doubtful ||
            !text_equal(move->type, type))
            continue;
        left.taker = move->to->d->name;
        if (earlier != NULL && strcmp(earlier->taker, left.taker) != 0)
            status = check_no_gap(m, move, &no_gap, diag);
        /* A taker that replays, or begins after a gap, continues no work. */
        if (takers[move->to - m->parties].obstacle != OBSTACLE_REPEATS &&
            no_gap)
            left_type_add(&left.heirs, text_of(left.taker), m->arena);
    }
    return status == STATUS_OK ? left_type_put(m->state, &left, diag) : status;
}

/* Stores the types that leave or return. */
static enum status record(const struct moves *m, const struct taker *takers,
                          struct diag *diag)
{
    enum status status = STATUS_OK;

    if (!m->state->writable)
        return STATUS_OK;
    for (size_t i = 0; i < m->nparties; i++) {
        const struct party *p = &m->parties[i];

        for (size_t r = 0; status == STATUS_OK && r < m->nleft; r++)
            if (strcmp(m->left[r].consumer_id, p->row.id) == 0 &&
                handles(p, m->left[r].type))
                status = left_type_delete(m->state, &m->left[r], diag);
        for (size_t t = 0; status == STATUS_OK && t < p->former.ntypes; t++)
            if (p->is_ours && moves_leaves(m, p, p->former.types[t]))
                status = record_type(m, takers, p, p->former.types[t], NULL,
                                     diag);
    }
    for (size_t i = 0; status == STATUS_OK && i < m->count; i++) {
        const struct move *move = &m->list[i];

        if (!move->doubtful && !handles(move->from, move->type))
            status = record_type(m, takers, move->from, move->type,
                                 move->earlier, diag);
    }
    return status;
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
        status = record(m, takers, diag);
    for (size_t i = 0; status == STATUS_OK && i < m->nparties; i++)
        status = hand_over(activations->deployment, &takers[i], diag);
    /* Several takers may need the same undelivered messages. */
    for (size_t i = 0; status == STATUS_OK && i < m->nparties; i++)
        if (takers[i].obstacle == OBSTACLE_NONE)
            status = transfer_finish(&takers[i], diag);
    return status;
}
