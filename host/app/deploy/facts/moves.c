/*
 * Scripts do not declare that a handler has moved. This file infers it by
 * comparing each listener, saga and route (a party) with its last deployment.
 * Each type that one party (the giver) loses is offered to the others (the
 * takers). The types that earlier deployments dropped come from left_type.h.
 * Nothing is written here. The first matching row decides:
 *
 *   giver and taker                                the type
 *   either has `renamed_from = false`              does not move
 *   the taker had handed it to the giver           moves back
 *   the taker returns, and had handed it           does not move
 *   to a third consumer
 *   the giver is paused and removed, except        does not move
 *   in a rollback or for a taker that replays
 *   the giver loses it in this deployment          moves with its backlog
 *   the giver has lost it earlier                  moves without one
 *
 * Invariant: a move covers only events that the giver read and no longer reads,
 * and that the taker reads and did not read.
 *
 * Example: `billing` loses Paid of all aggregates, and `mail` gains Paid of
 * orders. Only the payments of orders move. Without the move, `mail` would
 * continue at its own checkpoint, and repeat or skip the payments between the
 * two checkpoints. If `billing` had read only invoices, nothing would move.
 *
 * A new taker is "held" while it is halted before its first event. It has taken
 * nothing yet, so the next deployment offers the type again.
 */
#include "app/deploy/facts/moves.h"

#include "app/deploy/facts/type_change.h"

static const struct left_type *row_of(const struct moves *m,
                                      const struct party *p, struct text type)
{
    for (size_t i = 0; i < m->nleft; i++)
        if (strcmp(m->left[i].consumer_id, p->row.id) == 0 &&
            text_equal(m->left[i].type, type))
            return &m->left[i];
    return NULL;
}

/* Returns the row by which the party has handed the type over, or NULL. */
static const struct left_type *
handed_over(const struct moves *m, const struct party *p, struct text type)
{
    const struct left_type *row = row_of(m, p, type);

    if (row == NULL && p->former.owner.role == OWNER_RETIRED)
        row = row_of(m, p, DECLARATION_ANY_TYPE);
    return row != NULL && row->heirs.count > 0 ? row : NULL;
}

/* Finds a taker of the row. Another kind of consumer may have the giver's name.
 */
static struct party *find_taker(const struct moves *m,
                                const struct left_type *row, const char *name)
{
    for (size_t i = 0; i < m->nparties; i++)
        if (strcmp(m->parties[i].name.name, name) == 0 &&
            strcmp(m->parties[i].row.id, row->consumer_id) != 0)
            return &m->parties[i];
    return NULL;
}

struct party *moves_add_party(struct moves *m, const char *type,
                              const char *name)
{
    m->parties = arena_grow(m->arena, m->parties, m->nparties,
                            sizeof(*m->parties));
    m->parties[m->nparties] = (struct party){.name = {type, name}};
    return &m->parties[m->nparties++];
}

static bool is_named(const struct party *p, const struct declaration *d,
                     const char *name)
{
    return strcmp(p->name.name, name) == 0 &&
           strcmp(p->name.type, declaration_consumer_type(d)) == 0;
}

bool moves_is_held(const struct consumer_row *row)
{
    return row->state == CONSUMER_HALTED &&
           row->halt_reason == HALT_DECLARATION_CHANGED;
}

static bool is_held(const struct party *p)
{
    return moves_is_held(&p->row) && p->hold.count == 0;
}

static void declare(struct moves *m, const struct declaration *d)
{
    const char *start = manifest_get(m->manifest, d->name, MANIFEST_START);
    const bool was_now = start != NULL && strcmp(start, "now") == 0;
    struct party *p = NULL;

    /* A plan precedes its renames. */
    for (size_t n = 0; n <= d->nrenamed_from && (p == NULL || is_held(p)); n++)
        for (size_t i = 0; i < m->nparties; i++)
            if (is_named(&m->parties[i], d,
                         n == 0 ? d->name : d->renamed_from[n - 1].data))
                p = &m->parties[i];
    if (p == NULL)
        p = moves_add_party(m, declaration_consumer_type(d), d->name);
    p->d = d;
    /* A change to start = "now" is a remedy for the halt. */
    p->is_new = !p->row.exists || (is_held(p) && (!p->former.known ||
                                                  (d->starts_now && !was_now)));
}

