/* Gives the rules for moves, handovers and missed ranges every history of up to
 * four deployments of two listeners and two event types. A deployment has new
 * scripts, or those of an earlier one. An event of each type follows it, and
 * once in a history either listener or both lag.
 *
 * Each event since its type's first handler must be handled once, be a dead
 * letter, or be named by a plan. */
#include "app/deploy/plan/left_types.h"
#include "app/deploy/plan/missed_rules.h"
#include "app/deploy/plan/repeats.h"
#include "store/topic/topic.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>

#include <cmocka.h>

#define DEPLOYMENTS 4
#define LAGS        1 /* in one history */
#define RANGES_MAX  8
#define DAY         (INT64_C(86400) * CLOCK_SECOND)

/* Events have the types A, B, A and so on. No event has the third type, which
 * keeps a listener declared. */
enum { TYPES = 2, IDLE = 1 << TYPES, EVENTS = TYPES * DEPLOYMENTS };

static const struct text TYPE[] = {{"A", 1}, {"B", 1}, {"Idle", 4}};
static const char *const NAME[] = {"x", "y"};
static const char *const SOURCES[] = {TOPIC_EVENT_STORE, NULL};

/* Each listener's types, as bits. It is absent if it has none. */
struct scripts {
    unsigned types[2];
    int64_t release;
};

/* Sets of events are bits, by position. */
struct listener {
    bool exists, retired;
    unsigned types; /* as last declared */
    int64_t release, checkpoint;
    unsigned skipped, waiting;
    struct missed_range ranges[RANGES_MAX];
    size_t nranges;
};

struct world {
    struct listener listeners[2];
    struct left_type left[2 * (TYPES + 1)];
    size_t nleft;
    struct scripts history[DEPLOYMENTS];
    unsigned lags[DEPLOYMENTS];
    int depth, nlags;
    int64_t end;
    int outcomes[EVENTS + 1]; /* handler calls and dead letters */
    unsigned owed, lettered, named_lost, named_twice;
};

struct run {
    int64_t keep_missed;
    long histories, refused, lettered, named, held, transferred, faulty;
    int ids;
};

/* The deployment that is being decided. */
struct step {
    struct run *run;
    struct world *world;
    struct arena arena;
    struct declaration declared[2];
    struct text stored[2][TYPES + 1], former[2][TYPES + 1];
    struct moves moves;
};

static unsigned bit(int64_t position)
{
    return 1u << position;
}

static int type_at(int64_t position)
{
    return (int)((position - 1) % TYPES);
}

static unsigned events_of(struct text type, int64_t after, int64_t upto)
{
    unsigned set = 0;

    for (int64_t at = after + 1; at <= upto && at <= EVENTS; at++)
        if (text_equal(TYPE[type_at(at)], type))
            set |= bit(at);
    return set;
}

static size_t list_types(unsigned types, struct text *list)
{
    size_t count = 0;

    for (int t = 0; t <= TYPES; t++)
        if (types >> t & 1)
            list[count++] = TYPE[t];
    return count;
}

static struct listener *named(const struct step *s, const char *name)
{
    return &s->world->listeners[*name == 'y'];
}

/* --- the facts ------------------------------------------------------------ */

static struct checkpoints checkpoints_of(struct step *s, int64_t position)
{
    int64_t *copy = arena_alloc(&s->arena, sizeof(*copy));

    *copy = position;
    return (struct checkpoints){1, copy};
}

static enum status read_progress(void *self, struct progress *progress,
                                 const char *id, struct diag *diag)
{
    struct step *s = self;

    (void)diag;
    progress->subscribed = *id != '\0';
    progress->checkpoints = checkpoints_of(
        s, progress->subscribed ? named(s, id)->checkpoint : 0);
    progress->mark.mark = progress->mark.end = progress->subscribed
                                                   ? s->world->end
                                                   : 0;
    return STATUS_OK;
}

