/*
 * The command takes the chosen type and aggregates out of each range, and the
 * other events keep their edges.
 *
 * Invariant: an open range never stops recording. Its chosen part begins again
 * at the consumer's position, as if the handler had been removed just now.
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

#include <stdio.h>

/* Running hosts have passed more events than they have saved. */
static enum status find_passed(struct operation *op, const char *source,
                               int64_t *passed, struct diag *diag)
{
    struct db *db = op->env->db;
    struct high_water_mark mark;
    int64_t runners = 0;
    bool found;
    enum status status = STATUS_OK;

    if (op->row.state == CONSUMER_RUNNING &&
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

static void discard_events(struct discard_missed *discard,
                           struct missed_ranges *all, int64_t passed,
                           int64_t now)
{
    const struct text type = text_of(discard->event_type);
    const bool has_type = type.len > 0 && !text_equal(type, TEXT_LITERAL("*"));
    const struct event_set chosen = {
        aggregate_set_of(&type, has_type),
        aggregate_set_of(discard->aggregates, discard->naggregates)};
    struct missed_ranges parts = missed_ranges_cut(all, MISSED_OPEN, chosen);

    for (size_t i = 0; i < parts.count; i++) {
        struct missed_range r = parts.list[i];

        /* A removed consumer has passed nothing. */
        if (r.left.at.partitions == 0) {
            missed_ranges_add(all, r);
            continue;
        }
        discard->ranges += checkpoints_lowest(&r.left.at) < passed;
        r.left = missed_edge_later(
            r.left, missed_edge_level(passed, all->arena), all->arena);
        r.removed_at = now;
        missed_ranges_add(all, r);
    }
    parts = missed_ranges_cut(all, MISSED_TAKEN, chosen);
    for (size_t i = 0; i < parts.count; i++) {
        discard->ranges += parts.list[i].returned.at.partitions > 0;
        parts.list[i].returned.at.partitions = 0;
        missed_ranges_add(all, parts.list[i]);
    }
    discard->ranges += (int64_t)missed_ranges_cut(all, MISSED_CLOSED, chosen)
                           .count;
}

static enum status discard_all(struct operation *op, void *arg,
                               struct diag *diag)
{
    struct discard_missed *discard = arg;
    const struct state_table state = state_table_of(op->env->db,
                                                    op->env->names);
    enum status status = STATUS_OK;

    discard->ranges = 0;
    (void)snprintf(discard->consumer_type, sizeof(discard->consumer_type), "%s",
                   op->type);
    for (size_t i = 0; status == STATUS_OK && i < op->nsources; i++) {
        struct missed_ranges all = {&state, op->row.id, op->sources[i].name,
                                    .arena = &op->arena};
        int64_t passed = op->sources[i].lowest;

        status = missed_ranges_read(&all, diag);
        if (status == STATUS_OK && all.count > 0)
            status = find_passed(op, all.source, &passed, diag);
        if (status != STATUS_OK || all.count == 0)
            continue;
        discard_events(discard, &all, passed, clock_now(op->env->clock));
        status = missed_ranges_write(&all, diag);
    }
    return status;
}

enum status discard_missed_run(const struct operate_env *env,
                               struct discard_missed *discard,
                               struct diag *diag)
{
    return operation_run(env, discard->consumer, false, discard_all, discard,
                         diag);
}
