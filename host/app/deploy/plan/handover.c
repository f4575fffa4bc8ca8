/*
 * A consumer has one checkpoint per source and partition for all its event
 * types. When it (the taker) gains a type from another consumer (the giver),
 * that checkpoint must express the progress of both. A "cut" is a set of types
 * and the position up to which they are applied. place() searches for a
 * checkpoint that fits all cuts. Nothing is written here.
 *
 * Invariant: a checkpoint fits only if no event that is still to be applied
 * lies at or below it, and no applied event lies above it.
 *
 * Example: Paid moves from `billing`, which is at 70, to `mail`, which has
 * applied Shipped up to 90. Shipped is at 75, and Paid at 80. Checkpoint 90
 * would lose the payment, and 70 would repeat the shipment, so `mail` gets 79.
 * With another Shipped at 85, no checkpoint fits.
 *
 * A transfer (app/deploy/apply/transfer.c) then hands the events over one by
 * one. An obstacle refuses the deployment, or halts a new taker.
 *
 *   situation                                  result
 *   a new taker starts at the beginning, and   OBSTACLE_REPEATS
 *   the giver has applied an event
 *   a checkpoint fits                          the taker gets it
 *   none fits, or the giver has undelivered messages, and
 *     the deployment is a rollback             transfer
 *     the giver is paused and removed          transfer
 *     the giver runs, and the taker is new,    transfer
 *     or only aggregates move, or the scripts
 *     were deployed before
 *     otherwise                                OBSTACLE_LAGS, _RETURNS or
 *                                              _UNDELIVERED
 *   a removed giver has sagas in progress      OBSTACLE_SAGAS, except in a
 *                                              rollback
 *   the giver may be another application's,    OBSTACLE_RUNS
 *   and still runs
 */
#include "app/deploy/plan/handover.h"

/* The events of the types are applied up to the position, and none after it. */
struct cut {
    const struct text *types;
    size_t count;
    int64_t position;
    bool owed; /* false: later events may be passed */
    struct aggregate_set aggregates;
};

static void object(struct taker *t, const struct move *move,
                   enum obstacle obstacle, bool applies)
{
    if (!applies || obstacle <= t->obstacle)
        return;
    t->obstacle = obstacle;
    t->move = move;
}

static void note_misfit(struct taker *t, const struct handover *h,
                        enum obstacle obstacle, bool applies)
{
    t->transfers |= applies;
    object(t, h->move, obstacle, applies && !h->may_transfer);
}

/* Objects if the giver has work besides its unread events. */
static enum status check_unfinished(struct taker *t, const struct handover *h,
                                    struct diag *diag)
{
    const struct party *giver = h->move->from;
    const bool replaced = giver->d == NULL && t->party->is_new;
    const struct move_facts *facts = &t->moves->facts;
    bool undelivered = false, sagas = false;
    enum status status = facts->has_undelivered(facts->self, &h->from,
                                                giver->row.id, h->move->type,
                                                &undelivered, diag);

    t->transfers |= undelivered;
    if (t->moves->goes_back && h->may_transfer)
        return status;
    /* A replacement keeps the messages as they are with renamed_from. */
    object(t, h->move, OBSTACLE_UNDELIVERED,
           undelivered && (replaced || !(h->may_transfer || t->party->is_new)));
    if (status == STATUS_OK && giver->d == NULL)
        status = facts->has_sagas(facts->self, &giver->name, &sagas, diag);
    object(t, h->move, OBSTACLE_SAGAS, sagas);
    return status;
}

/* Finds the position at which the giver stops. Its partitions must agree. */
static enum status find_cut(struct taker *t, const struct handover *h,
                            struct cut *cut, struct diag *diag)
{
    const struct move *move = h->move;
    const struct move_facts *facts = &t->moves->facts;
    const struct progress *from = &h->from;
    const int64_t end = from->mark.end > cut->position ? from->mark.end
                                                       : cut->position;
    int64_t next, found;
    enum status status = facts->find_unread(from, move->type, end, &next, diag);

