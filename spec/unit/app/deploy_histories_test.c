/* Gives the rules for moves and missed ranges every history of four deployments
 * of two listeners and two event types. An event of each type follows each
 * deployment, and either listener or both may lag.
 *
 * Each event since its type's first handler must be handled once, or be a dead
 * letter. Only a weak move may leave a gap, until the handler returns. */
#include "app/deploy/facts/moves.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

#define DEPLOYMENTS 4

#define DAY (INT64_C(86400) * 1000000)

/* Events have the types A, B, A and so on. No event has the third type, which
 * keeps a listener declared. */
enum { TYPES = 2, IDLE = 1 << TYPES, EVENTS = TYPES * (DEPLOYMENTS + 1) };
enum { A = 1, B = 2, X = 0, Y = 1 };

static const struct text TYPE[] = {{"A", 1}, {"B", 1}, {"Idle", 4}};

/* Each listener's types, as bits. It is absent if it has none. */
struct release {
    unsigned types[2];
};

/* Sets of events are bits, by position. */
struct listener {
    bool exists;
    unsigned types; /* as last declared */
    int64_t checkpoint;
    unsigned skipped, waiting, letters, applied;
    struct missed_ranges ranges;
};

struct world {
    struct listener listeners[2];
    struct release history[DEPLOYMENTS + 1];
    unsigned lags[DEPLOYMENTS + 1];
    int depth;
    int lags_left; /* how often a listener may still lag */
    int64_t end, keep_missed;
    int outcomes[EVENTS + 1]; /* handler calls and dead letters */
    unsigned owed, gaps;
    bool needed_choice;
};

struct run {
    long histories, lettered, skipped, gaps, faulty;
};

static unsigned bit(int64_t position)
{
    return 1u << position;
}

static int type_at(int64_t position)
{
    return (int)((position - 1) % TYPES);
}

static unsigned events_of(struct event_set set, int64_t after, int64_t upto)
{
    unsigned bits = 0;

    for (int64_t at = after + 1; at <= upto; at++)
        if (event_set_has(set, &(struct message){.type = TYPE[type_at(at)]}))
            bits |= bit(at);
    return bits;
}

static struct event_set set_of(unsigned types, struct arena *arena)
{
    struct text *names = arena_alloc(arena, sizeof(TYPE));
    size_t count = 0;

    for (int t = 0; t <= TYPES; t++)
        if (types >> t & 1)
            names[count++] = TYPE[t];
    return (struct event_set){{names, count, false}, {.except = true}};
}

static int64_t position_of(struct missed_edge edge)
{
    return checkpoints_highest(&edge.at);
}

/* --- a deployment --------------------------------------------------------- */

static struct missed_ranges copy_of(struct missed_ranges ranges,
                                    struct arena *arena)
{
    struct missed_ranges copy = {.source = "events", .arena = arena};

    for (size_t i = 0; i < ranges.count; i++) {
        struct missed_range stored = ranges.list[i];

        stored.is_new = false;
        missed_ranges_add(&copy, stored);
    }
    return copy;
}

/* Follows the invariant of app/deploy/apply/transfer.c. */
static void transfer(const struct world *w, const struct move *move,
                     struct listener *from, struct listener *to)
{
    const unsigned all = events_of(move->events, 0, w->end);
    const unsigned passed = events_of(move->events, 0, to->checkpoint);
    const unsigned done = events_of(move->events, 0, position_of(move->edge));

    if (moves_gives_rows(move)) {
        to->waiting |= from->waiting & all;
        to->letters |= from->letters & all;
        from->waiting &= ~all;
        from->letters &= ~all;
    }
    if (move->range.is_new)
        to->waiting |= passed & ~done;
    to->skipped |= done & ~passed;
}

static void deploy(struct world *w, struct release next, struct arena *arena)
{
    struct reader readers[2];
    struct moves m = {arena, (w->depth + 1) * DAY, w->keep_missed, readers,
                      .nreaders = 2};

    for (int i = 0; i < 2; i++) {
        struct listener *l = &w->listeners[i];

        if (!l->exists)
            l->checkpoint = w->end;
        readers[i] = (struct reader){
            .before = set_of(l->types, arena),
            .after = set_of(next.types[i], arena),
            .at = missed_edge_level(l->checkpoint, arena),
            .is_new = !l->exists,
            .ranges = copy_of(l->ranges, arena)};
    }
    moves_find(&m);
    for (size_t i = 0; i < m.count; i++) {
        const struct move *move = &m.list[i];
        struct listener *to = &w->listeners[move->to - readers];
        const struct missed_ranges due = moves_letters(&m, move, move->to->at);

        transfer(w, move, &w->listeners[move->from - readers], to);
        for (size_t k = 0; k < due.count; k++)
            w->needed_choice |= moves_is_old(&m, &due.list[k]);
        /* The plan names these events, and the giver keeps its own rows. */
        if (move->is_weak)
            w->gaps |= events_of(move->events, 0, w->end);
    }
    moves_settle(&m);
    for (int i = 0; i < 2; i++) {
        struct listener *l = &w->listeners[i];

        l->ranges = readers[i].ranges;
        l->exists |= next.types[i] != 0;
        if (next.types[i] != 0)
            l->types = next.types[i];
    }
}

