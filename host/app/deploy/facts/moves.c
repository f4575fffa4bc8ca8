/*
 * Scripts do not declare that a handler has moved. Instead, each loss of events
 * opens a range at the consumer's checkpoints, also if the whole consumer is
 * removed. A consumer that gains events (the taker) looks for their range, in
 * this order. A rollback is like any other deployment.
 *
 *   range                       unhandled events that the taker has passed
 *   its own open one            become dead letters
 *   another's, opened just now  are applied
 *   another's, the latest one   become dead letters; if the move is weak, only
 *                               when the giver gets the handler back
 *   its own taken one           become dead letters, unless it had handed them
 *                               over directly
 *
 * Invariant: the taker skips the events up to the range's left edge, and gets
 * each later one, to apply or as a dead letter.
 *
 * Example: `mails` is removed at 10, and `letters` gains its Paid at 20. The
 * payments from 11 to 20 become dead letters of `letters`. A rollback at 30
 * opens a range of `letters`, which `mails` takes. It skips the payments up to
 * 30, gets those dead letters, and catches up on its other types from 10.
 */
#include "app/deploy/facts/moves.h"

static bool is_absent(const struct missed_range *r)
{
    return r->phase == MISSED_OPEN || r->phase == MISSED_TAKEN;
}

/* A removed consumer keeps its last declaration, which its ranges cancel. */
static struct event_sets handled_before(const struct moves *m,
                                        const struct reader *r)
{
    struct event_sets had = event_set_minus(
        r->before, (struct event_set){.types.count = 0}, m->arena);

    for (size_t i = 0; i < r->ranges.count; i++)
        if (is_absent(&r->ranges.list[i]))
            event_sets_remove(&had, r->ranges.list[i].events, m->arena);
    return had;
}

static void open_range(const struct moves *m, struct reader *r,
                       struct event_set events, struct missed_edge left)
{
    missed_ranges_add(&r->ranges, (struct missed_range){.phase = MISSED_OPEN,
                                                        .events = events,
                                                        .left = left,
                                                        .removed_at = m->now,
                                                        .is_new = true});
    r->changes = true;
}

static void open_ranges(const struct moves *m, struct reader *r)
{
    struct event_sets lost = handled_before(m, r), rest;

    event_sets_remove(&lost, r->after, m->arena);
    rest = lost;
    for (size_t i = 0; i < lost.count; i++) {
        const struct missed_ranges inherited = missed_ranges_cut(
            &r->ranges, MISSED_INHERITED, lost.list[i]);

        for (size_t k = 0; k < inherited.count; k++) {
            const struct missed_range *part = &inherited.list[k];

            open_range(m, r, part->events,
                       missed_edge_later(r->at, part->left, m->arena));
            event_sets_remove(&rest, part->events, m->arena);
        }
    }
    for (size_t i = 0; i < rest.count; i++)
        open_range(m, r, rest.list[i], r->at);
}

static void tidy(struct reader *r)
{
    size_t kept = 0;

    for (size_t i = 0; i < r->ranges.count; i++) {
        struct missed_range range = r->ranges.list[i];

        if (range.left.at.partitions == 0) {
            range.left = r->at;
            r->changes = true;
        }
        if (range.phase != MISSED_INHERITED ||
            checkpoints_highest(&range.left.at) > checkpoints_lowest(&r->at.at))
            r->ranges.list[kept++] = range;
    }
    r->ranges.count = kept;
}

/* --- finding -------------------------------------------------------------- */

bool moves_is_old(const struct moves *m, const struct missed_range *range)
{
    return !range->is_new && m->now - range->removed_at >= m->keep_missed;
}

bool moves_gives_rows(const struct move *move)
{
    return move->from != move->to && !move->is_weak && !move->to->replays;
}

static void add_move(struct moves *m, struct move move)
{
    const bool goes_back = !event_set_is_empty(move.own.events);

    if (event_set_is_empty(move.events))
        return;
    move.edge = missed_edge_later(move.range.left, move.own.left, m->arena);
    move.is_weak = move.from != move.to && !move.range.is_new && !goes_back &&
                   (moves_is_old(m, &move.range) ||
                    move.range.events.types.except);
    move.from->changes = move.to->changes = true;
    m->list = arena_grow(m->arena, m->list, m->count, sizeof(move));
    m->list[m->count++] = move;
}

/* Adds the moves of the wanted events in one range. */
static void take(struct moves *m, struct move move, struct event_sets wanted)
{
    const struct missed_ranges *own = &move.to->ranges;

    for (size_t w = 0; w < wanted.count; w++) {
        struct event_set part = event_set_both(wanted.list[w],
                                               move.range.events, m->arena);
        struct event_sets rest = {&part, 1};

        for (size_t i = 0; move.from != move.to && i < own->count; i++) {
            struct move back = move;

            if (own->list[i].phase != MISSED_TAKEN)
                continue;
            back.own = own->list[i];
            for (size_t k = 0; k < rest.count; k++) {
                back.events = event_set_both(rest.list[k], back.own.events,
                                             m->arena);
                add_move(m, back);
            }
            event_sets_remove(&rest, back.own.events, m->arena);
        }
        for (size_t k = 0; k < rest.count; k++) {
            move.events = rest.list[k];
            add_move(m, move);
        }
    }
}

#define RANK_NONE INT64_MIN