    if (next <= cut->position)
        cut->position = next - 1;
    /* A backlog that an operator has stopped must not run by surprise. */
    note_misfit(t, h, OBSTACLE_LAGS,
                next <= end && (move->doubtful ||
                                move->from->row.state != CONSUMER_RUNNING));
    object(t, move, OBSTACLE_RUNS, move->doubtful && move->from->runs);
    for (int p = 0; status == STATUS_OK && p < from->checkpoints.partitions;
         p++) {
        const int64_t at = from->checkpoints.position[p];

        status = facts->find(from, &move->type, 1, p, cut->position, at, &found,
                             diag);
        note_misfit(t, h, OBSTACLE_LAGS, found <= at);
    }
    return status == STATUS_OK ? check_unfinished(t, h, diag) : status;
}

/* Finds the highest checkpoint for partition `p` that passes no event that is
 * still to be applied. Clears *fits if an applied event lies above it. */
static enum status place(const struct move_facts *facts, struct progress to,
                         int p, const struct cut *cuts, size_t count,
                         int64_t *target, bool *fits, struct diag *diag)
{
    int64_t found = 0;
    enum status status = STATUS_OK;

    *target = 0;
    for (size_t i = 0; i < count; i++)
        if (cuts[i].position > *target)
            *target = cuts[i].position;
    for (const struct cut *c = cuts; status == STATUS_OK && c < cuts + count;
         c++) {
        to.aggregates = &c->aggregates;
        status = facts->find(&to, c->types, c->owed ? c->count : 0, p,
                             c->position, *target, &found, diag);
        *target = found - 1;
    }
    for (const struct cut *c = cuts; status == STATUS_OK && c < cuts + count;
         c++) {
        to.aggregates = &c->aggregates;
        status = facts->find(&to, c->types, c->count, p, *target, c->position,
                             &found, diag);
        *fits &= found > c->position;
    }
    return status;
}

/* The taker applied a type until a deployment dropped it. If going back from
 * `at` to `target` would repeat it when the handler returns, this clears *fits
 * for a rollback's range, and sets *repeats for an ordinary one. */
static enum status check_dropped(const struct move_facts *facts,
                                 struct progress to, int p,
                                 const struct missed_ranges *ranges, int64_t at,
                                 int64_t target, bool *fits, bool *repeats,
                                 struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < ranges->count; i++) {
        const struct missed_range *r = &ranges->list[i];
        int64_t applied, found;

        if (r->phase != MISSED_OPEN)
            continue;
        applied = checkpoints_highest(&r->left.at);
        applied = applied < at ? applied : at;
        to.aggregates = &r->aggregates;
        status = facts->find(&to, &r->type, 1, p, target, applied, &found,
                             diag);
        if (missed_range_is_ordinary(r))
            *repeats |= found <= applied;
        else
            *fits &= found > applied;
    }
    return status;
}

static struct cut kept_types(const struct taker *t, const struct declaration *d)
{
    const struct party *p = t->party;
    const size_t count = p->former.ntypes + p->d->nstored;
    struct text *types = arena_alloc(t->moves->arena,
                                     (count + 1) * sizeof(*types));
    struct cut cut = {.types = types,
                      .owed = true,
                      .aggregates = aggregate_set_both(
                          scope_aggregates(&p->former.scope, d->source),
                          aggregate_set_of(d->aggregates, d->naggregates),
                          t->moves->arena)};

    for (size_t i = 0; i < count; i++) {
        const bool own = i < p->d->nstored;
        const struct text type = own ? p->d->stored[i]
                                     : p->former.types[i - p->d->nstored];

        /* Only "*" hides types that the predecessor has named. */
        if ((own || declaration_filter_count(p->d) == 0) &&
            moves_keeps(t->moves, p, type))
            types[cut.count++] = type;
    }
    return cut;
}

