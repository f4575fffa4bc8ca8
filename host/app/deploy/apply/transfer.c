/*
 * An event type moves from one consumer, the giver, to another, the taker. This
 * file adds rows for the events that the taker's checkpoints would lose or
 * repeat. It copies the giver's failed and waiting messages, and then scans the
 * positions on which the two can disagree. Each key of an event (a unit) is
 * judged separately.
 *
 * Invariant: the taker gets each moved event that the giver has not applied,
 * and repeats none that it has. An event becomes a dead letter, for an operator
 * to decide, if a paused giver has not read it, or if only some of the giver's
 * partitions have passed it and its key there is unknown. If an earlier
 * deployment dropped the type, the taker normally gets no backlog (see
 * move.owed).
 *
 * Example: the taker continues after 50. The giver's partition 0 is at 30, and
 * its partition 1 at 70. Paid at 40 in partition 0 would be lost, so it becomes
 * a waiting message of the taker. Paid at 60 in partition 1 would be applied
 * twice, so the taker gets a skip row. Paid at 55 in partition 0 needs no row,
 * because the taker will read it.
 */
#include "app/deploy/apply/transfer.h"

#include "base/hash.h"
#include "base/sizes.h"
#include "engine/rows/skipped.h"
#include "engine/rows/undelivered.h"
#include "model/handler_unit.h"
#include "store/topic/previous_messages.h"

struct transfer {
    struct application *app;
    struct script *script;
    const struct taker *taker;
    const struct handover *handover;
    const char *consumer_id, *source;
    struct checkpoints to;
    struct skips skipped;   /* by the giver */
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
    const struct checkpoints *checkpoints;
    struct undelivered_entry *list;
    size_t count, passed;
};

static bool is_passed(const struct units *u, int partition)
{
    return u->checkpoints->position[partition] >= u->message->position;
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
             hash_partition(key, u->checkpoints->partitions));
}

/* Without a result of the key function of `d`, each partition gets a unit. */
static struct units units_of(struct transfer *x, bool own_key,
                             const struct declaration *d,
                             const struct checkpoints *checkpoints,
                             const struct message *m)
{
    const struct handler handler = script_handler(x->script);
    struct units u = {
        .arena = &x->batch, .message = m, .checkpoints = checkpoints};
    struct failure failure;

    if (!own_key && !message_is_unplaced(m)) {
        char id[UUID_TEXT_LEN + 1];

        uuid_format(&m->id, id);
        add_unit(
            &u, m->key.data != NULL ? m->key : arena_copy(u.arena, text_of(id)),
            m->partition);
    } else if (!own_key || d == NULL ||
               handler_unit_keys(&handler, d, m, 1, add_key, &u, &failure) !=
                   STATUS_OK) {
        u = (struct units){
            .arena = &x->batch, .message = m, .checkpoints = checkpoints};
        for (int p = 0; p < checkpoints->partitions; p++)
            add_unit(&u, TEXT_NONE, p);
    }
    return u;
}

static struct units units_of_taker(struct transfer *x, const struct message *m)
{
    const struct declaration *d = x->handover->from.d;

    return units_of(x, d->own_key, d, &x->to, m);
}

/* The giver's key function is known only if the taker has the same one. */
static bool has_same_key(const struct transfer *x)
{
    const struct handover *h = x->handover;

    return h->from.own_key && h->from.d->own_key &&
           predecessor_has_same_key(&h->move->from->former, h->from.d,
                                    script_is_strict(x->script));
}

static struct units units_of_giver(struct transfer *x, const struct message *m)
{
    const struct progress *from = &x->handover->from;

    return units_of(x, from->own_key, has_same_key(x) ? from->d : NULL,
                    &from->checkpoints, m);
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

/* Identifies a unit by its position and key. */
static struct text name_of(const struct units *u)
{
    const struct text key = u->list->key;
    char *name = arena_alloc(u->arena, sizeof(int64_t) + key.len);

