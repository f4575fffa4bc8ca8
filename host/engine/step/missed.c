/*
 * A deployment can remove a handler while the checkpoints keep moving. When the
 * handler returns, the owner of partition 0 reads that range again, and writes
 * dead letters for all partitions.
 *
 * Invariant: each batch of dead letters commits together with the shortened
 * range, so none is lost or written twice.
 *
 * Example: the handler of Refunded was removed with a partition at 10, and
 * returned at 30. Of its Refunded events 8, 12, 28 and 33, only 12 and 28 get
 * dead letters; retrying 8 or 33 would refund twice. After a crash between the
 * batches of 12 and 28, the stored range no longer includes 12.
 *
 * If the key function has changed, an event's former partition may be unknown.
 * An event that only some partitions missed then gets a dead letter that asks
 * the operator to check for its effect first.
 *
 * A missed reply may be the one that cancels a timeout. A saga's deadlines
 * therefore wait while it has such a dead letter.
 */
#include "engine/step/missed.h"

#include "base/hash.h"
#include "engine/batch/entries.h"
#include "engine/batch/page_units.h"
#include "engine/batch/transaction.h"
#include "engine/batch/units.h"
#include "engine/core/attempt_slot.h"
#include "engine/core/sources.h"
#include "engine/rows/missed_range.h"
#include "engine/step/fire_schedule.h"
#include "sql_statements.h"
#include "store/topic/events/archived_streams.h"
#include "store/topic/previous_messages.h"

/* After this many unfinished attempts, an event gets keyless dead letters. */
#define KEY_ATTEMPTS 2

struct letters {
    struct consumer *consumer;
    int64_t key;
    struct arena arena;
    struct state_table state;
    struct missed_ranges ranges;
    struct missed_range *range;
    struct event_filter filter;
    struct event_page page;
    bool one_by_one; /* an earlier batch with this event did not commit */
    const struct message *message;
    struct undelivered_recorded *recorded;
    size_t nrecorded;
    struct failure certain, doubtful;
};

static bool reads(const struct consumer *c, struct text type)
{
    const struct event_filter *filter = &c->options.filter;

    for (size_t i = 0; i < filter->ntypes; i++)
        if (text_equal(filter->types[i], type))
            return true;
    return filter->ntypes == 0;
}

/* The partition that another key function chose cannot be computed. */
static enum missed_side side_of(const struct letters *l,
                                const struct missed_edge *edge, int partition)
{
    if (edge->key != l->key)
        partition = edge->key == MISSED_STREAM_KEY ? l->message->partition : -1;
    return missed_edge_side(edge, l->message->position, partition);
}

static int64_t end_of(const struct missed_range *range)
{
    return checkpoints_highest(&range->returned.at);
}

/* A crash can leave a row beyond its partition's checkpoint. */
static bool has_row(const struct letters *l, struct text key, int partition)
{
    for (size_t i = 0; i < l->nrecorded; i++) {
        const struct undelivered_recorded *row = &l->recorded[i];

        if (row->position == l->message->position &&
            row->partition == partition &&
            (row->unresolved || key.data == NULL || text_equal(row->key, key)))
            return true;
    }
    return false;
}

static void add_letter(struct letters *l, struct text key, int partition)
{
    const enum missed_side left = side_of(l, &l->range->left, partition);
    const enum missed_side returned = side_of(l, &l->range->returned,
                                              partition);
    const bool certain = left == MISSED_AFTER && returned == MISSED_BEFORE;

    if (left == MISSED_BEFORE || returned == MISSED_AFTER ||
        has_row(l, key, partition))
        return;
    entries_add(l->consumer,
                &(struct undelivered_entry){
                    .message = l->message,
                    .key = key,
                    .partition = partition,
                    .status = UNDELIVERED_DEAD_LETTER,
                    .failure_count = 1,
                    .failure = certain ? &l->certain : &l->doubtful,
                    .unresolved = key.data == NULL,
                });
}