static enum status find(const struct progress *progress,
                        const struct text *types, size_t count,
                        int64_t partition, int64_t after, int64_t upto,
                        int64_t *position, struct diag *diag)
{
    unsigned found = 0;

    (void)partition, (void)diag;
    for (size_t i = 0; i < count; i++)
        found |= events_of(types[i], after, upto);
    if (progress->aggregates != NULL &&
        aggregate_set_is_empty(*progress->aggregates))
        found = 0;
    *position = found != 0 ? __builtin_ctz(found) : upto + 1;
    return STATUS_OK;
}

static enum status find_unread(const struct progress *progress,
                               struct text type, int64_t upto,
                               int64_t *position, struct diag *diag)
{
    return find(progress, &type, 1, 0, progress->checkpoints.position[0], upto,
                position, diag);
}

/* No host runs during a deployment, and listeners have no sagas. */
static enum status answer_no(void *self, const struct consumer_name *name,
                             bool *answer, struct diag *diag)
{
    (void)self, (void)name, (void)diag;
    *answer = false;
    return STATUS_OK;
}

static enum status has_undelivered(void *self, const struct progress *progress,
                                   const char *id, struct text type,
                                   bool *found, struct diag *diag)
{
    (void)progress, (void)diag;
    *found = (named(self, id)->waiting & events_of(type, 0, EVENTS)) != 0;
    return STATUS_OK;
}

/* The copy has the open ranges, and with `all` the closed ones too. */
static struct missed_range *
copy_ranges(struct step *s, const struct listener *l, bool all, size_t *count)
{
    struct missed_range *list = NULL;

    *count = 0;
    for (size_t i = 0; i < l->nranges; i++) {
        if (!all && l->ranges[i].phase == MISSED_CLOSED)
            continue;
        list = arena_grow(&s->arena, list, *count, sizeof(*list));
        list[(*count)++] = l->ranges[i];
    }
    return list;
}

static enum status read_ranges(void *self, struct missed_ranges *ranges,
                               struct diag *diag)
{
    (void)diag;
    ranges->list = copy_ranges(self, named(self, ranges->row->id), false,
                               &ranges->count);
    return STATUS_OK;
}

static bool has_topic(void *self, const char *source)
{
    (void)self, (void)source;
    return true;
}

static void register_listener(struct step *s, int index)
{
    const struct listener *l = &s->world->listeners[index];
    struct party *p = moves_add_party(&s->moves, CONSUMER_TYPE_LISTENER,
                                      NAME[index]);
    static const struct text source = {TOPIC_EVENT_STORE,
                                       sizeof(TOPIC_EVENT_STORE) - 1};

    p->row.exists = true;
    p->row.id[0] = *NAME[index];
    p->former = (struct predecessor){
        .owner.role = l->retired ? OWNER_RETIRED : OWNER_DEPLOYED,
        .scope = {.known = true, .sources = &source, .nsources = 1},
        .known = true,
        .release = l->release,
        .reads = "",
        .types = s->former[index]};
    p->former.nread = p->former.ntypes = list_types(l->types, s->former[index]);
}