/* --- the listeners -------------------------------------------------------- */

static void add_letters(struct world *w, struct listener *l, unsigned events)
{
    for (int64_t at = 1; at <= w->end; at++)
        w->outcomes[at] += (events & bit(at)) != 0;
    l->letters |= events;
}

static void catch_up(struct world *w, struct listener *l, struct arena *arena)
{
    struct missed_ranges due;

    l->ranges.arena = arena;
    due = missed_ranges_cut(&l->ranges, MISSED_CLOSED, set_of(l->types, arena));
    for (size_t i = 0; i < due.count; i++)
        add_letters(w, l,
                    events_of(due.list[i].events, position_of(due.list[i].left),
                              position_of(due.list[i].returned)));
    for (int64_t at = 1; at <= w->end; at++) {
        const bool waits = (l->waiting & bit(at)) != 0;

        if (!waits && (at <= l->checkpoint || (l->skipped & bit(at))))
            continue;
        if (l->types >> type_at(at) & 1) {
            w->outcomes[at]++;
            l->applied |= bit(at);
        } else if (waits) {
            add_letters(w, l, bit(at));
        }
    }
    l->waiting = l->skipped = 0;
    l->checkpoint = w->end;
}

static void run_listeners(struct world *w, struct release release,
                          unsigned lagging, struct arena *arena)
{
    w->owed |= events_of(set_of(release.types[X] | release.types[Y], arena),
                         w->end, EVENTS);
    w->end += TYPES;
    for (int i = 0; i < 2; i++)
        if (release.types[i] != 0 && !(lagging >> i & 1))
            catch_up(w, &w->listeners[i], arena);
    w->lags[w->depth] = lagging;
    w->lags_left -= __builtin_popcount(lagging);
    w->history[w->depth++] = release;
}

/* --- all histories -------------------------------------------------------- */

static void describe(const struct world *w, int64_t position)
{
    for (int i = 0; i < w->depth; i++) {
        for (int l = 0; l < 2; l++) {
            const unsigned types = w->history[i].types[l];

            if (types != 0)
                print_error(" %c(%s%s)%s", "xy"[l], types & A ? "A" : "",
                            types & B ? "B" : "",
                            w->lags[i] >> l & 1 ? " lags" : "");
        }
        print_error(";");
    }
    print_error(" event %d has %d outcomes\n", (int)position,
                w->outcomes[position]);
}

/* An event whose type has no handler at the end is still undecided. */
static void check(struct run *run, const struct world *w)
{
    const struct release *last = &w->history[w->depth - 1];

    run->histories++;
    run->lettered += (w->listeners[X].letters | w->listeners[Y].letters) != 0;
    run->gaps += w->gaps != 0;
    for (int64_t at = 1; at <= w->end; at++) {
        const bool decided = (last->types[X] | last->types[Y]) >> type_at(at) &
                             1;
        const bool lost = w->outcomes[at] == 0 && decided &&
                          (w->owed & ~w->gaps & bit(at));

        if (!lost && w->outcomes[at] <= 1)
            continue;
        if (run->faulty++ < 20)
            describe(w, at);
        return;
    }
}

static void explore(struct run *run, const struct world *w);

static void try_release(struct run *run, const struct world *before,
                        struct release release)
{
    struct world deployed = *before;
    struct arena arena = ARENA_EMPTY;
    const bool may_lag = before->depth > 0 && before->depth + 1 < DEPLOYMENTS;
    const unsigned present = (release.types[X] != 0) | (release.types[Y] != 0)
                                                           << 1;

    deploy(&deployed, release, &arena);
    run->skipped += (deployed.listeners[X].skipped |
                     deployed.listeners[Y].skipped) != 0;
    for (unsigned lagging = 0; lagging <= (may_lag ? 3 : 0); lagging++) {
        struct world w = deployed;

        if ((lagging & ~present) || __builtin_popcount(lagging) > w.lags_left)
            continue;
        run_listeners(&w, release, lagging, &arena);
        if (lagging == 0)
            check(run, &w);
        if (w.depth < DEPLOYMENTS)
            explore(run, &w);
    }
    arena_free(&arena);
}

