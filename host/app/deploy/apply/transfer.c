/*
 * This file adds rows for the moved events that the taker's checkpoints would
 * lose or repeat. It copies the giver's undelivered messages, and then scans
 * the positions on which the two can disagree. Each key of an event (a unit) is
 * judged separately.
 *
 * Invariant: the taker gets each moved event that the giver has not applied,
 * and repeats none that it has. An event becomes a dead letter if a paused
 * giver has not read it, or if only some of the giver's partitions have passed
 * it and its key there is unknown. The unread events of an earlier range are
 * left to engine/step/missed.c.
 *
 * Example: the taker continues after 50. The giver's partition 0 is at 30, and
 * its partition 1 at 70. Paid at 40 in partition 0 would be lost, so it becomes
 * a waiting message of the taker. Paid at 60 in partition 1 would be applied
 * twice, so the taker gets a skip row. Paid at 55 in partition 0 needs no row,
 * because the taker will read it.
 */
#include "app/deploy/apply/transfer.h"

#include "app/deploy/plan/stored_moves.h"
#include "app/table_sources.h"
#include "base/hash.h"
#include "base/sizes.h"
#include "engine/rows/skipped.h"
#include "engine/rows/undelivered.h"
#include "model/handler_unit.h"
#include "store/topic/previous_messages.h"

/* The way in which one consumer has divided the events into partitions. */
struct side {
    struct missed_edge edge;
    struct script *script;
    const struct declaration *d; /* has the edge's key function, or is NULL */
};

struct transfer {
    struct application *app;
    const struct move *move;
    const char *source;
    struct side from, to;
    struct topic *topic;
    struct map undelivered; /* the positions that have an undelivered row */
    struct map copied;      /* the same for single keys; see name_of */
    struct event_page page;
    struct arena arena;
    struct arena batch; /* has the following members until they are written */
    struct undelivered_entry *entries;
    struct skip *skips;
    size_t nentries, nskips;
    int64_t dead_letters;
};

/* The units of a message in one consumer. */
struct units {
    struct arena *arena;
    const struct message *message;
    const struct missed_edge *edge;
    struct undelivered_entry *list;
    size_t count, passed;
};

static bool is_passed(const struct units *u, int partition)
{
    return u->edge->at.position[partition] >= u->message->position;
}

static void add_unit(struct units *u, struct text key, int partition)
{
    u->list = arena_grow(u->arena, u->list, u->count, sizeof(*u->list));
    u->list[u->count++] = (struct undelivered_entry){.message = u->message,
                                                     .key = key,
                                                     .partition = partition,
                                                     .unresolved = key.data ==
                                                                   NULL};
    u->passed += is_passed(u, partition);
}

static void add_key(void *arg, struct text key)
{
    struct units *u = arg;

    add_unit(u, arena_copy(u->arena, key),
             hash_partition(key, u->edge->at.partitions));
}

/* Without a result of the key function, each partition gets a unit. */
static struct units units_of(struct transfer *x, const struct side *side,
                             const struct message *m)
{
    const struct units none = {&x->batch, m, .edge = &side->edge};
    struct units u = none;
    struct failure failure;

    if (side->edge.key == MISSED_STREAM_KEY && !message_is_unplaced(m) &&
        m->partition < side->edge.at.partitions) {
        char id[UUID_TEXT_LEN + 1];

        uuid_format(&m->id, id);
        add_unit(
            &u, m->key.data != NULL ? m->key : arena_copy(u.arena, text_of(id)),
            m->partition);
        return u;
    }
    if (side->d != NULL && side->d->own_key) {
        const struct handler handler = script_handler(side->script);

        if (handler_unit_keys(&handler, side->d, m, 1, add_key, &u, &failure) ==
            STATUS_OK)
            return u;
    }
    u = none;
    for (int p = 0; p < side->edge.at.partitions; p++)
        add_unit(&u, TEXT_NONE, p);
    return u;
}

static bool has_several_keys(const struct units *u)
{
    return u->count > 1 && !u->list->unresolved;
}

static struct units unit_at(struct units u, size_t index)
{
    u.list += index;
    u.count = 1;
    u.passed = is_passed(&u, u.list->partition);
    return u;
}

/* Returns the unit with the key, or else all. */
static struct units unit_with(struct units u, struct text key)
{
    for (size_t i = 0; i < u.count; i++)
        if (!u.list[i].unresolved && text_equal(u.list[i].key, key))
            return unit_at(u, i);
    return u;
}

/* Identifies a unit by its position and key. */
static struct text name_of(const struct units *u)
{
    const struct text key = u->list->key;
    char *name = arena_alloc(u->arena, sizeof(int64_t) + key.len);

