/*
 * After a rollback, a consumer passes the events that only the newer scripts
 * handle. This file stores its checkpoints when the handler leaves and when it
 * returns: the two edges of a range. It reads no events. The consumer later
 * turns the events in the range into dead letters.
 *
 * Invariant: each edge is a copy of the locked checkpoints, and the same
 * transaction fences every worker, which discards its unsaved progress.
 *
 * Example: a rollback removes Refunded from `mail` at 10. When the handler
 * returns, a worker has passed 30 but saved only 20. The range ends at 20. A
 * refund at 15 becomes a dead letter, and one at 25 reaches the handler.
 * Without the fence, the worker could save 30, and the second refund would be
 * lost.
 *
 * A range leaves out the aggregates that another consumer takes in the
 * rollback. If one takes them later, their part of the range follows. If a
 * handler may have run while the range was open, it becomes only a warning
 * (MISSED_INEXACT).
 *
 * A handler that stays with fewer aggregates gets a "narrowed" range for the
 * lost ones. Each aggregate's part ends when the consumer reads it again.
 *
 * While a rollback lacks a saga's step, the newer hosts continue (OWNER_ANY).
 * Its ranges are "deferred": they begin when the saga next gets an owner.
 */
#include "app/deploy/apply/missed_record.h"

#include "app/deploy/facts/dropped_types.h"
#include "app/deploy/facts/progress.h"
#include "app/deploy/facts/type_change.h"
#include "engine/rows/missed_range.h"
#include "sql_statements.h"

/* One consumer in one source. */
struct reader {
    struct activations *activations;
    struct consumer_name name;
    struct consumer_row row;
    struct progress progress;
    struct missed_ranges ranges;
    bool defers; /* its new ranges */
};

/* `d` is a declaration of that source. */
static enum status read_reader(struct activations *all,
                               struct consumer_name name,
                               const struct declaration *d, struct reader *r,
                               struct diag *diag)
{
    struct application *app = all->deployment->app;
    enum status status;

    *r = (struct reader){
        all, name, .progress = {.app = app, .d = d},
        .ranges = {&all->state, &r->row, d->source, .arena = &all->arena}};
    status = db_flush(app->db, NULL, diag);
    if (status == STATUS_OK)
        status = registry_read(app->db, &name, &r->row, diag);
    if (status != STATUS_OK || !r->row.exists)
        return status;
    status = missed_ranges_read(&r->ranges, false, diag);
    return status == STATUS_OK
               ? progress_read(&r->progress, r->row.id, &all->arena, diag)
               : status;
}

/* The other workers of a reloading host must not finish their batches. */
static enum status fence(const struct reader *r, struct diag *diag)
{
    return deployment_fence(r->activations->deployment, &r->name, true, diag);
}

static void exclude(struct arena *arena, struct missed_range *range,
                    struct text type)
{
    struct text *list;

    if (!missed_range_is_wildcard(range) || text_equal(type, range->type) ||
        !missed_range_covers(range, type))
        return;
    list = arena_alloc(arena, (range->nexcept + 1) * sizeof(*list));
    for (size_t i = 0; i < range->nexcept; i++)
        list[i] = range->except[i];
    list[range->nexcept++] = type;
    range->except = list;
}

static enum status put_new(const struct reader *r, struct missed_range range,
                           struct diag *diag)
{
    struct application *app = r->progress.app;
    const struct uuid uuid = uuid_v7(&app->ids, clock_now(&app->clock));
    char id[UUID_TEXT_LEN + 1];

    uuid_format(&uuid, id);
    range.id = id;
    return missed_range_put(&r->ranges, &range, diag);
}

static enum status end_as_warning(const struct reader *r,
                                  struct missed_range *range, struct diag *diag)
{
    /* A warning is stored under its type. */
    const enum status status = range->narrowed ? missed_range_delete(
                                                     &r->ranges, range, diag)
                                               : STATUS_OK;

    if (status != STATUS_OK)
        return status;
    range->narrowed = false;
    range->phase = MISSED_INEXACT;
    range->upto = checkpoints_highest(&r->progress.checkpoints);
    return missed_range_put(&r->ranges, range, diag);
}

/* --- opening -------------------------------------------------------------- */

static enum status open_range(struct reader *r, const struct moves *m,
                              const struct party *p, struct text type,
                              struct diag *diag)
{
    struct missed_ranges *all = &r->ranges;
    const bool narrowed = type_change_handles(p->d, type);
    struct missed_range range = {
        .phase = MISSED_OPEN,
        .narrowed = narrowed,
        .deferred = r->defers,
        .type = type,
        .aggregates = narrowed
                          ? dropped_types_narrowed(m, p, type, all->source)
                          : dropped_types_aggregates(m, p, type, all->source),
        .after = checkpoints_lowest(&r->progress.checkpoints),
        .upto = MISSED_NO_END,
        .left = {dropped_types_former_key(&p->former),
                 r->progress.checkpoints}};
    enum status status;