static bool is_ours(const struct moves *m, const struct party *p)
{
    const int64_t release = release_of_name(m->manifest, p->name.name);
    bool ours = p->d != NULL || (release > 0 && release == m->release.newest);

    for (size_t i = 0; i < m->nrunning; i++)
        ours |= is_named(p, &m->running[i], m->running[i].name);
    for (size_t i = 0; !ours && i < m->nparties; i++)
        for (size_t r = 0; m->parties[i].d != NULL && r < m->nleft; r++)
            ours |= strcmp(m->left[r].consumer_id, m->parties[i].row.id) == 0 &&
                    strcmp(m->left[r].taker, p->name.name) == 0;
    return ours;
}

static bool handles(const struct party *p, struct text type)
{
    return p->d != NULL && type_change_handles(p->d, type);
}

bool moves_keeps(const struct moves *m, const struct party *p, struct text type)
{
    return handles(p, type) && !p->is_new &&
           (!p->former.known || predecessor_takes(&p->former, type)) &&
           handed_over(m, p, type) == NULL;
}

bool moves_leaves(const struct moves *m, const struct party *p,
                  struct text type)
{
    const struct left_type *row = row_of(m, p, type);

    return !handles(p, type) && !is_held(p) &&
           (row == NULL || (p->d != NULL && *row->taker == '\0'));
}

bool moves_was_taken(const struct moves *m, const struct party *p,
                     struct text type)
{
    const struct left_type *row = row_of(m, p, type);

    return p->former.owner.role == OWNER_RETIRED && row != NULL &&
           *row->taker != '\0';
}

static struct aggregate_set in_source(const struct text *names, size_t count,
                                      const char *source)
{
    return scope_aggregates(
        &(struct scope){.aggregates = names, .naggregates = count}, source);
}

struct aggregate_set moves_aggregates(const struct moves *m,
                                      const struct move *move,
                                      const char *source)
{
    const struct party *from = move->from, *to = move->to;
    const struct left_type *row = move->earlier;
    const bool stays = from != to && handles(from, move->type);
    struct aggregate_set lost = row != NULL
                                    ? in_source(row->aggregates.items,
                                                row->aggregates.count, source)
                                    : scope_aggregates(&from->former.scope,
                                                       source);
    struct aggregate_set gained = in_source(to->d->aggregates,
                                            to->d->naggregates, source);

    if (!scope_has_source(&from->former.scope, source) ||
        (stays && (row != NULL || !from->former.scope.known)))
        return (struct aggregate_set){.count = 0};
    if (stays)
        lost = aggregate_set_minus(
            lost, in_source(from->d->aggregates, from->d->naggregates, source),
            m->arena);
    if (moves_keeps(m, to, move->type))
        gained = aggregate_set_minus(
            gained, scope_aggregates(&to->former.scope, source), m->arena);
    return aggregate_set_both(lost, gained, m->arena);
}

/* Older scripts cannot know that later ones have denied a move. */
static bool denies(const struct moves *m, const struct party *p)
{
    return (p->d != NULL && p->d->denies_moves) ||
           ((p->d == NULL || m->goes_back) && p->former.scope.denies_moves);
}

/* Whether the row's type has reached the giver of the move, in at most `steps`
 * moves. A name that is gone may be a former name of that giver. */
static bool leads_to(const struct moves *m, const struct left_type *row,
                     const struct move *move, size_t steps)
{
    if (row == NULL || *row->taker == '\0' || steps == 0)
        return false;
    for (size_t i = 0; i == 0 || i < row->heirs.count; i++) {
        const struct party *next = find_taker(
            m, row,
            row->heirs.count > 0 ? row->heirs.items[i].data : row->taker);

        if (next == NULL || next == move->from ||
            leads_to(m, row_of(m, next, move->type), move, steps - 1))
            return true;
    }
    return false;
}