/* A returning consumer must still apply the aggregates that it kept. */
static struct cut kept_aggregates(const struct taker *t,
                                  const struct handover *h, struct cut kept)
{
    const struct predecessor *former = &t->party->former;

    kept.types = &h->move->type;
    kept.count = former->owner.role == OWNER_RETIRED &&
                         predecessor_takes(former, h->move->type)
                     ? 1
                     : 0;
    for (const struct handover *other = t->handovers;
         other < t->handovers + t->count; other++)
        if (other->source == h->source &&
            text_equal(other->move->type, h->move->type))
            kept.aggregates = aggregate_set_minus(
                kept.aggregates, *other->from.aggregates, t->moves->arena);
    return kept;
}

/* A rollback can also restore handlers that no consumer hands over. Their
 * unread events, such as reserved ones, are still to be applied. */
static size_t add_restored(const struct taker *t, const struct declaration *d,
                           struct cut *cuts)
{
    const struct moves *m = t->moves;
    const struct party *p = t->party;
    size_t count = 0;

    if (!m->goes_back || p->is_new || !p->former.known)
        return 0;
    for (size_t i = 0; i < d->nstored; i++)
        if (!predecessor_takes(&p->former, d->stored[i]) &&
            !text_equal(d->stored[i], DECLARATION_ANY_TYPE))
            cuts[count++] = (struct cut){
                .types = &d->stored[i],
                .count = 1,
                .owed = true,
                .aggregates = aggregate_set_both(
                    scope_declared(d, d->source),
                    moves_unmoved(m, d, d->stored[i], d->source), m->arena)};
    return count;
}

/* Lag is an obstacle only if the deployed scripts can be asked to remove it. */
static enum status allow_transfer(const struct moves *m, struct handover *h,
                                  struct diag *diag)
{
    const struct move *move = h->move;
    const struct party *from = move->from;
    const bool only_aggregates = moves_keeps(m, move->to, move->type) ||
                                 moves_keeps(m, from, move->type);
    bool runs = false;
    enum status status = STATUS_OK;

    if (m->goes_back || (move->earlier != NULL && move->owed) ||
        (from->d == NULL && from->row.state == CONSUMER_PAUSED)) {
        h->may_transfer = true;
    } else if (from->row.state == CONSUMER_RUNNING &&
               (move->to->is_new || only_aggregates || m->release.number > 0)) {
        /* Its hosts will remove the doubt about the partition of an event. */
        if (h->from.own_key && move->owed)
            status = m->facts.runs(m->facts.self, &from->name, &runs, diag);
        h->may_transfer = !runs;
    }
    h->may_transfer = h->may_transfer && !move->doubtful &&
                      m->facts.has_topic(m->facts.self, h->from.d->source);
    return status;
}

static enum status read_giver(const struct moves *m, struct handover *h,
                              struct diag *diag)
{
    const struct move *move = h->move;
    const struct declaration *d = declaration_source(move->to->d, h->source);
    struct aggregate_set *aggregates = arena_alloc(m->arena,
                                                   sizeof(*aggregates));
    struct checkpoints *checkpoints = &h->from.checkpoints;
    int64_t highest;
    enum status status = STATUS_OK;

    *aggregates = moves_aggregates(m, move, d->source);
    /* A consumer with the same name replaces the giver's manifest entries. */
    h->from = (struct progress){.d = d,
                                .own_key = move->from->former.own_key ||
                                           !move->from->former.known,
                                .aggregates = aggregates};
    if (!aggregate_set_is_empty(*aggregates))
        status = m->facts.read(m->facts.self, &h->from, move->from->row.id,
                               diag);
    if (status != STATUS_OK || !h->from.subscribed)
        return status;
    if (move->earlier != NULL)
        left_type_checkpoints(move->earlier, d->source, checkpoints);
    highest = checkpoints_highest(checkpoints);
    for (int p = 0; !move->owed && p < checkpoints->partitions; p++)
        checkpoints->position[p] = highest;
    return allow_transfer(m, h, diag);
}

/* Adds the handover, unless it leaves the taker's checkpoints alone. */
static enum status add_handover(struct taker *t, struct handover h,
                                struct cut *cut, struct diag *diag)
{
    const struct move *move = h.move;
    int64_t found;
    enum status status = read_giver(t->moves, &h, diag);