    memcpy(name, &u->message->position, sizeof(int64_t));
    memcpy(name + sizeof(int64_t), key.data, key.len);
    return (struct text){name, sizeof(int64_t) + key.len};
}

/* Finds the earlier messages that the key function reads. */
static enum status link_earlier(struct transfer *x, struct message *m,
                                struct diag *diag)
{
    struct topic *topic = topics_find(&x->app->topics, x->source);
    size_t linked;

    if (topic != NULL && declaration_filter(x->handover->from.d).previous)
        return previous_messages_link_page(topic, x->app->db, m, 1, &x->batch,
                                           diag);
    if (x->handover->from.d->first_field == NULL ||
        strcmp(x->source, TOPIC_EVENT_STORE) != 0)
        return STATUS_OK;
    return first_events_link(&x->page.firsts, topic, x->app->db, m, 1, &linked,
                             diag);
}

/* A waiting message needs no row where the taker will still read it. */
static void deliver(struct transfer *x, const struct units *u,
                    enum undelivered_status status,
                    const struct failure *failure, int failures)
{
    for (size_t i = 0; i < u->count; i++) {
        struct undelivered_entry entry = u->list[i];

        if (status == UNDELIVERED_WAITING && !is_passed(u, entry.partition))
            continue;
        entry.status = status;
        entry.failure = failure;
        entry.failure_count = failures;
        x->entries = arena_grow(&x->batch, x->entries, x->nentries,
                                sizeof(*x->entries));
        x->entries[x->nentries++] = entry;
    }
}

static enum status flush(struct transfer *x, struct diag *diag)
{
    struct application *app = x->app;
    const struct names *names = &app->settings->names;
    enum status status = STATUS_OK;

    if (x->nentries > 0)
        status = undelivered_record(app->db, names, x->consumer_id, x->source,
                                    x->entries, x->nentries, &app->ids,
                                    clock_now(&app->clock), &x->batch, diag);
    if (status == STATUS_OK && x->nskips > 0)
        status = skips_record_all(app->db, names, x->consumer_id, x->source,
                                  x->skips, x->nskips, &x->batch, diag);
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

/* A move of "*" leaves out the types that either consumer keeps. */
static bool is_moved(const struct taker *t, const struct handover *h,
                     const struct message *m)
{
    struct move move = *h->move;

    move.type = m->type;
    return progress_covers(&h->from, h->move->type, m) &&
           (text_equal(h->move->type, m->type) ||
            aggregate_set_has(
                moves_aggregates(t->moves, &move, h->from.d->source),
                m->aggregate_type));
}

static bool gives_rows(const struct taker *t, const struct handover *h)
{
    return t->transfers && h->move->owed && h->move->from != t->party;
}

/* Dead letters keep waiting for an operator. Other rows get new attempts. */
static void deliver_row(struct transfer *x, const struct units *u,
                        const struct undelivered_recorded *row)
{
    struct failure *failure = NULL;

    if (row->status != UNDELIVERED_DEAD_LETTER &&
        row->status != UNDELIVERED_DEAD_LETTER_KEY) {
        deliver(x, u, UNDELIVERED_WAITING, NULL, 0);
        return;
    }
    if (row->reason.data != NULL) {
        failure = arena_alloc(&x->batch, sizeof(*failure));
        failure_restore(failure, row->class, row->reason, row->trace);
    }
    deliver(x, u, row->status, failure, row->failure_count);
}

/* Copies a row that stands for only some of the keys. A row without a key
 * stands for those of its partition. */
static bool copy_keys(struct transfer *x, const struct units *all,
                      const struct undelivered_recorded *row)
{
    const bool by_partition = row->unresolved && has_same_key(x);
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
    if (stored == NULL || !is_moved(x->taker, x->handover, stored))
        return flush(x, diag);
    message = *stored;
    status = link_earlier(x, &message, diag);
    if (status != STATUS_OK)
        return status;
    units = units_of_taker(x, &message);
    if (!x->handover->from.own_key || !has_several_keys(&units) ||
        !copy_keys(x, &units, row))
        (void)map_put(&x->undelivered, key_of(&row->position), 0, &added);
    if (added)
        deliver_row(x, &units, row);
    return flush(x, diag);
}

static enum status copy_rows(struct transfer *x, struct diag *diag)
{
    struct application *app = x->app;
    struct undelivered_recorded *rows;
    size_t count;
    bool added;
    enum status status = undelivered_recorded(app->db, x->consumer_id,
                                              x->source, 0, INT64_MAX,
                                              &x->arena, &rows, &count, diag);