/* A rollback by a start keeps the numbers of the releases. */
static void find_moves(struct step *s, const struct scripts *scripts)
{
    static const char *const numbers[] = {"0", "1", "2", "3", "4"};
    const struct world *w = s->world;
    struct manifest *manifest = arena_alloc_zero(&s->arena, sizeof(*manifest));
    struct moves *m = &s->moves;
    int64_t newest = 0;
    struct diag diag;

    for (int i = 0; i < w->depth; i++)
        if (w->history[i].release > newest)
            newest = w->history[i].release;
    *m = (struct moves){
        .manifest = manifest,
        .arena = &s->arena,
        .release = {.number = scripts->release <= newest ? scripts->release : 0,
                    .newest = newest},
        .facts = {s, read_progress, find, find_unread, answer_no, answer_no,
                  has_undelivered, read_ranges, has_topic},
        .declared = s->declared,
        .left = arena_alloc(&s->arena, sizeof(w->left)),
        .nleft = w->nleft,
        .now = (w->depth + 1) * DAY,
        .keep_missed = s->run->keep_missed};
    m->release.first = m->release.number;
    memcpy(m->left, w->left, sizeof(w->left));
    manifest->entries = arena_alloc(&s->arena, 4 * sizeof(struct state_row));
    for (int i = 0; i < 2; i++) {
        const struct listener *l = &w->listeners[i];

        if (l->exists) {
            /* A reload numbers its scripts anew, so the listeners of the last
             * deployment have the newest release. */
            const bool last = w->history[w->depth - 1].types[i] != 0;

            register_listener(s, i);
            manifest->entries[manifest->count++] = (struct state_row){
                NAME[i], "release", numbers[last ? newest : 0]};
            manifest->entries[manifest->count++] = (struct state_row){
                NAME[i], MANIFEST_START, "now"};
        }
        if (scripts->types[i] != 0)
            s->declared[m->ndeclared++] = (struct declaration){
                .kind = DECLARATION_LISTENER,
                .name = NAME[i],
                .file = "c.lua",
                .source = TOPIC_EVENT_STORE,
                .sources = SOURCES,
                .nsources = 1,
                .stored = s->stored[i],
                .nstored = list_types(scripts->types[i], s->stored[i]),
                .starts_now = true};
    }
    assert_int_equal(moves_find(m, &diag), STATUS_OK);
}

/* --- the actions ---------------------------------------------------------- */

static struct missed_holder holder_of(struct step *s, const struct party *p,
                                      const struct declaration *d, bool all)
{
    const struct listener *l = named(s, p->name.name);
    struct missed_holder h = {.moves = &s->moves,
                              .d = d,
                              .checkpoints = checkpoints_of(s, l->checkpoint)};

    h.ranges = copy_ranges(s, l, all, &h.count);
    return h;
}

static void store_range(struct step *s, struct listener *l,
                        struct missed_action action)
{
    struct missed_range *r = &action.range;
    size_t at = 0;

    if (r->id == NULL) {
        char *id = arena_alloc(&s->arena, 16);

        (void)snprintf(id, 16, "%d", s->run->ids++);
        r->id = id;
    }
    while (at < l->nranges &&
           ((l->ranges[at].phase == MISSED_CLOSED) !=
                (r->phase == MISSED_CLOSED) ||
            strcmp(missed_range_key(&l->ranges[at]), missed_range_key(r)) != 0))
        at++;
    if (at < l->nranges)
        l->ranges[at] = l->ranges[--l->nranges];
    if (action.deletes || r->after >= r->upto ||
        aggregate_set_is_empty(r->aggregates))
        return;
    assert_true(l->nranges < RANGES_MAX);
    l->ranges[l->nranges++] = *r;
}

static void store_ranges(struct step *s, const struct party *p,
                         const struct missed_holder *h)
{
    for (size_t i = 0; i < h->nactions; i++)
        store_range(s, named(s, p->name.name), h->actions[i]);
}

static void store_left_types(struct step *s, const struct taker *takers)
{
    struct world *w = s->world;
    struct left_actions all = {.count = 0};
    struct diag diag;

    assert_int_equal(left_types_decide(&s->moves, takers, &all, &diag),
                     STATUS_OK);
    for (size_t i = 0; i < all.count; i++) {
        const struct left_type *row = &all.list[i].row;

        for (size_t at = 0; at < w->nleft; at++)
            if (*w->left[at].consumer_id == *row->consumer_id &&
                text_equal(w->left[at].type, row->type))
                w->left[at] = w->left[--w->nleft];
        if (!all.list[i].deletes)
            w->left[w->nleft++] = *row;
    }
}

