/*
 * A later deployment finds the other half of a move by these rows. An "heir" is
 * a taker that has continued the giver's work. Nothing is written here.
 *
 *   a type                                     its row in the giver
 *   leaves, and no consumer takes it           has the giver's checkpoints
 *   moves in this deployment                   names the taker as an heir
 *   moves later, from a removed giver that     names the taker as an heir
 *   has read all such events
 *   moves later after a gap, or to a taker     names the taker, but no heir
 *   that replays
 *   returns to the giver                       is deleted
 */
#include "app/deploy/plan/left_types.h"

#include "app/deploy/facts/type_change.h"

static void act(const struct moves *m, struct left_actions *all, bool deletes,
                const struct left_type *row)
{
    all->list = arena_grow(m->arena, all->list, all->count, sizeof(*all->list));
    all->list[all->count++] = (struct left_action){deletes, *row};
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
        struct progress s = {.d = declaration_source(p->d, i)};

        status = m->facts.read(m->facts.self, &s, p->row.id, diag);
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
        struct progress s = {.d = d,
                             .own_key = move->from->former.own_key,
                             .aggregates = &moved};
        int64_t next;

        status = m->facts.read(m->facts.self, &s, move->from->row.id, diag);
        if (status != STATUS_OK || !s.subscribed)
            continue;
        status = m->facts.find_unread(&s, move->type, s.mark.end, &next, diag);
        *no_gap = progress_can_search(d->source) && next > s.mark.end;
    }
    return status;
}

static enum status record_type(const struct moves *m,
                               const struct taker *takers,
                               const struct party *giver, struct text type,
                               const struct left_type *earlier,
                               struct left_actions *all, struct diag *diag)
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
    act(m, all, false, &left);
    return status;
}

enum status left_types_decide(const struct moves *m, const struct taker *takers,
                              struct left_actions *all, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; i < m->nparties; i++) {
        const struct party *p = &m->parties[i];

        for (size_t r = 0; r < m->nleft; r++)
            if (strcmp(m->left[r].consumer_id, p->row.id) == 0 &&
                handles(p, m->left[r].type))
                act(m, all, true, &m->left[r]);
        for (size_t t = 0; status == STATUS_OK && t < p->former.ntypes; t++)
            if (p->is_ours && moves_leaves(m, p, p->former.types[t]))
                status = record_type(m, takers, p, p->former.types[t], NULL,
                                     all, diag);
    }
    for (size_t i = 0; status == STATUS_OK && i < m->count; i++) {
        const struct move *move = &m->list[i];

        if (!move->doubtful && !handles(move->from, move->type))
            status = record_type(m, takers, move->from, move->type,
                                 move->earlier, all, diag);
    }
    return status;
}
