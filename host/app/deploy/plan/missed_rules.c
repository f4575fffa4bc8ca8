/*
 * A consumer passes the events for which it has no handler. A range stores its
 * checkpoints when the handler leaves and when it returns: the two edges. The
 * consumer then turns the events between them into dead letters. A range is
 * "ordinary" unless a rollback has opened it.
 *
 *   the deployment               range of a rollback    ordinary range
 *   drops a type or aggregates   opens                  opens, unless
 *                                                       keep_missed is 0
 *   returns the handler          closes                 closes
 *   comes after keep_missed      stays                  is deleted
 *   gives the type to another    closes in the taker    stays, and notes the
 *                                                       taker's position
 *   ... which gets the backlog   closes in the taker    loses that part
 *   takes the type back from it  becomes a warning      closes at that position
 *   finds that a handler has     becomes a warning      is deleted
 *   run since it was opened      (MISSED_INEXACT)
 *
 * Invariant: each edge is a copy of the locked checkpoints, and the same
 * transaction fences every worker, which discards its unsaved progress.
 *
 * Example: a release removes Refunded from `mail` at 10. When the handler
 * returns, a worker has passed 30 but saved only 20. The range ends at 20. A
 * refund at 15 becomes a dead letter, and one at 25 reaches the handler.
 * Without the fence, the worker could save 30, and the second refund would be
 * lost.
 *
 * A range leaves out the aggregates that another consumer takes in the same
 * deployment. A handler that stays with fewer aggregates gets a "narrowed"
 * range for the lost ones, and each part ends when its aggregate returns.
 *
 * While the scripts lack a saga's step, the former hosts continue (OWNER_ANY).
 * Its ranges are "deferred": they begin when the saga next gets an owner.
 */
#include "app/deploy/plan/missed_rules.h"

#include "app/deploy/facts/dropped_types.h"
#include "app/deploy/facts/type_change.h"

static void act(struct missed_holder *h, bool deletes,
                const struct missed_range *range)
{
    h->actions = arena_grow(h->moves->arena, h->actions, h->nactions,
                            sizeof(*h->actions));
    h->actions[h->nactions++] = (struct missed_action){deletes, *range};
}

static void put(struct missed_holder *h, const struct missed_range *range)
{
    act(h, false, range);
}

static void put_new(struct missed_holder *h, struct missed_range range)
{
    range.id = NULL;
    put(h, &range);
}

static void forget(struct missed_holder *h, const struct missed_range *range)
{
    act(h, true, range);
}

/* For a range whose edges are no longer exact. */
static void give_up(struct missed_holder *h, struct missed_range *range)
{
    /* A warning is stored under its type. */
    if (range->narrowed || missed_range_is_ordinary(range))
        forget(h, range);
    range->narrowed = false;
    range->phase = MISSED_INEXACT;
    range->upto = checkpoints_highest(&h->checkpoints);
    if (!missed_range_is_ordinary(range))
        put(h, range);
}

static struct aggregate_set moved_part(const struct missed_holder *h,
                                       const struct move *move,
                                       const struct missed_range *range)
{
    return aggregate_set_both(range->aggregates,
                              moves_aggregates(h->moves, move, h->d->source),
                              h->moves->arena);
}

bool missed_rules_is_expired(const struct moves *m,
                             const struct missed_range *range)
{
    return missed_range_is_ordinary(range) && range->phase == MISSED_OPEN &&
           (m->keep_missed == 0 || m->now - range->removed_at > m->keep_missed);
}

/* --- opening -------------------------------------------------------------- */

/* `range` has the members that all ranges of this deployment share. */
static void open_range(struct missed_holder *h, const struct party *p,
                       struct missed_range range, struct text type)
{
    const struct moves *m = h->moves;

    range.type = type;
    range.narrowed = type_change_handles(p->d, type);
    range.aggregates = range.narrowed
                           ? dropped_types_narrowed(m, p, type, h->d->source)
                           : dropped_types_aggregates(m, p, type, h->d->source);
    for (const struct missed_range *other = h->ranges;
         other != NULL && other < h->ranges + h->count; other++) {
        if (other->phase != MISSED_OPEN || !missed_range_covers(other, type))
            continue;
        if (!other->narrowed)
            return;
        range.aggregates = aggregate_set_minus(range.aggregates,
                                               other->aggregates, m->arena);
    }
    /* A consumer that returns without a type may have given it away before. */
    if (aggregate_set_is_empty(range.aggregates) ||
        (missed_range_is_ordinary(&range) && moves_was_taken(m, p, type)))
        return;
    for (size_t i = 0; i < p->d->nstored; i++)
        missed_range_exclude(&range, p->d->stored[i], m->arena);
    for (size_t i = 0; i < p->former.ntypes; i++)
        missed_range_exclude(&range, p->former.types[i], m->arena);
    for (size_t i = 0; i < m->count; i++)
        if (m->list[i].from == p)
            missed_range_exclude(&range, m->list[i].type, m->arena);
    /* The caller can name a type twice. */
    h->ranges = arena_grow(m->arena, h->ranges, h->count, sizeof(range));
    h->ranges[h->count++] = range;
    put(h, &range);
    h->fences = true;
}