/* Follows the invariant of app/deploy/apply/transfer.c. */
static void transfer(struct step *s, const struct taker *t,
                     const struct handover *h)
{
    const struct move *move = h->move;
    struct listener *from = named(s, move->from->name.name);
    struct listener *to = named(s, t->party->name.name);
    const int64_t at = h->from.checkpoints.position[0];
    const unsigned all = events_of(move->type, 0, s->world->end);
    const unsigned passed = events_of(move->type, 0, to->checkpoint);
    const unsigned skips = from->skipped & ~(bit(at + 1) - 1);
    unsigned done = events_of(move->type, 0, at);

    if (!t->transfers && skips == 0)
        return;
    s->run->transferred++;
    if (move->owed && from != to) {
        const unsigned rows = t->transfers ? from->waiting & all : 0;

        done = (done | (skips & all)) & ~rows;
        from->waiting &= ~rows;
        to->waiting |= passed & (rows | ~done);
    }
    to->skipped |= done & ~passed;
}

static void hand_over(struct step *s, const struct taker *t)
{
    struct listener *to = named(s, t->party->name.name);

    if (t->move == NULL)
        return;
    if (t->targets[0] != NULL)
        to->checkpoint = t->targets[0][0];
    for (size_t i = 0; i < t->count; i++)
        transfer(s, t, &t->handovers[i]);
    for (size_t i = 0; i < s->moves.count; i++) {
        const struct move *move = &s->moves.list[i];

        if (move->to == t->party && !move->doubtful && move->from->d == NULL)
            named(s, move->from->name.name)->retired = true;
    }
}

/* Notes what the plan names. An operator gives a held listener the printed
 * seek. */
static void read_plan(struct step *s, const struct taker *t, int64_t *seek)
{
    struct world *w = s->world;
    const struct moves *m = &s->moves;
    struct repeats repeats;
    struct diag diag;

    for (size_t i = 0; i < m->count; i++) {
        struct handover_gap gap;

        if (m->list[i].to != t->party)
            continue;
        assert_int_equal(handover_find_gap(t, &m->list[i], 0, &gap, &diag),
                         STATUS_OK);
        w->named_lost |= events_of(m->list[i].type, gap.first - 1, gap.upto);
    }
    assert_int_equal(repeats_find(m, t->party, &repeats, &diag), STATUS_OK);
    for (size_t i = 0; i < repeats.count; i++) {
        const struct repeat *r = &repeats.list[i];

        if (r->holds) {
            *seek = r->upto;
            named(s, r->other->name.name)->retired = true;
        } else {
            w->named_twice |= events_of(r->type, r->first - 1, r->upto);
        }
    }
}

static void change_ranges(struct step *s, const struct scripts *scripts,
                          bool opens)
{
    for (size_t i = 0; i < s->moves.nparties; i++) {
        const struct party *p = &s->moves.parties[i];
        const struct missed_change change = {&p->former,
                                             .role = OWNER_DEPLOYED};
        struct missed_holder h;

        if (p->d == NULL || p->is_new ||
            (p->former.release == scripts->release &&
             p->former.owner.role == OWNER_DEPLOYED))
            continue;
        h = holder_of(s, p, p->d, false);
        if (opens)
            missed_rules_open(&h, p, &change);
        else
            missed_rules_close(&h, &change);
        store_ranges(s, p, &h);
    }
}

static void follow_moves(struct step *s)
{
    for (size_t i = 0; i < s->moves.count; i++) {
        const struct move *move = &s->moves.list[i];
        struct missed_holder from, to;

        if (move->doubtful || move->from == move->to)
            continue;
        from = holder_of(s, move->from, move->to->d, true);
        to = holder_of(s, move->to, move->to->d, false);
        missed_rules_follow(&from, &to, move);
        store_ranges(s, move->from, &from);
        store_ranges(s, move->to, &to);
    }
}