static void take_key(void *arg, struct text key)
{
    struct letters *l = arg;

    add_letter(l, arena_copy(&l->arena, key),
               hash_partition(key, l->consumer->env->partitions));
}

static enum status add_message(struct letters *l, struct message *m,
                               struct diag *diag)
{
    struct consumer *c = l->consumer;
    struct failure failure;
    size_t linked;
    enum status status = STATUS_OK;

    l->message = m;
    if (!c->options.own_key && !message_is_unplaced(m)) {
        const struct text key = page_units_key(c, m);

        if (key.data != NULL)
            add_letter(l, key, m->partition);
        return STATUS_OK;
    }
    if (c->options.filter.firsts)
        status = first_events_link(&l->page.firsts, c->topic, c->env->db, m, 1,
                                   &linked, diag);
    if (status == STATUS_OK && c->options.filter.previous)
        status = previous_messages_link_page(c->topic, c->env->db, m, 1,
                                             &l->arena, diag);
    if (status != STATUS_OK)
        return status;
    status = l->range->attempts > KEY_ATTEMPTS
                 ? STATUS_FAILED
                 : c->applier.ops->keys(c->applier.self, m, 1, take_key, l,
                                        &failure);
    for (int p = 0; status == STATUS_FAILED && p < c->env->partitions; p++)
        add_letter(l, TEXT_NONE, p);
    return status == STATUS_OK || status == STATUS_FAILED
               ? STATUS_OK
               : diag_set(diag, status, "%s", failure.reason);
}

/* Queues the page's dead letters, and shortens the range. */
static enum status write_page(struct letters *l, struct diag *diag)
{
    struct consumer *c = l->consumer;
    const struct consumer_env *env = c->env;
    enum status status = undelivered_recorded(
        env->db, c->row.id, c->source, l->range->after, l->page.through,
        &l->arena, &l->recorded, &l->nrecorded, diag);

    c->batch.began = clock_monotonic();
    units_set_slot(c, ATTEMPT_RETRY);
    l->range->after = l->page.through;
    for (size_t i = 0; status == STATUS_OK && i < l->page.count; i++) {
        struct message *m = &l->page.messages[i];

        if (event_set_has(l->range->events, m))
            status = add_message(l, m, diag);
        if (units_time_is_up(c)) {
            l->range->after = m->position;
            break;
        }
    }
    l->range->attempts = 0;
    if (!l->one_by_one)
        l->range->suspect_through = 0;
    if (status == STATUS_OK)
        status = missed_ranges_write(&l->ranges, diag);
    if (status == STATUS_OK && l->range->after >= end_of(l->range))
        status = entries_fence_others(c, diag);
    if (status != STATUS_OK)
        return status;
    alias_index_added(&c->aliases, c->batch.entries, c->batch.nentries);
    return undelivered_record(env->db, env->names, c->row.id, c->source,
                              c->batch.entries, c->batch.nentries, env->ids,
                              clock_now(env->clock), &l->arena, diag);
}

static bool reads_range(const struct consumer *c,
                        const struct missed_range *range, struct arena *arena)
{
    const struct event_filter *filter = &c->options.filter;
    const struct event_set read = {
        aggregate_set_of(filter->types, filter->ntypes),
        aggregate_set_of(filter->aggregates,
                         strcmp(c->source, TOPIC_EVENT_STORE) == 0
                             ? filter->naggregates
                             : 0)};

    return range->phase == MISSED_CLOSED &&
           !event_set_is_empty(event_set_both(range->events, read, arena));
}

/* After another removal, a range waits: its events need the key function that
 * comes with their handler. */
static enum status find_range(struct letters *l, struct diag *diag)
{
    const struct consumer *c = l->consumer;
    enum status status;

    l->state = state_table_of(c->env->db, c->env->names);
    l->ranges = (struct missed_ranges){&l->state, c->row.id, c->source,
                                       .arena = &l->arena};
    l->range = NULL;
    status = missed_ranges_read(&l->ranges, diag);
    for (size_t i = 0; l->range == NULL && i < l->ranges.count; i++)
        if (reads_range(c, &l->ranges.list[i], &l->arena))
            l->range = &l->ranges.list[i];
    return status;
}