/* Whether the consumer takes events of a rollback's range from another one. */
static bool takes_back(const struct missed_holder *h, const struct party *p,
                       const struct missed_range *range)
{
    for (size_t i = 0; i < h->moves->count; i++) {
        const struct move *move = &h->moves->list[i];
        /* After a partial move, a further taker inherits no range. It may have
         * used "*", or dropped the type again. */
        const bool had_type = range->aggregates.count > 0
                                  ? missed_range_covers(range, move->type) ||
                                        text_equal(move->type,
                                                   DECLARATION_ANY_TYPE)
                                  : move->earlier == NULL &&
                                        text_equal(move->type, range->type);

        if (move->to == p && move->from != p && had_type &&
            !aggregate_set_is_empty(moved_part(h, move, range)))
            return true;
    }
    return false;
}

/* Whether a handler may have run although the range is open. An earlier program
 * can have deployed it, or another consumer has had the type. */
static bool is_outdated(const struct missed_holder *h, const struct party *p,
                        const struct missed_range *range)
{
    if (!missed_range_is_ordinary(range) && takes_back(h, p, range))
        return true;
    return p->former.known
               ? dropped_types_range_was_read(&p->former, range, h->d->source,
                                              h->moves->arena)
               : p->former.owner.role != OWNER_ANY;
}

void missed_rules_open(struct missed_holder *h, const struct party *p,
                       const struct missed_change *change)
{
    const struct moves *m = h->moves;
    const bool changes = change->role != OWNER_NONE;
    const bool ordinary = !dropped_types_by_rollback(&m->release, &p->former,
                                                     p->d);
    const struct missed_range shared = {
        .phase = MISSED_OPEN,
        .deferred = change->role == OWNER_ANY,
        .removed_at = ordinary ? m->now : 0,
        .after = checkpoints_lowest(&h->checkpoints),
        .upto = MISSED_NO_END,
        .left = {p->former.known ? dropped_types_former_key(&p->former)
                                 : MISSED_STREAM_KEY,
                 h->checkpoints}};

    for (size_t i = 0; i < h->count; i++) {
        struct missed_range *range = &h->ranges[i];

        if (change->accept &&
            dropped_types_only_warns(&p->former, range, h->d->source, m->arena))
            forget(h, range);
        else if (range->phase == MISSED_OPEN && changes &&
                 (missed_rules_is_expired(m, range) ||
                  is_outdated(h, p, range)))
            give_up(h, range);
    }
    if (!changes || (ordinary && m->keep_missed == 0))
        return;
    for (size_t i = 0; i < p->former.ntypes; i++)
        open_range(h, p, shared, p->former.types[i]);
    /* The range of "*" leaves out the named types and the moved types, even
     * partly moved ones. */
    for (size_t i = 0; i < p->d->nstored; i++)
        open_range(h, p, shared, p->d->stored[i]);
    for (size_t i = 0; i < m->count; i++)
        if (m->list[i].from == p && m->list[i].earlier == NULL)
            open_range(h, p, shared,
                       text_of(arena_string(m->arena, m->list[i].type)));
}

/* --- closing -------------------------------------------------------------- */

/* Whether the type moves back from the consumer that had gained it. */
static bool ends_at_taker(const struct missed_holder *h,
                          const struct missed_range *range)
{
    for (size_t i = 0; range->returned.at.partitions > 0 && i < h->moves->count;
         i++) {
        const struct move *move = &h->moves->list[i];

        if (strcmp(move->to->d->name, h->d->name) == 0 &&
            move->from != move->to && !move->doubtful &&
            (missed_range_covers(range, move->type) ||
             text_equal(move->type, DECLARATION_ANY_TYPE)) &&
            !aggregate_set_is_empty(moved_part(h, move, range)))
            return true;
    }
    return false;
}

/* Stores the range as a closed one of the consumer that has the handler. */
static void add_closed(struct missed_holder *to, struct missed_range range)
{
    const struct text special[] = {TEXT_LITERAL(MESSAGE_FORGOTTEN),
                                   TEXT_LITERAL(MESSAGE_CLOSED)};
    const struct declaration *d = to->d;

    /* An acting owner also awaits deadlines, which are not events. */
    if (d->nstored > 0 && !declaration_reads(d, range.type))
        return;
    for (size_t i = 0; i < sizeof(special) / sizeof(*special); i++)
        if (d->nstored > 0 && !declaration_reads(d, special[i]))
            missed_range_exclude(&range, special[i], to->moves->arena);
    if (range.phase == MISSED_OPEN && ends_at_taker(to, &range))
        range.upto = checkpoints_highest(&range.returned.at);
    else if (range.phase == MISSED_OPEN)
        range.returned = (struct missed_edge){dropped_types_key(d),
                                              to->checkpoints};
    if (range.upto > checkpoints_highest(&to->checkpoints))
        range.upto = checkpoints_highest(&to->checkpoints);
    range.phase = MISSED_CLOSED;
    put_new(to, range);
    to->fences = true;
}

