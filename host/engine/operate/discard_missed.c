/*
 * The command takes the chosen type and aggregates out of each range, and the
 * other events keep their edges.
 *
 * Invariant: an open ordinary range never stops recording. A restarted old host
 * lets the consumer pass events only because of it (app/deploy/apply/
 * reserving.c), and could not notice its end in time. The chosen part therefore
 * begins again at the consumer's position.
 *
 * Example: "*" has lost invoices and carts at 10, and the consumer is at 30.
 * Discarding Paid of invoices leaves three ranges: "*" without Paid from 10,
 * Paid of carts from 10, and Paid of invoices from 30.
 */
#include "engine/operate/discard_missed.h"

#include "engine/operate/operation.h"
#include "engine/rows/missed_range.h"
#include "sql_statements.h"
#include "store/topic/high_water_mark.h"
#include "store/topic/message.h"

#include <stdio.h>

struct discarding {
    struct operation *op;
    struct discard_missed *discard;
    struct uuid_source ids;
    bool keeps_warning;
};

/* Finds the position up to which `plan` names missed events. Running hosts have
 * passed more events than they have saved. */
static enum status find_passed(struct operation *op, const char *source,
                               int partitions, int64_t *passed,
                               struct diag *diag)
{
    struct db *db = op->env->db;
    struct checkpoints stored = {
        partitions,
        arena_alloc_zero(&op->arena, (size_t)partitions * sizeof(int64_t))};
    struct checkpoint_lock lock;
    struct high_water_mark mark;
    int64_t runners = 0;
    bool found;
    enum status status = checkpoint_read(db, op->row.id, source, &stored, &lock,
                                         diag);

    *passed = checkpoints_highest(&stored);
    if (status == STATUS_OK && op->row.state == CONSUMER_RUNNING &&
        (strcmp(source, TOPIC_EVENT_STORE) == 0 ||
         strcmp(source, TOPIC_EVENT_CAPTURE) == 0))
        status = db_query_int64(
            db, SQL(CONSUMER_HOSTS, db_string(op->type), db_string(op->name)),
            &runners, &found, diag);
    if (status != STATUS_OK || runners == 0)
        return status;
    status = high_water_mark_read(db, source, &mark, diag);
    if (status == STATUS_OK && high_water_mark_readable(db, &mark) > *passed)
        *passed = high_water_mark_readable(db, &mark);
    return status;
}

/* All partitions get one position, so the edge fits every key function. */
static void begin_at(struct missed_range *r, int64_t position,
                     struct arena *arena)
{
    struct checkpoints *at = &r->left.at;

    r->after = position;
    at->position = arena_alloc(arena, (size_t)at->partitions * sizeof(int64_t));
    for (int p = 0; p < at->partitions; p++)
        at->position[p] = position;
}

/* Stores a part of a range as a further row. */
static enum status add_part(struct discarding *d,
                            const struct missed_ranges *all,
                            struct missed_range part, struct diag *diag)
{
    const struct uuid uuid = uuid_v7(&d->ids, clock_now(d->op->env->clock));
    char id[UUID_TEXT_LEN + 1];

    if (aggregate_set_is_empty(part.aggregates))
        return STATUS_OK;
    uuid_format(&uuid, id);
    part.id = id;
    part.narrowed = true;
    return missed_range_put(all, &part, diag);
}

/* Stores what remains of `r`. `gone` has its chosen type and aggregates, and
 * with `records` its new edge. */
static enum status split(struct discarding *d, const struct missed_ranges *all,
                         struct missed_range r, struct missed_range gone,
                         bool records, struct diag *diag)
{
    struct missed_range others = r;
    enum status status = STATUS_OK;

    others.aggregates = aggregate_set_minus(r.aggregates, gone.aggregates,
                                            all->arena);
    if (missed_range_exclude(&r, gone.type, all->arena)) {
        others.type = gone.type;
        others.nexcept = 0;
        status = add_part(d, all, others, diag);
    } else if (records && aggregate_set_is_empty(others.aggregates)) {
        return missed_range_put(all, &gone, diag);
    } else {
        r = others;
    }
    if (status == STATUS_OK)
        status = missed_range_put(all, &r, diag);
    return status == STATUS_OK && records ? add_part(d, all, gone, diag)
                                          : status;
}

static enum status discard_range(struct discarding *d,
                                 const struct missed_ranges *all,
                                 const struct missed_range *r,
                                 struct diag *diag)
{
    struct discard_missed *discard = d->discard;
    const bool records = r->phase == MISSED_OPEN && missed_range_is_ordinary(r);
    struct missed_range gone = *r;
    int64_t passed;

    gone.aggregates = aggregate_set_both(
        r->aggregates,
        aggregate_set_of(discard->aggregates, discard->naggregates),
        all->arena);
    if (discard->event_type != NULL &&
        !text_equal(r->type, text_of(discard->event_type))) {
        gone.type = text_of(discard->event_type);
        gone.nexcept = 0;
    }
    if (aggregate_set_is_empty(gone.aggregates) ||
        !missed_range_covers(r, gone.type))
        return STATUS_OK;
    /* A warning cannot be stored in parts. */
    if (r->phase == MISSED_INEXACT &&
        (discard->naggregates > 0 || !text_equal(r->type, gone.type))) {
        d->keeps_warning = true;
        return STATUS_OK;
    }
    if (records) {
        const enum status status = find_passed(
            d->op, all->source, r->left.at.partitions, &passed, diag);

        if (status != STATUS_OK || passed <= r->after)
            return status;
        begin_at(&gone, passed, all->arena);
    }
    discard->ranges++;
    return split(d, all, *r, gone, records, diag);
}

static enum status discard_all(struct operation *op, void *arg,
                               struct diag *diag)
{
    struct discard_missed *discard = arg;
    struct discarding d = {op, discard, .ids.last_ms = 0};
    const struct state_table state = state_table_of(op->env->db,
                                                    op->env->names);
    enum status status = STATUS_OK;

    discard->ranges = 0;
    (void)snprintf(discard->consumer_type, sizeof(discard->consumer_type), "%s",
                   op->type);
    for (size_t i = 0; status == STATUS_OK && i < op->nsources; i++) {
        struct missed_ranges all = {&state, &op->row, op->sources[i].name,
                                    .arena = &op->arena};

        status = missed_ranges_read_all(&all, diag);
        for (size_t r = 0; status == STATUS_OK && r < all.count; r++)
            status = discard_range(&d, &all, &all.list[r], diag);
    }
    if (status == STATUS_OK && d.keeps_warning && discard->ranges == 0)
        return diag_set(diag, STATUS_REFUSED,
                        "%s '%s' has only a warning about those events, which "
                        "cannot be discarded in parts; omit --aggregate, and "
                        "give --type the type that `moontide status` names",
                        op->type, op->name);
    return status;
}

enum status discard_missed_run(const struct operate_env *env,
                               struct discard_missed *discard,
                               struct diag *diag)
{
    return operation_run(env, discard->consumer, false, discard_all, discard,
                         diag);
}