    if (status != STATUS_OK || !h.from.subscribed)
        return status;
    *cut = (struct cut){&move->type, 1,
                        checkpoints_highest(&h.from.checkpoints), move->owed,
                        *h.from.aggregates};
    if (t->party->is_new && !t->party->d->starts_now) {
        status = t->moves->facts.find(&h.from, &move->type, 1, PROGRESS_ALL, 0,
                                      cut->position, &found, diag);
        object(t, move, OBSTACLE_REPEATS, found <= cut->position);
        return status;
    }
    if (move->owed && (!move->doubtful || move->from->alike))
        status = find_cut(t, &h, cut, diag);
    if (!move->doubtful && (move->owed || !t->party->is_new))
        t->handovers[t->count++] = h;
    return status;
}

/* Whether a transfer would be exact, and so cause no dead letter. */
static bool can_transfer(const struct move_facts *facts,
                         const struct handover *list, size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (list[i].from.own_key ||
            list[i].move->from->row.state != CONSUMER_RUNNING)
            return false;
    return facts->has_topic(facts->self, list->from.d->source);
}

/* `cuts` has those of the source's handovers, and room for the taker's own. */
static enum status place_all(struct taker *t, const struct handover *list,
                             size_t count, struct cut *cuts, struct diag *diag)
{
    const struct party *party = t->party;
    const struct move_facts *facts = &t->moves->facts;
    const struct declaration *d = list->from.d;
    const enum obstacle obstacle = party->former.owner.role == OWNER_RETIRED
                                       ? OBSTACLE_RETURNS
                                       : OBSTACLE_LAGS;
    struct cut *own = cuts + count;
    const size_t nown = 1 + count + add_restored(t, d, own + 1 + count);
    struct progress to = {.d = d,
                          .own_key = d->own_key || party->former.own_key};
    struct missed_ranges ranges = {.row = &party->row, .source = d->source};
    enum status status = facts->read(facts->self, &to, party->row.id, diag);

    if (status == STATUS_OK && !party->is_new)
        status = facts->ranges(facts->self, &ranges, diag);
    own[0] = kept_types(t, d);
    for (size_t i = 0; i < count; i++)
        own[1 + i] = kept_aggregates(t, &list[i], own[0]);
    t->targets[list->source] = to.checkpoints.position;
    for (int p = 0; status == STATUS_OK && p < to.checkpoints.partitions; p++) {
        int64_t *at = &to.checkpoints.position[p], target;
        /* The partition must still detect that it has missed deleted events. */
        const bool missed = own->count > 0 && to.mark.start > 0 &&
                            *at < to.mark.start;
        bool fits = true, repeats = false;

        for (size_t i = 0; i < nown; i++)
            own[i].position = party->is_new ? list->from.mark.mark : *at;
        status = place(facts, to, p, cuts, count + nown, &target, &fits, diag);
        if (status == STATUS_OK)
            status = check_dropped(facts, to, p, &ranges, *at, target, &fits,
                                   &repeats, diag);
        for (size_t i = count; i-- > 0;)
            note_misfit(t, &list[i], fits ? OBSTACLE_LAGS : obstacle,
                        missed || !fits);
        /* An ordinary range raises no obstacle. A transfer cannot prevent a
         * repeat of the taker's own events, so it must not go back for one. */
        if (repeats && can_transfer(facts, list, count))
            t->transfers = true;
        else if (!missed && (fits || party->is_new || target > *at))
            *at = target;
    }
    return status;
}

static enum status judge_source(struct taker *t, size_t source,
                                struct diag *diag)
{
    const struct moves *m = t->moves;
    const size_t first = t->count;
    struct cut *cuts = arena_alloc(
        m->arena, (2 * m->count + 1 + t->party->d->nstored) * sizeof(*cuts));
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < m->count; i++)
        if (m->list[i].to == t->party)
            status = add_handover(
                t, (struct handover){.move = &m->list[i], .source = source},
                &cuts[t->count - first], diag);
    return status == STATUS_OK && t->count > first
               ? place_all(t, t->handovers + first, t->count - first, cuts,
                           diag)
               : status;
}