    memcpy(name, &u->message->position, sizeof(int64_t));
    memcpy(name + sizeof(int64_t), key.data, key.len);
    return (struct text){name, sizeof(int64_t) + key.len};
}

/* Finds the earlier messages that the key functions read. */
static enum status link_earlier(struct transfer *x, struct message *m,
                                struct diag *diag)
{
    const struct declaration *giver = x->from.d != NULL ? x->from.d : x->to.d;
    size_t linked;

    if (declaration_filter(x->to.d).previous ||
        declaration_filter(giver).previous)
        return previous_messages_link_page(x->topic, x->app->db, m, 1,
                                           &x->batch, diag);
    if ((x->to.d->first_field == NULL && giver->first_field == NULL) ||
        strcmp(x->source, TOPIC_EVENT_STORE) != 0)
        return STATUS_OK;
    return first_events_link(&x->page.firsts, x->topic, x->app->db, m, 1,
                             &linked, diag);
}

static void deliver(struct transfer *x, const struct units *u, size_t index,
                    enum undelivered_status status,
                    const struct failure *failure, int failures)
{
    struct undelivered_entry entry = u->list[index];

    entry.status = status;
    entry.failure = failure;
    entry.failure_count = failures;
    x->entries = arena_grow(&x->batch, x->entries, x->nentries, sizeof(entry));
    x->entries[x->nentries++] = entry;
}

static enum status flush(struct transfer *x, struct diag *diag)
{
    struct application *app = x->app;
    const struct names *names = &app->settings->names;
    const char *id = x->move->to->ranges.consumer_id;
    enum status status = STATUS_OK;

    if (x->nentries > 0)
        status = undelivered_record(app->db, names, id, x->source, x->entries,
                                    x->nentries, &app->ids,
                                    clock_now(&app->clock), &x->batch, diag);
    if (status == STATUS_OK && x->nskips > 0)
        status = skips_record_all(app->db, names, id, x->source, x->skips,
                                  x->nskips, &x->batch, diag);
    if (status == STATUS_OK)
        status = db_flush(app->db, NULL, diag);
    x->entries = NULL;
    x->skips = NULL;
    x->nentries = x->nskips = 0;
    arena_reset(&x->batch);
    return status;
}

static struct text key_of(const int64_t *position)
{
    return (struct text){(const char *)position, sizeof(*position)};
}

/* --- undelivered messages ------------------------------------------------- */

/* Dead letters keep waiting for an operator. Other rows get new attempts. */
static void deliver_row(struct transfer *x, const struct units *u,
                        const struct undelivered_recorded *row)
{
    const bool is_dead = row->status == UNDELIVERED_DEAD_LETTER ||
                         row->status == UNDELIVERED_DEAD_LETTER_KEY;
    struct failure *failure = NULL;

    if (is_dead && row->reason.data != NULL) {
        failure = arena_alloc(&x->batch, sizeof(*failure));
        failure_restore(failure, row->class, row->reason, row->trace);
    }
    for (size_t i = 0; i < u->count; i++)
        deliver(x, u, i, is_dead ? row->status : UNDELIVERED_WAITING, failure,
                is_dead ? row->failure_count : 0);
}

/* Copies a row that stands for only some of the keys. A row without a key
 * stands for those of its partition. */
static bool copy_keys(struct transfer *x, const struct units *all,
                      const struct undelivered_recorded *row)
{
    const bool by_partition = row->unresolved &&
                              x->move->from->at.key == x->to.edge.key;
    bool found = by_partition, added;

    for (size_t i = 0; i < all->count; i++) {
        const struct units one = unit_at(*all, i);

        if (by_partition
                ? one.list->partition != row->partition
                : row->unresolved || !text_equal(one.list->key, row->key))
            continue;
        found = true;
        (void)map_put(&x->copied, arena_copy(&x->arena, name_of(&one)), 0,
                      &added);
        if (added)
            deliver_row(x, &one, row);
    }
    return found;
}

static enum status copy_row(struct transfer *x,
                            const struct undelivered_recorded *row,
                            struct diag *diag)
{
    const struct message *stored = NULL;
    struct message message;
    struct units units;
    bool added = false;
    enum status status = undelivered_message(
        x->app->db, &x->app->settings->names, text_of(row->id), &x->batch,
        &stored, diag);