static enum status read_page(struct letters *l, struct diag *diag)
{
    const struct consumer *c = l->consumer;
    const struct event_range range = {l->range->after, end_of(l->range),
                                      l->one_by_one ? 1 : c->env->batch,
                                      c->env->batch_bytes};

    l->filter = event_set_filter(l->range->events);
    return event_page_read(c->topic, c->env->db, &l->filter, &range, &l->page,
                           diag);
}

static enum status report(struct letters *l, struct diag *diag)
{
    const struct consumer *c = l->consumer;
    const struct log_about about = {.consumer = c->name.name,
                                    .topic = c->source};
    const int64_t began = checkpoints_lowest(&l->range->left.at);
    const char *types = event_set_describe(l->range->events, &l->arena);
    struct archived_streams archived = {.db = c->env->db, .arena = &l->arena};
    enum status status = STATUS_OK;

    if (c->batch.nentries > 0)
        log_write(c->env->log, LOG_WARN, &about,
                  "the events of type %s that it missed without a handler "
                  "are now dead letters; apply them with `moontide "
                  "dead-letters retry --consumer %s`",
                  types, c->name.name);
    if (l->range->after < end_of(l->range))
        return STATUS_OK;
    if (strcmp(c->source, TOPIC_EVENT_STORE) == 0)
        status = archived_streams_read(&archived, diag);
    if (l->page.start > began ||
        (archived.through > began &&
         archived_streams_match(&archived, &l->filter, NULL)))
        log_write(c->env->log, LOG_WARN, &about,
                  "had no handler for %s between positions %lld and %lld; "
                  "events that were archived or purged there have no dead "
                  "letters",
                  types, (long long)began + 1, (long long)end_of(l->range));
    return status;
}

/* A key function can kill its process, so the attempt is counted in advance. */
static enum status count_attempt(struct letters *l, struct diag *diag)
{
    l->range->attempts++;
    if (!l->one_by_one)
        l->range->suspect_through = l->page.through;
    return missed_ranges_write(&l->ranges, diag);
}

/* Runs `work` in a transaction. Clears *run if the consumer has stopped. */
static enum status change_range(struct letters *l,
                                enum status (*work)(struct letters *,
                                                    struct diag *),
                                bool *run, struct diag *diag)
{
    struct consumer *c = l->consumer;
    const ptrdiff_t index = l->range - l->ranges.list;
    const size_t count = l->ranges.count;
    const int64_t after = l->range->after;
    struct checkpoint_lock lock = {.epoch = 0};
    enum status status = transaction_begin(c, run, &lock, diag);

    if (status != STATUS_OK || !*run)
        return status;
    /* The commit of a lost connection may have ended during the lock wait. */
    status = find_range(l, diag);
    if (status == STATUS_OK &&
        (l->range == NULL || l->range - l->ranges.list != index ||
         l->ranges.count != count || l->range->after != after))
        status = diag_set(diag, STATUS_FENCED,
                          "another process has written the dead letters");
    else if (status == STATUS_OK)
        status = work(l, diag);
    if (status == STATUS_OK)
        status = transaction_commit(c, true, diag);
    db_rollback(c->env->db);
    return status;
}

static enum status write_batch(struct letters *l, struct diag *diag)
{
    struct consumer *c = l->consumer;
    bool run = true;
    enum status status;

    c->batch.nentries = 0;
    l->one_by_one = l->range->suspect_through > l->range->after;
    status = read_page(l, diag);
    if (status == STATUS_OK && c->options.own_key && l->page.count > 0)
        status = change_range(l, count_attempt, &run, diag);
    if (status == STATUS_OK && run)
        status = change_range(l, write_page, &run, diag);
    c->retries.any |= c->batch.nentries > 0;
    if (status == STATUS_OK && run)
        status = report(l, diag);
    c->batch.nentries = 0;
    return status;
}