    /* Another giver may have handed the same event over. */
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        (void)map_put(&x->undelivered, key_of(&rows[i].position), 1, &added);
    if (status != STATUS_OK || !gives_rows(x->taker, x->handover))
        return status;
    status = undelivered_recorded(app->db, x->handover->move->from->row.id,
                                  x->source, 0, INT64_MAX, &x->arena, &rows,
                                  &count, diag);
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        if (map_get(&x->undelivered, key_of(&rows[i].position)) == MAP_ABSENT)
            status = copy_row(x, &rows[i], diag);
    return status;
}

/* Hands over the units `to`: one key, or with TEXT_NONE the whole message. */
static void transfer_units(struct transfer *x, struct units from,
                           struct units to, struct text key)
{
    const struct party *giver = x->handover->move->from;
    const struct message *m = to.message;
    /* The giver's skip of one key says nothing about its other keys. */
    const bool some_skipped = key.data != NULL && has_same_key(x)
                                  ? skips_hold(&x->skipped, m->position, key)
                                  : skips_hold_any(&x->skipped, m->position);
    const bool unread = from.passed == 0 && !some_skipped;
    struct failure *failure;

    if (from.passed == from.count || (some_skipped && from.count == 1) ||
        skips_hold(&x->skipped, m->position, TEXT_NONE)) {
        if (to.passed == to.count)
            return;
        x->skips = arena_grow(&x->batch, x->skips, x->nskips,
                              sizeof(*x->skips));
        x->skips[x->nskips++] = (struct skip){.partition = to.list->partition,
                                              .position = m->position,
                                              .key = key,
                                              .every_key = key.data == NULL};
    } else if (unread && giver->row.state != CONSUMER_PAUSED) {
        deliver(x, &to, UNDELIVERED_WAITING, NULL, 0);
    } else {
        failure = arena_alloc(&x->batch, sizeof(*failure));
        failure_set(
            failure, true, "unknown",
            "the handler has moved from %s '%s', which %s", giver->name.type,
            giver->name.name,
            unread ? "was paused before this event; retry or delete the event"
                   : "may have applied this event; check its effect before a "
                     "retry");
        deliver(x, &to, UNDELIVERED_DEAD_LETTER, failure, 0);
        x->dead_letters += to.count > 0;
    }
}

static void transfer_event(struct transfer *x, const struct message *m)
{
    const struct units from = units_of_giver(x, m), to = units_of_taker(x, m);
    const bool paired = has_same_key(x) && from.count == to.count;

    if (!x->handover->from.own_key || !has_several_keys(&to)) {
        transfer_units(x, from, to, TEXT_NONE);
        return;
    }
    for (size_t i = 0; i < to.count; i++) {
        const struct units one = unit_at(to, i);

        if (map_get(&x->copied, name_of(&one)) == MAP_ABSENT)
            transfer_units(x, paired ? unit_at(from, i) : from, one,
                           one.list->key);
    }
}

/* The positions about which the two consumers can disagree. */
static struct event_range range_of(const struct transfer *x)
{
    const struct handover *h = x->handover;
    struct event_range range = {
        checkpoints_lowest(&x->to), checkpoints_highest(&h->from.checkpoints),
        SIZE(SEARCH_PAGE_MESSAGES), SIZE(LAG_SEARCH_BYTES)};