/* Takes the steps of deployment_activate. False if the plan objects. */
static bool deploy(struct step *s, const struct scripts *scripts)
{
    struct world *w = s->world;
    const struct moves *m = &s->moves;
    struct taker takers[2];
    int64_t seeks[2] = {0, 0};
    struct diag diag;

    find_moves(s, scripts);
    change_ranges(s, scripts, true);
    for (size_t i = 0; i < m->nparties; i++) {
        takers[i] = (struct taker){.moves = m, .party = &m->parties[i]};
        assert_int_equal(handover_judge(&takers[i], &diag), STATUS_OK);
        if (takers[i].obstacle != OBSTACLE_NONE)
            return false;
        read_plan(s, &takers[i], &seeks[i]);
    }
    store_left_types(s, takers);
    for (int i = 0; i < 2; i++) {
        struct listener *l = &w->listeners[i];

        if (scripts->types[i] == 0)
            continue;
        if (!l->exists)
            l->checkpoint = w->end;
        l->exists = true;
        l->retired = false;
        l->types = scripts->types[i];
        l->release = scripts->release;
    }
    for (size_t i = 0; i < m->nparties; i++)
        hand_over(s, &takers[i]);
    change_ranges(s, scripts, false);
    follow_moves(s);
    for (size_t i = 0; i < m->nparties; i++) {
        struct listener *l = named(s, m->parties[i].name.name);

        if (seeks[i] <= l->checkpoint)
            continue;
        w->named_lost |= (bit(seeks[i] + 1) - bit(l->checkpoint + 1)) |
                         l->waiting;
        l->waiting = 0;
        l->checkpoint = seeks[i];
        s->run->held++;
    }
    return true;
}

/* --- the listeners -------------------------------------------------------- */

static void write_letters(struct world *w, struct listener *l)
{
    for (size_t i = l->nranges; i-- > 0;) {
        const struct missed_range *r = &l->ranges[i];
        unsigned missed = events_of(r->type, r->after, r->upto);

        if (r->phase == MISSED_INEXACT)
            w->named_lost |= missed & (bit(l->checkpoint + 1) - 1);
        if (r->phase != MISSED_CLOSED || missed == 0 ||
            !(l->types >> type_at(__builtin_ctz(missed)) & 1))
            continue;
        missed &= events_of(r->type, r->left.at.position[0],
                            r->returned.at.position[0]);
        for (int64_t at = 1; at <= w->end; at++)
            w->outcomes[at] += (missed & ~l->waiting & bit(at)) != 0;
        w->lettered |= missed;
        l->ranges[i] = l->ranges[--l->nranges];
    }
}

static void catch_up(struct world *w, struct listener *l)
{
    write_letters(w, l);
    for (int64_t at = 1; at <= w->end; at++) {
        const bool waits = (l->waiting & bit(at)) != 0;

        if (!waits && (at <= l->checkpoint || (l->skipped & bit(at))))
            continue;
        /* A waiting message without a handler fails, and so stays visible. */
        w->outcomes[at] += waits || (l->types >> type_at(at) & 1);
    }
    l->waiting = 0;
    l->checkpoint = w->end;
}

static void run_listeners(struct world *w, const struct scripts *scripts,
                          unsigned lagging)
{
    for (int t = 0; t < TYPES; t++)
        if ((scripts->types[0] | scripts->types[1]) >> t & 1)
            w->owed |= events_of(TYPE[t], w->end, EVENTS);
    w->end += TYPES;
    for (int i = 0; i < 2; i++)
        if (scripts->types[i] != 0 && !(lagging >> i & 1))
            catch_up(w, &w->listeners[i]);
    w->lags[w->depth] = lagging;
    w->nlags += lagging != 0;
    w->history[w->depth++] = *scripts;
}

/* --- the histories -------------------------------------------------------- */

static void describe(const struct world *w, int64_t position)
{
    for (int i = 0; i < w->depth; i++) {
        print_error("release %d:", (int)w->history[i].release);
        for (int l = 0; l < 2; l++) {
            const unsigned types = w->history[i].types[l];

            if (types != 0)
                print_error(" %s(%s%s)%s", NAME[l], types & 1 ? "A" : "",
                            types & 2 ? "B" : "",
                            w->lags[i] >> l & 1 ? " lags" : "");
        }
        print_error("; ");
    }
    print_error("event %d has %d outcomes\n", (int)position,
                w->outcomes[position]);
}

