/*
 * Writes the events, snapshots and results of decided commands, in that order.
 *
 * Invariant: all three are written in the caller's transaction, and only a lost
 * race turns a refused write into CONFLICT, which asks for a repetition.
 *
 * Example: a command has loaded A-7 at sequence number 4, and its append is
 * refused. If A-7 now has event 5, another writer was faster: CONFLICT. If A-7
 * is unchanged, the cause is another one, such as an event for a closed stream.
 * The status stays REFUSED, because each repetition would fail in the same way.
 *
 * That second read is made only for a single command that is not `assumed`. In
 * the other cases, the caller interprets REFUSED.
 */
#include "model/aggregate/aggregate_parts.h"

#include "base/refusal.h"
#include "driver/db/db_race.h"
#include "store/topic/events/append_queue.h"

enum sending { AT_ONCE, QUEUED, QUEUED_WITH_POSITIONS };

/* Turns a refused append into CONFLICT if another writer appended first. */
static enum status judge_refusal(struct dispatch *d, struct diag *diag)
{
    struct diag refused = *diag;
    bool moved;
    enum status status = aggregate_moved(d, &moved, diag);

    if (status != STATUS_OK)
        return status;
    if (!moved && refusal_is(refused.status, &refused, REFUSAL_CLOSED))
        return (*diag = refused).status;
    return diag_set(diag, moved ? STATUS_CONFLICT : refused.status, "%s",
                    refused.message);
}

static enum status blame(struct dispatch *d, enum status status, size_t bad,
                         struct diag *diag)
{
    if (status == STATUS_REFUSED && !d->command->by_tags)
        status = judge_refusal(d, diag);
    if (status == STATUS_INVALID && bad < d->decision.count) {
        failure_set(d->failure, false, "error",
                    "%s:%d: event %zu that command '" TEXT_FORMAT
                    "' returned: %s",
                    d->declaration->file, d->declaration->line, bad + 1,
                    TEXT_ARGS(d->command->name), diag->message);
        return STATUS_FAILED;
    }
    return status;
}

static void take_results(struct dispatch *d,
                         const struct handler_decision *decision,
                         const struct append_result *results,
                         int64_t **positions)
{
    struct aggregate_event *events = arena_alloc(
        &d->aggregates->arena, decision->count * sizeof(*events));

    for (size_t i = 0; i < decision->count; i++) {
        const struct append_event *event = &decision->events[i];

        events[i] = (struct aggregate_event){
            .id = results[i].id,
            .aggregate_type = event->aggregate_type,
            .aggregate_id = event->aggregate_id,
            .type = event->type,
            .revision = event->revision,
            .payload = event->payload,
            .metadata = event->metadata,
            .occurred_at = results[i].occurred_at,
            .sequence = results[i].sequence,
            .position = results[i].position,
        };
        positions[i] = &events[i].position;
        if (aggregate_owns(d, event) &&
            results[i].sequence > d->outcome->version)
            d->outcome->version = results[i].sequence;
    }
    d->outcome->events = events;
    d->outcome->nevents = decision->count;
}

static enum status append(struct dispatch **all, size_t count,
                          enum sending sending, struct diag *diag)
{
    struct aggregates *a = all[0]->aggregates;
    const struct append_options options = {
        .ids = a->options.ids,
        .now_us = all[0]->now_us,
        .payload_limit = a->options.payload_limit,
        .tags_locked = aggregate_tags_are_locked(all, count),
        .counter_locked = aggregate_tags_hold_counter(all[0]),
    };
    struct append_event *events = NULL;
    struct append_result *results;
    int64_t **positions;
    bool queued = sending != AT_ONCE;
    size_t total = 0, bad;
    enum status status;

    for (size_t i = 0; i < count; i++)
        for (size_t k = 0; k < all[i]->decision.count; k++) {
            events = arena_grow(&a->arena, events, total, sizeof(*events));
            events[total] = all[i]->decision.events[k];
            events[total++].decided_at = all[i]->now_us;
            queued &= !all[i]->was_closed;
        }
    if (total == 0)
        return STATUS_OK;
    results = arena_alloc(&a->arena, total * sizeof(*results));
    positions = arena_alloc(&a->arena, total * sizeof(*positions));
    if (queued &&
        append_queue_takes(a->options.store, all[0]->db, events, total))
        status = append_queue(
            a->options.store, all[0]->db, &options, events, total, results,
            sending == QUEUED_WITH_POSITIONS ? positions : NULL, &bad, diag);
    else
        status = append_events(a->options.store, all[0]->db, &options, events,
                               total, results, &bad, diag);
    if (status != STATUS_OK)
        return count == 1 && !all[0]->assumed ? blame(all[0], status, bad, diag)
                                              : status;
    for (size_t i = 0, at = 0; i < count; at += all[i++]->decision.count)
        take_results(all[i], &all[i]->decision, results + at, positions + at);
    return STATUS_OK;
}

/* Sends the queue now, so that a unique violation is recognized as a
 * conflict. */
static enum status send(struct dispatch *d, struct diag *diag)
{
    struct diag clash;
    enum status status;

    if (!d->command->has_command_id && !d->snapshot.found)
        return STATUS_OK;
    status = db_flush(d->db, NULL, diag);
    if (status != STATUS_UNIQUE)
        return status;
    clash = *diag;
    return diag_set(diag, STATUS_CONFLICT,
                    "the same command or snapshot was written at the same "
                    "time (%s); run the transaction again",
                    clash.constraint);
}

/* Typed events must not follow from an outdated state. An own event checks
 * that, and so do the locks of a decision. */
static enum status check_current(struct dispatch *d, struct diag *diag)
{
    bool moved = false;
    enum status status = STATUS_OK;

    if (d->decision.ntyped > 0 && !d->command->by_tags &&
        !aggregate_has_own_event(d))
        status = aggregate_moved(d, &moved, diag);
    if (!moved)
        return status;
    return diag_set(diag, STATUS_CONFLICT,
                    "another writer appended to %s \"" TEXT_FORMAT
                    "\" at the same time",
                    d->declaration->name, TEXT_ARGS(d->command->id));
}

static enum status write_all(struct dispatch **all, size_t count,
                             enum sending sending, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        status = check_current(all[i], diag);
    if (status == STATUS_OK)
        status = append(all, count, sending, diag);
    if (status == STATUS_OK)
        status = aggregate_tags_decided(all, count, diag);
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        status = aggregate_keep_snapshot(all[i], diag);
    return status == STATUS_OK ? aggregate_result_keep(all, count, diag)
                               : status;
}

enum status aggregate_write(struct dispatch **dispatches, size_t count,
                            struct diag *diag)
{
    enum status status = write_all(dispatches, count, AT_ONCE, diag);

    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        status = send(dispatches[i], diag);
    return status;
}

enum status aggregate_write_queue(struct dispatch **dispatches, size_t count,
                                  bool positions, bool *lost, struct diag *diag)
{
    struct db *db = dispatches[0]->db;
    enum status status;

    if ((db_abilities(db) & DB_CAN_MANY_HOSTS) == 0)
        return aggregate_write(dispatches, count, diag);
    db_race_begin(db, lost != NULL ? lost : &dispatches[0]->aggregates->lost);
    status = write_all(dispatches, count,
                       positions ? QUEUED_WITH_POSITIONS : QUEUED, diag);
    db_race_end(db);
    return status;
}