/* Takes the events of one type out of a range, and returns them. */
static struct missed_range
take_type(struct missed_holder *h, struct missed_range *range, struct text type)
{
    struct missed_range part = *range;

    if (text_equal(type, range->type)) {
        forget(h, range);
        return part;
    }
    part.type = type;
    part.nexcept = 0;
    missed_range_exclude(range, type, h->moves->arena);
    put(h, range);
    return part;
}

/* Leaves the aggregates that are still unread to a new range. Returns whether
 * any are read. */
static bool split_unread(struct missed_holder *h, struct missed_range *range)
{
    const struct aggregate_set read = scope_declared(h->d, h->d->source);
    struct arena *arena = h->moves->arena;
    struct missed_range rest = *range;

    rest.aggregates = aggregate_set_minus(range->aggregates, read, arena);
    range->aggregates = aggregate_set_both(range->aggregates, read, arena);
    if (aggregate_set_is_empty(range->aggregates))
        return false;
    if (!aggregate_set_is_empty(rest.aggregates)) {
        put_new(h, rest);
        put(h, range);
    }
    return true;
}

static void begin_deferred(struct missed_holder *h, struct missed_range *range)
{
    range->deferred = false;
    range->after = checkpoints_lowest(&h->checkpoints);
    range->left = (struct missed_edge){dropped_types_key(h->d), h->checkpoints};
    put(h, range);
    h->fences = true;
}

static void close_range(struct missed_holder *h,
                        const struct missed_change *change,
                        struct missed_range *range)
{
    const struct declaration *d = h->d;
    const bool begins = range->deferred && change->role != OWNER_ANY;

    /* The former scripts keep the consumer, so the type has not left. */
    if (change->uneven) {
        if (range->phase == MISSED_OPEN &&
            dropped_types_range_was_read(change->former, range, d->source,
                                         h->moves->arena))
            forget(h, range);
        return;
    }
    /* Version 0.5.0 chooses an owner at an unknown position. */
    if ((begins && change->former->owner.role != OWNER_ANY) ||
        missed_rules_is_expired(h->moves, range)) {
        give_up(h, range);
        return;
    }
    if (begins)
        begin_deferred(h, range);
    if (range->narrowed && !split_unread(h, range))
        return;
    if (range->phase != MISSED_OPEN) {
        if (type_change_handles(d, range->type))
            give_up(h, range);
    } else if (type_change_handles(d, range->type)) {
        add_closed(h, take_type(h, range, range->type));
    } else {
        for (size_t i = 0; i < d->nstored; i++)
            if (missed_range_covers(range, d->stored[i]))
                add_closed(h, take_type(h, range, d->stored[i]));
    }
}

void missed_rules_close(struct missed_holder *h,
                        const struct missed_change *change)
{
    for (size_t i = 0; i < h->count; i++)
        if (h->ranges[i].upto == MISSED_NO_END)
            close_range(h, change, &h->ranges[i]);
}

/* --- moves ---------------------------------------------------------------- */

static bool is_partial(const struct moves *m, const struct move *move,
                       const char *source)
{
    return !aggregate_set_is_empty(
        aggregate_set_minus(scope_aggregates(&move->from->former.scope, source),
                            moves_aggregates(m, move, source), m->arena));
}

void missed_rules_follow(struct missed_holder *from, struct missed_holder *to,
                         const struct move *move)
{
    const struct moves *m = from->moves;

    for (size_t i = 0; i < from->count; i++) {
        struct missed_range rest = from->ranges[i], part;
        const struct aggregate_set moved = moved_part(from, move, &rest);
        const bool stays = rest.phase == MISSED_OPEN &&
                           missed_range_is_ordinary(&rest);

        if (rest.phase == MISSED_INEXACT || rest.deferred ||
            aggregate_set_is_empty(moved) ||
            !missed_range_covers(&rest, move->type))
            continue;
        rest.type = text_of(arena_string(m->arena, move->type));
        rest.aggregates = aggregate_set_minus(rest.aggregates, moved, m->arena);
        part = take_type(from, &from->ranges[i], rest.type);
        part.aggregates = moved;
        if (!stays) {
            add_closed(to, part);
        } else if (!move->owed) {
            part.narrowed = true;
            if (part.returned.at.partitions == 0)
                part.returned = (struct missed_edge){dropped_types_key(to->d),
                                                     to->checkpoints};
            put_new(from, part);
        }
        /* The aggregates that the taker lacks remain with the giver. */
        if (is_partial(m, move, from->d->source))
            put_new(from, rest);
    }
}