/* An event whose type has no handler at the end is still undecided. */
static void check(struct run *run, const struct world *w)
{
    const struct scripts *last = &w->history[w->depth - 1];

    run->histories++;
    run->lettered += w->lettered != 0;
    run->named += (w->named_lost | w->named_twice) != 0;
    for (int64_t at = 1; at <= w->end; at++) {
        const bool decided = (last->types[0] | last->types[1]) >> type_at(at) &
                             1;
        const bool lost = w->outcomes[at] == 0 && decided &&
                          (w->owed & ~w->named_lost & bit(at));
        const bool twice = w->outcomes[at] > 1 && !(w->named_twice & bit(at));

        if (!lost && !twice)
            continue;
        if (run->faulty++ < 20)
            describe(w, at);
        return;
    }
}

static void explore(struct run *run, const struct world *w);

static void try_scripts(struct run *run, const struct world *before,
                        struct scripts scripts)
{
    struct world deployed = *before;
    struct step s = {.run = run, .world = &deployed};
    const bool may_lag = before->nlags < LAGS &&
                         before->depth + 1 < DEPLOYMENTS;
    const unsigned present = (scripts.types[0] != 0) | (scripts.types[1] != 0)
                                                           << 1;

    if (!deploy(&s, &scripts))
        run->refused++;
    else
        for (unsigned lagging = 0; lagging <= (may_lag ? 3 : 0); lagging++) {
            struct world w = deployed;

            if (lagging & ~present)
                continue;
            run_listeners(&w, &scripts, lagging);
            if (lagging == 0)
                check(run, &w);
            if (w.depth < DEPLOYMENTS)
                explore(run, &w);
        }
    arena_free(&s.arena);
}

static void explore(struct run *run, const struct world *w)
{
    static const unsigned choices[] = {0, IDLE, 1, 2, 3};
    int64_t newest = 0;

    for (int i = 0; i < w->depth; i++) {
        if (w->history[i].release <= newest)
            continue;
        newest = w->history[i].release;
        if (newest != w->history[w->depth - 1].release)
            try_scripts(run, w, w->history[i]);
    }
    /* The listeners of the first deployment are interchangeable. */
    for (size_t x = 0; x < 5; x++)
        for (size_t y = 0; y < (w->depth == 0 ? x + 1 : 5); y++)
            if ((choices[x] & choices[y] & ~IDLE) == 0)
                try_scripts(
                    run, w,
                    (struct scripts){{choices[x], choices[y]}, newest + 1});
}

static void each_event_is_accounted_for(void **state)
{
    struct run run = {.keep_missed = 7 * DAY};

    (void)state;
    explore(&run, &(struct world){.depth = 0});
    print_message(
        "%ld histories: %ld with dead letters, %ld with named events, "
        "%ld holds, %ld transfers; %ld refused deployments\n",
        run.histories, run.lettered, run.named, run.held, run.transferred,
        run.refused);
    assert_int_equal(run.faulty, 0);
    assert_true(run.lettered > 0 && run.named > 0 && run.held > 0 &&
                run.transferred > 0 && run.refused > 0);
    assert_true(run.named + run.refused < run.histories);
}

static void a_range_lasts_for_keep_missed(void **state)
{
    static const struct scripts good = {{3, 0}, 1}, bad = {{1, 0}, 2};
    const int64_t periods[] = {0, DAY / 2, DAY};

    (void)state;
    for (size_t i = 0; i < 3; i++) {
        const struct scripts *history[] = {&good, &bad, &good};
        struct run run = {.keep_missed = periods[i]};
        struct world w = {.depth = 0};
        struct step steps[3];

        for (size_t d = 0; d < 3; d++) {
            steps[d] = (struct step){.run = &run, .world = &w};
            assert_true(deploy(&steps[d], history[d]));
            run_listeners(&w, history[d], 0);
        }
        assert_int_equal(w.lettered, periods[i] == DAY ? bit(4) : 0);
        assert_int_equal(w.listeners[0].nranges, 0);
        for (size_t d = 0; d < 3; d++)
            arena_free(&steps[d].arena);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_event_is_accounted_for),
        cmocka_unit_test(a_range_lasts_for_keep_missed),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