    for (size_t i = 0; i < all->count; i++) {
        const struct missed_range *other = &all->list[i];

        if (other->phase != MISSED_OPEN || !missed_range_covers(other, type))
            continue;
        if (!other->narrowed)
            return STATUS_OK;
        range.aggregates = aggregate_set_minus(range.aggregates,
                                               other->aggregates, m->arena);
    }
    if (aggregate_set_is_empty(range.aggregates))
        return STATUS_OK;
    for (size_t i = 0; i < p->d->nstored; i++)
        exclude(m->arena, &range, p->d->stored[i]);
    for (size_t i = 0; i < p->former.ntypes; i++)
        exclude(m->arena, &range, p->former.types[i]);
    for (size_t i = 0; i < m->count; i++)
        if (m->list[i].from == p)
            exclude(m->arena, &range, m->list[i].type);
    /* The caller can name a type twice. */
    all->list = arena_grow(all->arena, all->list, all->count, sizeof(range));
    all->list[all->count++] = range;
    status = narrowed ? put_new(r, range, diag)
                      : missed_range_put(all, &range, diag);
    return status == STATUS_OK ? fence(r, diag) : status;
}

static struct aggregate_set moved_part(const struct moves *m,
                                       const struct move *move,
                                       const struct missed_range *range,
                                       const char *source)
{
    return aggregate_set_both(range->aggregates,
                              moves_aggregates(m, move, source), m->arena);
}

/* Whether a handler may have run although the range is open. An earlier program
 * can have deployed it, or another consumer has had the type. */
static bool is_outdated(const struct moves *m, const struct party *p,
                        const struct missed_range *range, const char *source)
{
    for (size_t i = 0; i < m->count; i++) {
        const struct move *move = &m->list[i];
        /* After a partial move, a further taker inherits no range. It may have
         * used "*", or dropped the type again. */
        const bool had_type = range->aggregates.count > 0
                                  ? missed_range_covers(range, move->type) ||
                                        text_equal(move->type,
                                                   DECLARATION_ANY_TYPE)
                                  : move->earlier == NULL &&
                                        text_equal(move->type, range->type);

        if (move->to == p && move->from != p && had_type &&
            !aggregate_set_is_empty(moved_part(m, move, range, source)))
            return true;
    }
    return p->former.known ? dropped_types_range_was_read(&p->former, range,
                                                          source, m->arena)
                           : p->former.owner.role != OWNER_ANY;
}

static enum status open_source(struct reader *r, const struct moves *m,
                               const struct party *p, bool changes,
                               struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < r->ranges.count; i++) {
        struct missed_range *range = &r->ranges.list[i];

        if (r->activations->deployment->accept &&
            dropped_types_only_warns(&p->former, range, r->ranges.source,
                                     m->arena))
            status = missed_range_delete(&r->ranges, range, diag);
        else if (range->phase == MISSED_OPEN && changes &&
                 is_outdated(m, p, range, r->ranges.source))
            status = end_as_warning(r, range, diag);
    }
    if (!changes || !dropped_types_by_rollback(&m->release, &p->former, p->d))
        return status;
    for (size_t i = 0; status == STATUS_OK && i < p->former.ntypes; i++)
        status = open_range(r, m, p, p->former.types[i], diag);
    /* The range of "*" leaves out the named types and the moved types, even
     * partly moved ones. */
    for (size_t i = 0; status == STATUS_OK && i < p->d->nstored; i++)
        status = open_range(r, m, p, p->d->stored[i], diag);
    for (size_t i = 0; status == STATUS_OK && i < m->count; i++)
        if (m->list[i].from == p && m->list[i].earlier == NULL)
            status = open_range(
                r, m, p, text_of(arena_string(m->arena, m->list[i].type)),
                diag);
    return status;
}

static bool changes_owner(const struct activation *activation)
{
    return activation->next.role != OWNER_NONE;
}

enum status missed_record_open(struct activations *all, const struct moves *m,
                               struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; all->state.writable && i < m->nparties; i++) {
        const struct party *p = &m->parties[i];
        enum owner_role role = OWNER_NONE;
        bool changes;

        for (size_t c = 0; c < all->count; c++)
            if (all->list[c].declaration == p->d)
                role = all->list[c].next.role;
        changes = role != OWNER_NONE;
        if (p->d == NULL || !(changes || all->deployment->accept))
            continue;
        for (size_t s = 0; status == STATUS_OK && s < p->d->nsources; s++) {
            struct reader r;

            status = read_reader(all, p->name, declaration_source(p->d, s), &r,
                                 diag);
            r.defers = role == OWNER_ANY;
            if (status == STATUS_OK && r.progress.subscribed)
                status = open_source(&r, m, p, changes, diag);
        }
    }
    return status;
}