    if (status != STATUS_OK)
        return status;
    if (stored == NULL || !event_set_has(x->move->events, stored))
        return flush(x, diag);
    message = *stored;
    status = link_earlier(x, &message, diag);
    if (status != STATUS_OK)
        return status;
    units = units_of(x, &x->to, &message);
    if (x->move->range.left.key == MISSED_STREAM_KEY ||
        !has_several_keys(&units) || !copy_keys(x, &units, row))
        (void)map_put(&x->undelivered, key_of(&row->position), 0, &added);
    if (added)
        deliver_row(x, &units, row);
    return flush(x, diag);
}

static enum status copy_rows(struct transfer *x, struct diag *diag)
{
    struct db *db = x->app->db;
    struct undelivered_recorded *rows;
    size_t count;
    bool added;
    enum status status = undelivered_recorded(
        db, x->move->to->ranges.consumer_id, x->source, 0, INT64_MAX, &x->arena,
        &rows, &count, diag);

    /* Another giver may have handed the same event over. */
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        (void)map_put(&x->undelivered, key_of(&rows[i].position), 1, &added);
    if (status != STATUS_OK || !moves_gives_rows(x->move))
        return status;
    status = undelivered_recorded(db, x->move->from->ranges.consumer_id,
                                  x->source, 0, INT64_MAX, &x->arena, &rows,
                                  &count, diag);
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        if (map_get(&x->undelivered, key_of(&rows[i].position)) == MAP_ABSENT)
            status = copy_row(x, &rows[i], diag);
    return status;
}

enum status transfer_finish(struct application *app, const struct move *move,
                            struct diag *diag)
{
    const struct missed_ranges *giver = &move->from->ranges;
    struct arena arena = ARENA_EMPTY;
    struct undelivered_recorded *rows;
    size_t count = 0;
    enum status status = STATUS_OK;

    if (moves_gives_rows(move))
        status = undelivered_recorded(app->db, giver->consumer_id,
                                      giver->source, 0, INT64_MAX, giver->arena,
                                      &rows, &count, diag);
    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        const struct text id = text_of(rows[i].id);
        const struct message *message = NULL;

        status = undelivered_message(app->db, &app->settings->names, id, &arena,
                                     &message, diag);
        if (status == STATUS_OK && message != NULL &&
            event_set_has(move->events, message))
            status = undelivered_delete(app->db, &id, 1, diag);
        if (status == STATUS_OK)
            status = db_flush(app->db, NULL, diag);
        arena_reset(&arena);
    }
    arena_free(&arena);
    return status;
}

/* --- other events --------------------------------------------------------- */

/* A backlog that an operator has stopped must not run by surprise. */
static bool was_paused(const struct move *move)
{
    return move->range.is_new &&
           move->from->party->row.state == CONSUMER_PAUSED;
}

static const struct failure *explain(struct transfer *x, bool unread)
{
    const struct consumer_name *giver = &x->move->from->party->name;
    struct failure *failure = arena_alloc(&x->batch, sizeof(*failure));

    failure_set(failure, true, MISSED_CLASS,
                "the handler has moved from %s '%s', which %s", giver->type,
                giver->name,
                unread
                    ? "was paused before this event; retry or delete the event"
                    : "may have applied this event; check its effect before a "
                      "retry");
    x->dead_letters++;
    return failure;
}

/* Hands over the units `to`: one key, or with TEXT_NONE the whole message. */
static void transfer_units(struct transfer *x, struct units from,
                           struct units to, struct text key)
{
    const bool is_new = x->move->range.is_new;
    const struct failure *failure = NULL;

    if (from.passed == from.count) {
        if (to.passed == to.count)
            return;
        x->skips = arena_grow(&x->batch, x->skips, x->nskips,
                              sizeof(*x->skips));
        x->skips[x->nskips++] = (struct skip){.partition = to.list->partition,
                                              .position = to.message->position,
                                              .key = key,
                                              .every_key = key.data == NULL};
        return;
    }
    for (size_t i = 0; i < to.count; i++) {
        const bool passed = is_passed(&to, to.list[i].partition);

        if (passed && !is_new)
            continue;
        if (failure == NULL && (from.passed > 0 || was_paused(x->move)))
            failure = explain(x, from.passed == 0);
        if (failure != NULL)
            deliver(x, &to, i, UNDELIVERED_DEAD_LETTER, failure, 0);
        else if (passed)
            deliver(x, &to, i, UNDELIVERED_WAITING, NULL, 0);
    }
}

static void transfer_event(struct transfer *x, const struct message *m)
{
    const struct units from = units_of(x, &x->from, m),
                       to = units_of(x, &x->to, m);

    if (!has_several_keys(&to)) {
        transfer_units(x, from, to, TEXT_NONE);
        return;
    }
    for (size_t i = 0; i < to.count; i++) {
        const struct units one = unit_at(to, i);

        if (map_get(&x->copied, name_of(&one)) == MAP_ABSENT)
            transfer_units(x, unit_with(from, one.list->key), one,
                           one.list->key);
    }
}