const struct party *moves_interim(const struct moves *m, const struct party *p,
                                  const struct left_type **row)
{
    const struct text type = (*row)->type;
    const struct party *last = NULL;

    if (strcmp((*row)->consumer_id, p->row.id) != 0 ||
        !moves_keeps(m, p, type) || denies(m, p))
        return NULL;
    for (size_t steps = 0; *row != NULL && steps < m->nparties; steps++) {
        const struct party *next = find_taker(m, *row, (*row)->taker);

        if (next == NULL || next == p || is_held(next))
            break;
        last = next;
        *row = row_of(m, last, type);
    }
    return last == NULL || handles(last, type) || denies(m, last) ? NULL : last;
}

static bool has_evidence(const struct moves *m, const struct move *move)
{
    const struct party *from = move->from, *to = move->to;
    const struct left_type *handed = handed_over(m, to, move->type);

    if (from == to)
        return move->earlier != NULL && move->owed;
    if (denies(m, from) || denies(m, to))
        return false;
    if (leads_to(m, handed, move, m->nparties))
        return true;
    if (handed != NULL && to->former.owner.role == OWNER_RETIRED)
        return false;
    /* A paused and removed consumer hands over nothing, but its successor must
     * still not repeat its work. */
    return from->d != NULL || from->row.state != CONSUMER_PAUSED ||
           m->goes_back || (to->is_new && !to->d->starts_now);
}

/* Adds the move if it covers any events. */
static enum status add_move(struct moves *m, struct move move,
                            struct diag *diag)
{
    const struct party *to = move.to;
    bool shared = false;
    enum status status = STATUS_OK;

    if (!handles(to, move.type) || !has_evidence(m, &move))
        return STATUS_OK;
    for (size_t i = 0; status == STATUS_OK && i < to->d->nsources; i++) {
        struct progress from = {.d = declaration_source(to->d, i)};

        if (!aggregate_set_is_empty(moves_aggregates(m, &move, from.d->source)))
            status = m->facts.read(m->facts.self, &from, move.from->row.id,
                                   diag);
        shared |= from.subscribed;
    }
    if (!shared)
        return status;
    m->list = arena_grow(m->arena, m->list, m->count, sizeof(*m->list));
    m->list[m->count++] = move;
    return status;
}

static enum status offer(struct moves *m, struct move move, struct text type,
                         struct diag *diag)
{
    const struct left_type *row = move.earlier;
    enum status status = STATUS_OK;

    for (size_t i = 0; i < m->nparties; i++) {
        const struct party *to = move.to = &m->parties[i];
        const bool each = text_equal(type, DECLARATION_ANY_TYPE) &&
                          !handles(to, type);

        /* A saga that undoes states needs a new name for some changes. */
        if (to->d == NULL || to->d->applies_all ||
            (!to->is_new && (move.doubtful || is_held(to))))
            continue;
        /* A giver that kept running has passed the events of its held taker.
         * Another kind of consumer with its name cannot get them with
         * renamed_from. */
        move.owed = row == NULL ||
                    (*row->taker != '\0' &&
                     (row->positions.count > 0 ||
                      (to != move.from &&
                       strcmp(to->name.name, move.from->name.name) == 0)) &&
                     (is_held(to) || to == move.from));
        if (!move.owed && !is_held(to) &&
            text_equal(type, DECLARATION_ANY_TYPE) &&
            handed_over(m, to, type) == NULL)
            continue;
        for (size_t t = 0;
             status == STATUS_OK && t < (each ? to->d->nstored : 1); t++) {
            move.type = each ? to->d->stored[t] : type;
            status = add_move(m, move, diag);
        }
    }
    return status;
}

/* A taker that is halted before its start has taken nothing yet. */
static struct party *held_taker(const struct moves *m,
                                const struct left_type *row)
{
    struct party *taker = find_taker(m, row, row->taker);

    return taker != NULL && is_held(taker) ? taker : NULL;
}