/* --- closing -------------------------------------------------------------- */

/* Stores the range as a closed one of the consumer that has the handler. */
static enum status add_closed(const struct reader *to,
                              struct missed_range range, struct diag *diag)
{
    const struct text special[] = {TEXT_LITERAL(MESSAGE_FORGOTTEN),
                                   TEXT_LITERAL(MESSAGE_CLOSED)};
    const struct declaration *d = to->progress.d;
    enum status status;

    /* An acting owner also awaits deadlines, which are not events. */
    if (d->nstored > 0 && !declaration_reads(d, range.type))
        return STATUS_OK;
    for (size_t i = 0; i < sizeof(special) / sizeof(*special); i++)
        if (d->nstored > 0 && !declaration_reads(d, special[i]))
            exclude(to->ranges.arena, &range, special[i]);
    if (range.phase == MISSED_OPEN)
        range.returned = (struct missed_edge){dropped_types_key(d),
                                              to->progress.checkpoints};
    if (range.upto > checkpoints_highest(&to->progress.checkpoints))
        range.upto = checkpoints_highest(&to->progress.checkpoints);
    range.phase = MISSED_CLOSED;
    status = put_new(to, range, diag);
    return status == STATUS_OK ? fence(to, diag) : status;
}

/* Takes the events of one type out of a range of `from`, and gives those of
 * `aggregates` to `to`, which may be the same consumer. */
static enum status give(const struct reader *from, struct missed_range *range,
                        struct text type, struct aggregate_set aggregates,
                        const struct reader *to, struct diag *diag)
{
    struct missed_range part = *range;
    enum status status;

    if (range->phase == MISSED_INEXACT || !missed_range_covers(range, type))
        return STATUS_OK;
    part.aggregates = aggregates;
    if (text_equal(type, range->type)) {
        status = missed_range_delete(&from->ranges, range, diag);
    } else {
        part.type = type;
        part.nexcept = 0;
        exclude(from->ranges.arena, range, type);
        status = missed_range_put(&from->ranges, range, diag);
    }
    return status == STATUS_OK ? add_closed(to, part, diag) : status;
}

/* Leaves the aggregates that are still unread to a new range. */
static enum status split_unread(const struct reader *r,
                                struct missed_range *range, bool *any_read,
                                struct diag *diag)
{
    const struct aggregate_set read = scope_declared(r->progress.d,
                                                     r->ranges.source);
    struct missed_range rest = *range;
    enum status status;

    rest.aggregates = aggregate_set_minus(range->aggregates, read,
                                          r->ranges.arena);
    range->aggregates = aggregate_set_both(range->aggregates, read,
                                           r->ranges.arena);
    *any_read = !aggregate_set_is_empty(range->aggregates);
    if (!*any_read || aggregate_set_is_empty(rest.aggregates))
        return STATUS_OK;
    status = put_new(r, rest, diag);
    return status == STATUS_OK ? missed_range_put(&r->ranges, range, diag)
                               : status;
}

static enum status begin_deferred(const struct reader *r,
                                  const struct activation *activation,
                                  struct missed_range *range, struct diag *diag)
{
    enum status status;

    range->deferred = false;
    range->after = checkpoints_lowest(&r->progress.checkpoints);
    range->left = (struct missed_edge){
        dropped_types_key(activation->declaration), r->progress.checkpoints};
    status = missed_range_put(&r->ranges, range, diag);
    return status == STATUS_OK ? fence(r, diag) : status;
}

static enum status close_range(const struct reader *r,
                               const struct activation *activation,
                               struct missed_range *range, struct diag *diag)
{
    const struct declaration *d = activation->declaration;
    bool any_read = true;
    enum status status = STATUS_OK;

    /* The former scripts keep the consumer, so the type has not left. */
    if (activation->uneven)
        return range->phase == MISSED_OPEN &&
                       dropped_types_range_was_read(&activation->former, range,
                                                    r->ranges.source,
                                                    r->ranges.arena)
                   ? missed_range_delete(&r->ranges, range, diag)
                   : STATUS_OK;
    if (range->deferred && activation->next.role != OWNER_ANY) {
        /* Version 0.5.0 has chosen an owner, at an unknown position. */
        if (activation->former.owner.role != OWNER_ANY)
            return end_as_warning(r, range, diag);
        status = begin_deferred(r, activation, range, diag);
    }
    if (status == STATUS_OK && range->narrowed)
        status = split_unread(r, range, &any_read, diag);
    if (status != STATUS_OK || !any_read)
        return status;
    if (type_change_handles(d, range->type))
        return range->phase == MISSED_OPEN
                   ? give(r, range, range->type, range->aggregates, r, diag)
                   : end_as_warning(r, range, diag);
    for (size_t i = 0; status == STATUS_OK && i < d->nstored; i++)
        status = give(r, range, d->stored[i], range->aggregates, r, diag);
    return status;
}