static void explore(struct run *run, const struct world *w)
{
    static const unsigned choices[] = {0, IDLE, A, B, A | B};

    /* The listeners of the first deployment are interchangeable. */
    for (size_t x = 0; x < 5; x++)
        for (size_t y = 0; y < (w->depth == 0 ? x + 1 : 5); y++)
            if ((choices[x] & choices[y] & ~IDLE) == 0)
                try_release(run, w, (struct release){{choices[x], choices[y]}});
}

static void each_event_is_accounted_for(void **state)
{
    struct run run = {.faulty = 0};

    (void)state;
    explore(&run, &(struct world){.lags_left = 2, .keep_missed = 7 * DAY});
    print_message("%ld histories: %ld with dead letters, %ld with skips\n",
                  run.histories, run.lettered, run.skipped);
    assert_int_equal(run.faulty, 0);
    assert_int_equal(run.gaps, 0);
    assert_true(run.lettered > 0 && run.skipped > 0);
}

static void an_old_range_repeats_nothing(void **state)
{
    struct run run = {.faulty = 0};

    (void)state;
    explore(&run, &(struct world){.lags_left = 1, .keep_missed = DAY / 2});
    assert_int_equal(run.faulty, 0);
    assert_true(run.gaps > 0);
}

/* --- single histories ----------------------------------------------------- */

static struct world play(const struct release *history, size_t count,
                         int64_t keep_missed)
{
    struct world w = {.keep_missed = keep_missed};
    struct arena arena = ARENA_EMPTY;

    for (size_t i = 0; i < count; i++) {
        deploy(&w, history[i], &arena);
        run_listeners(&w, history[i], 0, &arena);
    }
    arena_free(&arena);
    return w;
}

static void a_range_needs_a_choice_after_keep_missed(void **state)
{
    static const struct release history[] = {{{A | B}}, {{A}}, {{A | B}}};
    const int64_t periods[] = {0, DAY / 2, 2 * DAY};

    (void)state;
    for (size_t i = 0; i < 3; i++) {
        const struct world w = play(history, 3, periods[i]);

        assert_int_equal(w.listeners[X].letters, bit(4));
        assert_int_equal(w.needed_choice, periods[i] < DAY);
        assert_int_equal(w.listeners[X].ranges.count, 0);
    }
    assert_int_equal(play(history, 3, -1).listeners[X].letters, 0);
}

/* Nobody handles the B at 4, and y applies the one at 6. */
static void a_returning_listener_skips_its_replacements_events(void **state)
{
    static const struct release history[] = {
        {{A | B}}, {{0, IDLE}}, {{0, B}}, {{A | B}}};
    const int64_t periods[] = {DAY / 2, 7 * DAY};

    (void)state;
    for (size_t i = 0; i < 2; i++) {
        const struct world w = play(history, 4, periods[i]);

        assert_int_equal(w.listeners[Y].applied, bit(6));
        assert_int_equal(w.listeners[X].letters, bit(4));
        assert_int_equal(w.listeners[X].applied,
                         bit(1) | bit(2) | bit(3) | bit(5) | bit(7) | bit(8));
    }
}

static void edges_of_different_keys_leave_a_doubt(void **state)
{
    const struct missed_edge a = {3, {2, (int64_t[]){10, 30}}},
                             b = {5, {2, (int64_t[]){40, 20}}};
    struct arena arena = ARENA_EMPTY;
    struct missed_edge later = missed_edge_later(a, b, &arena);

    (void)state;
    assert_int_equal(missed_edge_side(&later, 20, 0), MISSED_BEFORE);
    assert_int_equal(missed_edge_side(&later, 21, 0), MISSED_UNKNOWN);
    assert_int_equal(missed_edge_side(&later, 41, 1), MISSED_AFTER);
    later = missed_edge_later(missed_edge_level(25, &arena), b, &arena);
    assert_int_equal(missed_edge_side(&later, 26, 0), MISSED_BEFORE);
    assert_int_equal(missed_edge_side(&later, 25, 1), MISSED_BEFORE);
    assert_int_equal(missed_edge_side(&later, 26, 1), MISSED_AFTER);
    arena_free(&arena);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_event_is_accounted_for),
        cmocka_unit_test(an_old_range_repeats_nothing),
        cmocka_unit_test(a_range_needs_a_choice_after_keep_missed),
        cmocka_unit_test(a_returning_listener_skips_its_replacements_events),
        cmocka_unit_test(edges_of_different_keys_leave_a_doubt),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