    if (!h->move->owed)
        return range;
    if (checkpoints_lowest(&h->from.checkpoints) < range.after)
        range.after = checkpoints_lowest(&h->from.checkpoints);
    if (checkpoints_highest(&x->to) > range.upto)
        range.upto = checkpoints_highest(&x->to);
    if (x->skipped.entries.count > 0 ||
        h->move->from->row.state == CONSUMER_PAUSED)
        range.upto = h->from.mark.end > range.upto ? h->from.mark.end
                                                   : range.upto;
    return range;
}

static enum status scan(struct transfer *x, struct diag *diag)
{
    const struct handover *h = x->handover;
    const struct event_filter filter = progress_filter(&h->from, &h->move->type,
                                                       1);
    struct topic *topic = topics_find(&x->app->topics, x->source);
    struct event_range range = range_of(x);
    enum status status = STATUS_OK;

    /* Without the topic, lag was an obstacle. */
    while (status == STATUS_OK && topic != NULL && range.after < range.upto) {
        status = event_page_read(topic, x->app->db, &filter, &range, &x->page,
                                 diag);
        for (size_t i = 0; status == STATUS_OK && i < x->page.count; i++) {
            struct message *m = &x->page.messages[i];

            if (!is_moved(x->taker, h, m) ||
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

enum status transfer_events(struct script *script, const struct taker *t,
                            const struct handover *h, const char *consumer_id,
                            struct diag *diag)
{
    struct application *app = h->from.app;
    struct transfer x = {
        .app = app,
        .script = script,
        .taker = t,
        .handover = h,
        .consumer_id = consumer_id,
        .source = h->from.d->source,
        .to = {app->settings->partitions, t->targets[h->source]}};
    /* An earlier transfer may have left skips in the giver's lag. */
    enum status status = skips_read(app->db, h->move->from->row.id, x.source,
                                    checkpoints_lowest(&h->from.checkpoints),
                                    INT64_MAX, &x.skipped, diag);

    if (status == STATUS_OK && (t->transfers || x.skipped.entries.count > 0)) {
        status = copy_rows(&x, diag);
        if (status == STATUS_OK)
            status = scan(&x, diag);
    }
    if (status == STATUS_OK && x.dead_letters > 0)
        log_write(&app->log, LOG_WARN,
                  &(struct log_about){.consumer = t->party->d->name},
                  "the handover from '%s' leaves %lld dead letters; `moontide "
                  "dead-letters` shows the reasons",
                  h->move->from->name.name, (long long)x.dead_letters);
    event_page_free(&x.page);
    map_free(&x.copied);
    map_free(&x.undelivered);
    skips_free(&x.skipped);
    arena_free(&x.batch);
    arena_free(&x.arena);
    return status;
}

static enum status delete_rows(const struct taker *t, const struct handover *h,
                               struct diag *diag)
{
    struct application *app = h->from.app;
    struct arena arena = ARENA_EMPTY;
    struct undelivered_recorded *rows;
    size_t count;
    enum status status = undelivered_recorded(
        app->db, h->move->from->row.id, h->from.d->source, 0, INT64_MAX,
        t->moves->arena, &rows, &count, diag);

    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        const struct text id = text_of(rows[i].id);
        const struct message *message = NULL;

        status = undelivered_message(app->db, &app->settings->names, id, &arena,
                                     &message, diag);
        if (status == STATUS_OK && message != NULL && is_moved(t, h, message))
            status = undelivered_delete(app->db, &id, 1, diag);
        if (status == STATUS_OK)
            status = db_flush(app->db, NULL, diag);
        arena_reset(&arena);
    }
    arena_free(&arena);
    return status;
}

enum status transfer_finish(const struct taker *t, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < t->count; i++)
        if (gives_rows(t, &t->handovers[i]))
            status = delete_rows(t, &t->handovers[i], diag);
    return status;
}