static enum status close_source(struct activations *all,
                                const struct activation *activation,
                                size_t source, struct diag *diag)
{
    const struct declaration *d = activation->declaration;
    struct reader r;
    enum status status = read_reader(
        all, (struct consumer_name){declaration_consumer_type(d), d->name},
        declaration_source(d, source), &r, diag);

    for (size_t i = 0; status == STATUS_OK && i < r.ranges.count; i++)
        if (r.ranges.list[i].upto == MISSED_NO_END)
            status = close_range(&r, activation, &r.ranges.list[i], diag);
    return status;
}

/* A new consumer would choose its position later, but the range needs it. */
static enum status begin_now(struct reader *to, const struct progress *giver,
                             struct diag *diag)
{
    struct application *app = giver->app;
    const int64_t passed = checkpoints_highest(&giver->checkpoints);
    const int64_t now = giver->mark.mark > passed ? giver->mark.mark : passed;
    enum status status = registry_subscribe(
        app->db, &to->name, to->ranges.source, app->settings->partitions,
        &app->ids, clock_now(&app->clock), &to->row, diag);

    if (status == STATUS_OK)
        status = db_execute(app->db,
                            SQL(CHECKPOINT_BEGIN, db_string(to->row.id),
                                db_string(to->ranges.source), db_integer(now)),
                            NULL, diag);
    return status == STATUS_OK ? progress_read(&to->progress, to->row.id,
                                               to->ranges.arena, diag)
                               : status;
}

static bool is_partial(const struct moves *m, const struct move *move,
                       const char *source)
{
    return !aggregate_set_is_empty(
        aggregate_set_minus(scope_aggregates(&move->from->former.scope, source),
                            moves_aggregates(m, move, source), m->arena));
}

/* The missed events of a type follow it to another consumer. Those of the
 * aggregates that it does not take remain with the giver. */
static enum status follow_move(struct activations *all, const struct moves *m,
                               const struct move *move, size_t source,
                               struct diag *diag)
{
    const struct declaration *d = declaration_source(move->to->d, source);
    struct reader from, to;
    enum status status = read_reader(all, move->from->name, d, &from, diag);

    if (status == STATUS_OK)
        status = missed_ranges_read(&from.ranges, true, diag);
    if (status != STATUS_OK || from.ranges.count == 0)
        return status;
    status = read_reader(all, move->to->name, d, &to, diag);
    /* A taker that is halted before its start has taken nothing yet. */
    if (moves_is_held(&to.row))
        return status;
    if (status == STATUS_OK && d->starts_now)
        status = begin_now(&to, &from.progress, diag);
    for (size_t i = 0; status == STATUS_OK && i < from.ranges.count; i++) {
        struct missed_range rest = from.ranges.list[i];
        const struct aggregate_set moved = moved_part(m, move, &rest,
                                                      d->source);

        if (rest.phase == MISSED_INEXACT || rest.deferred ||
            aggregate_set_is_empty(moved) ||
            !missed_range_covers(&rest, move->type))
            continue;
        rest.type = text_of(arena_string(m->arena, move->type));
        rest.aggregates = aggregate_set_minus(rest.aggregates, moved, m->arena);
        status = give(&from, &from.ranges.list[i], move->type, moved, &to,
                      diag);
        if (status == STATUS_OK && is_partial(m, move, d->source))
            status = put_new(&from, rest, diag);
    }
    return status;
}

enum status missed_record_close(struct activations *all, const struct moves *m,
                                struct diag *diag)
{
    enum status status = STATUS_OK;

    if (!all->state.writable)
        return STATUS_OK;
    for (const struct activation *c = all->list; c < all->list + all->count;
         c++)
        for (size_t s = 0; status == STATUS_OK && s < c->declaration->nsources;
             s++)
            if (changes_owner(c) && !declaration_is_projection(c->declaration))
                status = close_source(all, c, s, diag);
    for (size_t i = 0; m != NULL && i < m->count; i++)
        for (size_t s = 0;
             status == STATUS_OK && s < m->list[i].to->d->nsources; s++)
            if (!m->list[i].doubtful && m->list[i].from != m->list[i].to)
                status = follow_move(all, m, &m->list[i], s, diag);
    return status;
}