/* Finds the positions about which the two consumers can disagree. */
static enum status find_range(const struct transfer *x,
                              struct event_range *range, struct diag *diag)
{
    const struct checkpoints *from = &x->from.edge.at, *to = &x->to.edge.at;
    struct progress s = {.mark.end = 0};
    enum status status = STATUS_OK;

    *range = (struct event_range){
        checkpoints_lowest(to), checkpoints_highest(from),
        SIZE(SEARCH_PAGE_MESSAGES), SIZE(LAG_SEARCH_BYTES)};
    if (!x->move->range.is_new)
        return STATUS_OK;
    if (checkpoints_lowest(from) < range->after)
        range->after = checkpoints_lowest(from);
    if (checkpoints_highest(to) > range->upto)
        range->upto = checkpoints_highest(to);
    if (was_paused(x->move))
        status = stored_moves_progress(x->app, x->move->to, &s, diag);
    if (s.mark.end > range->upto)
        range->upto = s.mark.end;
    return status;
}

static enum status scan(struct transfer *x, struct diag *diag)
{
    const struct event_filter filter = event_set_filter(x->move->events);
    struct event_range range;
    enum status status = find_range(x, &range, diag);

    while (status == STATUS_OK && range.after < range.upto) {
        status = event_page_read(x->topic, x->app->db, &filter, &range,
                                 &x->page, diag);
        for (size_t i = 0; status == STATUS_OK && i < x->page.count; i++) {
            struct message *m = &x->page.messages[i];

            if (!event_set_has(x->move->events, m) ||
                map_get(&x->undelivered, key_of(&m->position)) != MAP_ABSENT)
                continue;
            status = link_earlier(x, m, diag);
            if (status == STATUS_OK)
                transfer_event(x, m);
        }
        if (status == STATUS_OK)
            status = flush(x, diag);
        range.after = x->page.through;
    }
    return status;
}

/* The giver's key function may be the taker's, or in the current release. */
static struct side side_of_giver(const struct transfer *x,
                                 struct script *previous)
{
    const struct missed_edge edge = x->move->edge;
    size_t count = 0;
    const struct declaration *list = previous != NULL
                                         ? script_declarations(previous, &count)
                                         : NULL;

    if (edge.key == x->to.edge.key)
        return (struct side){edge, x->to.script, x->to.d};
    for (size_t i = 0; i < count; i++)
        for (size_t s = 0; s < list[i].nsources; s++)
            if (strcmp(list[i].name, x->move->from->party->name.name) == 0 &&
                strcmp(list[i].sources[s], x->source) == 0 &&
                stored_moves_key(&list[i]) == edge.key)
                return (struct side){edge, previous,
                                     declaration_source(&list[i], s)};
    return (struct side){.edge = edge};
}

static enum status run(void *arg, struct diag *diag)
{
    struct transfer *x = arg;
    enum status status;

    x->topic = topics_find(&x->app->topics, x->source);
    if (x->topic == NULL)
        return diag_set(diag, STATUS_REFUSED,
                        "the topic '%s' cannot be read for a handover",
                        x->source);
    status = copy_rows(x, diag);
    return status == STATUS_OK ? scan(x, diag) : status;
}

enum status transfer_events(const struct deployment *deployment,
                            const struct move *move, struct diag *diag)
{
    struct application *app = deployment->app;
    struct transfer x = {.app = app,
                         .move = move,
                         .source = move->to->ranges.source,
                         .to = {move->to->at, deployment->script,
                                stored_moves_source(move->to)}};
    enum status status;

    x.from = side_of_giver(&x, deployment->previous);
    /* The current release may lack the source. */
    status = topics_find(&app->topics, x.source) != NULL
                 ? run(&x, diag)
                 : table_sources_preview(app, deployment->script, run, &x,
                                         diag);
    if (status == STATUS_OK && x.dead_letters > 0)
        log_write(&app->log, LOG_WARN,
                  &(struct log_about){.consumer = x.to.d->name},
                  "the handover from '%s' leaves %lld dead letters; `moontide "
                  "dead-letters` shows the reasons",
                  move->from->party->name.name, (long long)x.dead_letters);
    event_page_free(&x.page);
    map_free(&x.copied);
    map_free(&x.undelivered);
    arena_free(&x.batch);
    arena_free(&x.arena);
    return status;
}