static int64_t rank_of(const struct reader *from, const struct reader *to,
                       const struct missed_range *range)
{
    if (from == to)
        return range->phase == MISSED_OPEN    ? INT64_MAX - 1
               : range->phase == MISSED_TAKEN ? -1
                                              : RANK_NONE;
    if (range->phase != MISSED_OPEN || from->denies || to->denies ||
        strcmp(from->ranges.source, to->ranges.source) != 0)
        return RANK_NONE;
    return range->is_new ? INT64_MAX - 2 : range->removed_at;
}

/* Takes from all ranges of one rank, and returns the next lower rank. */
static int64_t take_rank(struct moves *m, struct reader *to, int64_t rank,
                         struct event_sets *wanted)
{
    const struct event_sets before = *wanted;
    int64_t next = RANK_NONE;

    for (struct reader *from = m->readers; from < m->readers + m->nreaders;
         from++)
        for (size_t i = 0; i < from->ranges.count; i++) {
            const struct missed_range *range = &from->ranges.list[i];
            const int64_t its = rank_of(from, to, range);

            if (its < rank && its > next)
                next = its;
            if (its != rank)
                continue;
            take(m, (struct move){from, to, .range = *range}, before);
            event_sets_remove(wanted, range->events, m->arena);
        }
    return next;
}

static void find_gains(struct moves *m, struct reader *to)
{
    const struct event_sets had = handled_before(m, to);
    struct event_sets wanted = {&to->after, 1};

    for (size_t i = 0; i < had.count; i++)
        event_sets_remove(&wanted, had.list[i], m->arena);
    for (int64_t rank = INT64_MAX; rank != RANK_NONE && wanted.count > 0;)
        rank = take_rank(m, to, rank, &wanted);
}

void moves_find(struct moves *m)
{
    for (size_t i = 0; i < m->nreaders; i++) {
        tidy(&m->readers[i]);
        open_ranges(m, &m->readers[i]);
    }
    for (size_t i = 0; i < m->nreaders; i++)
        find_gains(m, &m->readers[i]);
}

/* --- settling ------------------------------------------------------------- */

static void add_closed(struct missed_ranges *all, struct missed_range range,
                       struct event_set events)
{
    range.phase = MISSED_CLOSED;
    range.events = events;
    range.after = checkpoints_lowest(&range.left.at);
    if (range.after < checkpoints_highest(&range.returned.at))
        missed_ranges_add(all, range);
}

struct missed_ranges moves_letters(const struct moves *m,
                                   const struct move *move,
                                   struct missed_edge at)
{
    struct missed_ranges all = {.arena = m->arena};
    struct missed_range gap = move->range;
    const bool was_handed_over = gap.phase == MISSED_TAKEN &&
                                 gap.returned.at.partitions == 0;

    if (m->keep_missed < 0 || move->to->replays)
        return all;
    gap.left = move->edge;
    gap.returned = at;
    if (!gap.is_new && !move->is_weak && !was_handed_over)
        add_closed(&all, gap, move->events);
    add_closed(&all, move->own, move->events);
    return all;
}

static void add_all(struct missed_ranges *all, struct missed_ranges added)
{
    for (size_t i = 0; i < added.count; i++)
        missed_ranges_add(all, added.list[i]);
}

/* Several givers may have been further than the taker. */
static void inherit(const struct moves *m, const struct move *move)
{
    struct reader *to = move->to;
    const struct missed_ranges earlier = missed_ranges_cut(
        &to->ranges, MISSED_INHERITED, move->events);
    struct missed_range range = {
        .phase = MISSED_INHERITED, .events = move->events, .left = move->edge};

    for (size_t i = 0; i < earlier.count; i++)
        range.left = missed_edge_later(range.left, earlier.list[i].left,
                                       m->arena);
    if (checkpoints_highest(&range.left.at) > checkpoints_lowest(&to->at.at))
        missed_ranges_add(&to->ranges, range);
}

static void settle_taker(const struct moves *m, const struct move *move)
{
    struct missed_ranges *all = &move->to->ranges, given = move->from->ranges;

    add_all(all, moves_letters(m, move, move->to->at));
    if (moves_gives_rows(move))
        add_all(all, missed_ranges_cut(&given, MISSED_CLOSED, move->events));
    if (!move->to->replays)
        inherit(m, move);
    (void)missed_ranges_cut(all, MISSED_OPEN, move->events);
    (void)missed_ranges_cut(all, MISSED_TAKEN, move->events);
}

static void settle_giver(const struct move *move)
{
    struct missed_ranges *all = &move->from->ranges;
    const struct missed_ranges parts = missed_ranges_cut(all, MISSED_OPEN,
                                                         move->events);

    for (size_t i = 0; i < parts.count; i++) {
        struct missed_range range = parts.list[i];

        range.phase = MISSED_TAKEN;
        if (move->is_weak)
            range.returned = move->to->at;
        else if (!range.is_new)
            range.returned = missed_edge_level(0, all->arena);
        missed_ranges_add(all, range);
    }
    if (moves_gives_rows(move))
        (void)missed_ranges_cut(all, MISSED_CLOSED, move->events);
}

/* Several takers may need the same closed range, so the givers come last. */
void moves_settle(struct moves *m)
{
    for (size_t i = 0; i < m->count; i++)
        settle_taker(m, &m->list[i]);
    for (size_t i = 0; i < m->count; i++)
        if (m->list[i].from != m->list[i].to)
            settle_giver(&m->list[i]);
}