bool missed_is_due(const struct consumer *c)
{
    return !c->retries.none_missed && consumer_runs(c) &&
           !c->declaration.unchecked && c->leases.count > 0 &&
           leases_hold(&c->leases, 0) &&
           strcmp(c->name.type, CONSUMER_TYPE_PROJECTION) != 0;
}

enum status missed_step(struct consumer *c, int64_t key, bool *worked,
                        struct diag *diag)
{
    struct letters l = {.consumer = c, .key = key};
    enum status status;

    failure_set(&l.certain, true, MISSED_CLASS,
                "the event was passed while a deployment had removed its "
                "handler; retry it to apply it out of order");
    failure_set(&l.doubtful, true, MISSED_CLASS,
                "the event may have been passed while a deployment had removed "
                "its handler; the key function has changed since, so check "
                "for its effect before you retry it");
    status = find_range(&l, diag);
    c->retries.none_missed = status == STATUS_OK && l.range == NULL;
    if (l.range != NULL) {
        status = write_batch(&l, diag);
        *worked |= status == STATUS_OK;
        fire_poll_now(sources_first(c));
    }
    event_page_free(&l.page);
    arena_free(&l.arena);
    return status;
}

void missed_mark_rows(struct consumer *c, struct undelivered_row *rows,
                      size_t count)
{
    struct failure *failure = NULL;

    if (strcmp(c->name.type, CONSUMER_TYPE_PROJECTION) == 0)
        return;
    for (struct undelivered_row *row = rows; row < rows + count; row++) {
        if (!row->has_copy || row->damage != NULL ||
            reads(c, row->message.type))
            continue;
        if (failure == NULL) {
            failure = arena_alloc(&c->arena, sizeof(*failure));
            failure_set(failure, true, MISSED_CLASS,
                        "a deployment has removed the event's handler; deploy "
                        "the handler again, and then retry the event");
            failure->dead_letter = true;
            sources_first(c)->retries.none_holds = false;
        }
        row->damage = failure;
    }
}

static enum status find_any(struct consumer *c, bool *pending, bool *any,
                            struct diag *diag)
{
    struct letters l = {.consumer = c};
    int64_t one;
    enum status status = STATUS_OK;

    for (; status == STATUS_OK && l.consumer != NULL && !*pending;
         l.consumer = l.consumer->sources.next) {
        status = find_range(&l, diag);
        *pending = l.range != NULL;
    }
    arena_free(&l.arena);
    return status == STATUS_OK && !*pending
               ? db_query_int64(c->env->db,
                                SQL(MISSED_ANY, db_string(c->row.id)), &one,
                                any, diag)
               : status;
}

struct holding {
    const struct deadline *rows;
    size_t count;
    bool *held;
};

static enum status take_held(void *arg, struct db_rows *row, struct diag *diag)
{
    const struct holding *h = arg;

    (void)diag;
    for (size_t i = 0; i < h->count; i++)
        h->held[i] |= db_get_bool(row, 1) ||
                      text_equal(h->rows[i].saga_id, db_get_text(row, 0));
    return STATUS_OK;
}

enum status missed_hold(struct consumer *c, const struct deadline *rows,
                        size_t count, bool *held, bool *pending,
                        struct diag *diag)
{
    struct text *sagas = arena_alloc(&c->arena, count * sizeof(*sagas) + 1);
    bool any = false;
    enum status status = STATUS_OK;

    *pending = false;
    if (count > 0 && !c->retries.none_holds)
        status = find_any(c, pending, &any, diag);
    if (status != STATUS_OK || count == 0 || *pending)
        return status;
    /* Only a deployment adds a range, and its fence clears this flag. */
    c->retries.none_holds = !any;
    for (size_t i = 0; i < count; i++)
        sagas[i] = rows[i].saga_id;
    return any ? db_rows_each(
                     c->env->db,
                     SQL(MISSED_SAGAS, db_string(c->row.id),
                         db_string(c->name.name), db_texts(sagas, count)),
                     take_held, &(struct holding){rows, count, held}, diag)
               : STATUS_OK;
}