static void clear_suspicions(const struct moves *m, struct party *p)
{
    if (p->d == NULL || !p->d->denies_moves)
        return;
    p->is_cleared = is_held(p);
    for (size_t i = 0; i < m->nleft; i++) {
        struct party *taker = held_taker(m, &m->left[i]);

        if (strcmp(m->left[i].consumer_id, p->row.id) == 0 && taker != NULL &&
            taker->d != NULL)
            taker->is_cleared = taker->is_new = true;
    }
    p->is_new |= p->is_cleared;
}

static bool loses_aggregates(const struct moves *m, const struct party *p,
                             struct text type)
{
    return moves_keeps(m, p, type) && p->d->naggregates > 0 && !is_held(p) &&
           !predecessor_reads_same(&p->former, p->d);
}

static enum status find_from(struct moves *m, struct party *p,
                             struct diag *diag)
{
    const char *file = manifest_get(m->manifest, p->name.name, MANIFEST_SCRIPT);
    struct move move = {.from = p};
    enum status status = STATUS_OK;

    if (p->d == NULL)
        status = m->facts.runs(m->facts.self, &p->name, &p->runs, diag);
    p->is_ours = is_ours(m, p);
    for (size_t i = 0; file != NULL && i < m->ndeclared; i++)
        p->alike |= strcmp(m->declared[i].file, file) == 0;
    /* Scripts without any deployed name may be a release, or unrelated. */
    move.doubtful = !p->is_ours;
    if (p->is_ours || (m->release.newest == 0 && (p->alike || !p->runs)))
        for (size_t i = 0; status == STATUS_OK && i < p->former.ntypes; i++)
            if (moves_leaves(m, p, p->former.types[i]) ||
                loses_aggregates(m, p, p->former.types[i]))
                status = offer(m, move, p->former.types[i], diag);
    for (size_t i = 0; status == STATUS_OK && i < m->nleft; i++) {
        const struct left_type *row = move.earlier = &m->left[i];

        if (strcmp(row->consumer_id, p->row.id) != 0 ||
            (*row->taker != '\0' && held_taker(m, row) == NULL))
            continue;
        move.doubtful = p->runs && !p->alike && *row->taker == '\0';
        status = offer(m, move, row->type, diag);
    }
    return status;
}

enum status moves_find(struct moves *m, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; i < m->ndeclared; i++)
        if (!declaration_is_projection(&m->declared[i]))
            declare(m, &m->declared[i]);
    m->goes_back = release_goes_back(&m->release, m->release.newest);
    for (size_t i = 0; i < m->nparties; i++)
        clear_suspicions(m, &m->parties[i]);
    for (size_t i = 0; status == STATUS_OK && i < m->nparties; i++)
        status = find_from(m, &m->parties[i], diag);
    return status;
}

static bool involves(const struct move *move, const char *name)
{
    return strcmp(move->to->d->name, name) == 0 ||
           (move->earlier == NULL && move->from->d != NULL &&
            strcmp(move->from->d->name, name) == 0);
}

bool moves_involve(const struct moves *m, const char *name)
{
    for (size_t i = 0; i < m->count; i++)
        if (involves(&m->list[i], name))
            return true;
    return false;
}

struct aggregate_set moves_unmoved(const struct moves *m,
                                   const struct declaration *d,
                                   struct text type, const char *source)
{
    struct aggregate_set rest = {.except = true};

    for (size_t i = 0; i < m->count; i++) {
        struct move move = m->list[i];

        if (!move.owed || !involves(&move, d->name) ||
            !(text_equal(move.type, type) ||
              text_equal(move.type, DECLARATION_ANY_TYPE)))
            continue;
        move.type = type;
        for (size_t s = 0; s < move.to->d->nsources; s++)
            if (strcmp(move.to->d->sources[s], source) == 0)
                rest = aggregate_set_minus(
                    rest, moves_aggregates(m, &move, source), m->arena);
    }
    return rest;
}