static enum status check_passing(struct taker *t, struct diag *diag)
{
    const struct move_facts *facts = &t->moves->facts;
    enum status status = STATUS_OK;

    if (t->obstacle == OBSTACLE_LAGS && !t->move->doubtful &&
        t->move->from->row.state == CONSUMER_RUNNING &&
        (t->party->is_new || t->party->row.state == CONSUMER_RUNNING))
        status = facts->runs(facts->self, &t->move->from->name, &t->is_passing,
                             diag);
    t->may_halt &= !t->is_passing;
    return status;
}

enum status handover_judge(struct taker *t, struct diag *diag)
{
    const struct moves *m = t->moves;
    const struct declaration *d = t->party->d;
    enum status status = STATUS_OK;

    t->may_halt = t->party->is_new;
    for (size_t i = 0; i < m->count; i++)
        if (m->list[i].to == t->party)
            t->move = &m->list[i];
    if (t->move == NULL)
        return STATUS_OK;
    t->targets = arena_alloc_zero(m->arena, d->nsources * sizeof(*t->targets));
    t->handovers = arena_alloc(m->arena,
                               d->nsources * m->count * sizeof(*t->handovers));
    for (size_t i = 0; status == STATUS_OK && i < d->nsources; i++)
        status = judge_source(t, i, diag);
    return status == STATUS_OK ? check_passing(t, diag) : status;
}

/* Whether a rollback's range turns the move's gap into dead letters. */
static bool has_letters(const struct missed_ranges *ranges, struct text type)
{
    for (size_t i = 0; i < ranges->count; i++)
        if (ranges->list[i].phase == MISSED_OPEN &&
            !missed_range_is_ordinary(&ranges->list[i]) &&
            missed_range_covers(&ranges->list[i], type))
            return true;
    return false;
}

enum status handover_find_gap(const struct taker *t, const struct move *move,
                              size_t source, struct handover_gap *gap,
                              struct diag *diag)
{
    const struct move_facts *facts = &t->moves->facts;
    const struct party *p = t->party;
    struct handover h = {.move = move, .source = source};
    struct missed_ranges ranges = {.row = &move->from->row,
                                   .source = p->d->sources[source]};
    bool runs = false;
    enum status status;

    *gap = (struct handover_gap){.first = 1};
    if (move->owed || move->earlier == NULL || move->doubtful ||
        (p->is_new && !p->d->starts_now) || !progress_can_search(ranges.source))
        return STATUS_OK;
    status = read_giver(t->moves, &h, diag);
    if (status == STATUS_OK && h.from.subscribed)
        status = facts->ranges(facts->self, &ranges, diag);
    if (status != STATUS_OK || !h.from.subscribed ||
        has_letters(&ranges, move->type))
        return status;
    /* A handover uses only the highest of these checkpoints. */
    status = facts->read(facts->self, &h.from, move->from->row.id, diag);
    left_type_checkpoints(move->earlier, ranges.source, &h.from.checkpoints);
    if (status == STATUS_OK)
        status = facts->runs(facts->self, &p->name, &runs, diag);
    /* Running hosts have passed more events than they have saved. */
    gap->upto = t->targets[source] == NULL || runs
                    ? h.from.mark.end
                    : checkpoints_highest(&(struct checkpoints){
                          h.from.checkpoints.partitions, t->targets[source]});
    return status == STATUS_OK
               ? facts->find_unread(&h.from, move->type, gap->upto, &gap->first,
                                    diag)
               : status;
}

void handover_object_to_waiting(struct taker *t, const char *name)
{
    for (size_t i = 0; i < t->moves->count; i++) {
        const struct move *move = &t->moves->list[i];

        if (move->to != t->party || move->earlier != NULL ||
            (strcmp(move->to->name.name, name) != 0 &&
             strcmp(move->from->name.name, name) != 0))
            continue;
        object(t, move, OBSTACLE_WAITS, true);
        /* A giver that keeps its handler has no position for a held taker. */
        t->may_halt &= move->from->d == NULL;
    }
}
