#include "feature/outbox/route.h"

#include "base/hash.h"
#include "base/map.h"
#include "base/memory.h"
#include "base/sizes.h"
#include "driver/net/headers.h"
#include "engine/batch/pending_commit.h"
#include "engine/step/step.h"
#include "model/event_correction.h"

#include <stdio.h>

/* More simultaneous timeouts than this are an outage. */
#define SUSPECTS_MAX 8

/* A message is deferred after this many outages that it may have caused, so
 * that other keys are sent. */
#define DOUBTS_MAX 3

/* A message that timed out while nothing else succeeded. */
struct suspect {
    uint64_t id;   /* hash of the message id */
    uint64_t sent; /* route->sent at the time of the timeout */
};

/* The messages of one unit. An event that is split can have several. */
struct entry {
    struct text name; /* message id, position and key */
    struct part *parts;
    int attempt;
    uint64_t step; /* the last step that applied this unit */
};

struct part {
    struct delivery delivery;
    struct part *next;
};

/* The units that were mapped and are not committed yet. */
struct ledger {
    struct arena arena;
    struct map places; /* entry index, by name */
    struct entry *entries;
    size_t count;
};

struct route {
    const struct declaration *declaration;
    struct handler handler;
    const struct delivery_name *name; /* borrowed */
    struct sender *sender;
    struct arena arena;
    struct envelope envelope;
    struct buffer scratch;

    struct ledger ledger;
    const struct unit *units;
    struct delivery **queue;
    size_t queued, capacity;
    size_t mapped_bytes;
    uint64_t step;
    bool applied; /* this step reached the end of a batch */
    bool sending;
    bool retrying;     /* the batch consists of earlier failures */
    bool full;         /* the topic has more messages than the batch */
    bool may_be_cause; /* one of the messages may have caused the outage */
    int64_t mark; /* keeps the batch from growing between passes; 0: none */
    struct arena send_arena;

    uint64_t sent;
    struct suspect suspects[SUSPECTS_MAX]; /* a ring */
    size_t next_suspect;
};

static struct entry *ledger_add(struct ledger *ledger, struct entry entry)
{
    bool added;

    entry.name = arena_copy(&ledger->arena, entry.name);
    map_put(&ledger->places, entry.name, (int64_t)ledger->count, &added);
    ledger->entries = arena_grow(&ledger->arena, ledger->entries, ledger->count,
                                 sizeof(*ledger->entries));
    ledger->entries[ledger->count] = entry;
    return &ledger->entries[ledger->count++];
}

static bool is_sent(const struct entry *entry)
{
    for (const struct part *p = entry->parts; p != NULL; p = p->next)
        if (p->delivery.result.outcome != CONNECTOR_SENT)
            return false;
    return true;
}

/* Resets the ledger. A batch can end early: with `keep`, the units that the
 * batch left out are remembered if they were sent, so that they are not sent
 * twice. */
static void ledger_reset(struct route *route, bool keep)
{
    struct ledger old = route->ledger;

    route->ledger = (struct ledger){.count = 0};
    for (size_t i = 0; keep && i < old.count; i++)
        if (old.entries[i].step != route->step && is_sent(&old.entries[i]))
            ledger_add(&route->ledger,
                       (struct entry){.name = old.entries[i].name});
    map_free(&old.places);
    arena_free(&old.arena);
    route->mark = 0;
}

/* --- from events to messages ---------------------------------------------- */

static struct handler_call call_of(const struct route *route,
                                   const struct unit *unit)
{
    return (struct handler_call){
        .declaration = route->declaration,
        .message = unit->message,
        .key = unit->key,
        .partition = unit->partition,
        .attempt = unit->attempt,
    };
}

struct mapping {
    struct route *route;
    const struct unit *unit;
    struct part **tail;
};

static struct text uuid_text(struct arena *arena, struct uuid id)
{
    char *text = arena_alloc(arena, UUID_TEXT_LEN + 1);

    uuid_format(&id, text);
    return (struct text){text, UUID_TEXT_LEN};
}

/* A rename must not change the identity of a message. */
static const char *first_name(const struct route *route)
{
    return route->name->text.len > 0 ? route->name->text.data
                                     : route->declaration->name;
}

static struct text envelope_source(struct route *route)
{
    if (route->envelope.source.data == NULL)
        route->envelope.source = sender_source(
            &route->arena, "/moontide/routes/", first_name(route));
    return route->envelope.source;
}

static void add_part(void *arg, const struct message *message,
                     struct text headers, int number)
{
    struct mapping *mapping = arg;
    struct route *route = mapping->route;
    const struct message *cause = mapping->unit->message;
    struct arena *arena = &route->ledger.arena;
    struct part *part = arena_alloc_zero(arena, sizeof(*part));
    struct cloudevent *event = &part->delivery.event;
    struct outgoing_context context = outgoing_context(cause, arena);
    char revision[12];

    snprintf(revision, sizeof(revision), "%d", message->revision);
    *event = (struct cloudevent){
        .id = uuid_text(arena, cause->id),
        .source = envelope_source(route),
        .type = arena_copy(arena, message->type),
        .key = arena_copy(arena, mapping->unit->key),
        .revision = arena_copy(arena, text_of(revision)),
        .traceparent = context.traceparent,
        .correlation_id = context.correlation_id,
        .causation_id = context.causation_id,
        .metadata = arena_copy(arena, message->metadata),
        .payload = arena_copy(arena, message->payload),
        .time_us = cause->occurred_at,
    };
    /* Different messages from one event must not look like duplicates. */
    if (route->declaration->maps) {
        buffer_clear(&route->scratch);
        buffer_printf(&route->scratch, "%s/%d", first_name(route), number);
        event->causation_id = event->id;
        event->id = uuid_text(
            arena, uuid_v5(&cause->id, buffer_text(&route->scratch)));
    }
    event->headers = arena_copy(arena, headers);
    event->headers = headers_fill(event, route->envelope.headers, arena);
    route->mapped_bytes += message->payload.len;
    part->delivery.result.outcome = CONNECTOR_UNTRIED;
    *mapping->tail = part;
    mapping->tail = &part->next;
}

static enum status map_unit(struct route *route, const struct unit *unit,
                            struct entry *entry, struct failure *failure,
                            struct diag *diag)
{
    struct mapping mapping = {route, unit, &entry->parts};
    struct handler_call call = call_of(route, unit);

    if (!route->declaration->maps) {
        struct message m = *unit->message;
        const struct event_correction *correction = event_correction_find(
            route->handler.event_types, m.type, &m.id);

        m.payload = event_correction_apply(correction, m.payload,
                                           &route->ledger.arena);
        if (!event_correction_ignores(correction))
            add_part(&mapping, &m, TEXT_NONE, 1);
        return STATUS_OK;
    }
    call.mapped = add_part;
    call.mapped_arg = &mapping;
    return route->handler.ops->apply(route->handler.code, &call, failure, diag);
}

/* --- the applier ---------------------------------------------------------- */

/* After a failover, another message may have the same position and key. */
static struct text name_of(struct route *route, const struct unit *unit)
{
    buffer_clear(&route->scratch);
    buffer_append(&route->scratch, &unit->message->id,
                  sizeof(unit->message->id));
    buffer_append(&route->scratch, &unit->message->position,
                  sizeof(unit->message->position));
    buffer_append_text(&route->scratch, unit->key);
    return buffer_text(&route->scratch);
}

static void enqueue(struct route *route, struct delivery *delivery)
{
    if (route->queued == route->capacity) {
        route->capacity = 2 * route->capacity + 64;
        route->queue = mem_grow(route->queue, route->capacity,
                                sizeof(struct delivery *));
    }
    delivery->result = (struct connector_result){.outcome = CONNECTOR_UNTRIED};
    delivery->unanswered = false;
    route->queue[route->queued++] = delivery;
}

static enum apply_verdict judge(struct route *route, struct entry *entry,
                                int attempt, struct failure *failure)
{
    entry->step = route->step;
    for (struct part *p = entry->parts; p != NULL; p = p->next) {
        const struct connector_result *result = &p->delivery.result;

        if ((delivery_failed(&p->delivery) || p->delivery.unanswered) &&
            entry->attempt == attempt) {
            failure_set(failure, result->outcome == CONNECTOR_OVERSIZE,
                        "publish", "%s", result->error);
            /* A message without an answer blocks its key without using an
             * attempt, so that other keys are sent. */
            failure->waits = !delivery_failed(&p->delivery);
            return APPLY_FAILED;
        }
        if (result->outcome != CONNECTOR_SENT)
            enqueue(route, &p->delivery);
    }
    entry->attempt = attempt;
    return APPLY_DONE;
}

static enum status apply(void *self, struct db *db, size_t index,
                         enum apply_verdict *verdict, struct failure *failure,
                         struct diag *diag)
{
    struct route *route = self;
    const struct unit *unit = &route->units[index];
    int64_t place = map_get(&route->ledger.places, name_of(route, unit));
    struct entry made = {.attempt = unit->attempt};
    enum status status;

    (void)db;
    *verdict = APPLY_DONE;
    if (route->queued > 0 && route->mapped_bytes > SIZE(ROUTE_QUEUE_BYTES))
        return STATUS_OK; /* this pass is rolled back anyway */
    if (place != MAP_ABSENT) {
        *verdict = judge(route, &route->ledger.entries[place], unit->attempt,
                         failure);
        return STATUS_OK;
    }
    status = map_unit(route, unit, &made, failure, diag);
    if (status != STATUS_OK) {
        *verdict = APPLY_FAILED;
        return status == STATUS_FAILED ? STATUS_OK : status;
    }
    made.name = name_of(route, unit);
    *verdict = judge(route, ledger_add(&route->ledger, made), unit->attempt,
                     failure);
    return STATUS_OK;
}

static enum status begin(void *self, struct db *db, const struct unit *units,
                         size_t count, int64_t replay_epoch, struct diag *diag)
{
    struct route *route = self;

    (void)db, (void)count, (void)replay_epoch, (void)diag;
    route->units = units;
    route->queued = route->mapped_bytes = 0;
    return STATUS_OK;
}

static enum status finish(void *self, struct db *db, struct failure *failure,
                          struct diag *diag)
{
    struct route *route = self;

    (void)db, (void)failure;
    if (route->queued > 0)
        return diag_set(diag, STATUS_BUSY, "messages must be sent first");
    route->applied = true;
    return STATUS_OK;
}

static enum status keys(void *self, const struct message *message, int attempt,
                        applier_key_fn emit, void *arg, struct failure *failure)
{
    const struct route *route = self;
    const struct unit unit = {
        .message = message,
        .partition = message->partition,
        .attempt = attempt,
    };
    const struct handler_call call = call_of(route, &unit);

    return route->handler.ops->keys(route->handler.code, &call, emit, arg,
                                    failure);
}

static enum status on_error(void *self, const struct unit *unit, int failures,
                            const struct failure *failure,
                            enum error_policy *policy, struct failure *refused)
{
    const struct route *route = self;
    const struct handler_call call = call_of(route, unit);

    return route->handler.ops->on_error(route->handler.code, &call, failures,
                                        failure, policy, refused);
}

static const char *where(void *self, int64_t tag)
{
    (void)self, (void)tag;
    return "";
}

static void end(void *self)
{
    struct route *route = self;

    route->handler.ops->batch_end(route->handler.code);
}

struct applier route_applier(struct route *route)
{
    static const struct applier_ops ops = {
        .needs_whole_pages = true,
        .keys = keys,
        .begin = begin,
        .apply = apply,
        .finish = finish,
        .on_error = on_error,
        .where = where,
        .end = end,
    };

    return (struct applier){.ops = &ops, .self = route};
}

/* --- steps ---------------------------------------------------------------- */

struct route *route_new(const struct declaration *declaration,
                        struct handler handler,
                        const struct delivery_name *name)
{
    const struct publisher *publisher = declaration->publisher;
    struct route *route = mem_alloc(sizeof(*route));

    route->declaration = declaration;
    route->handler = handler;
    route->name = name;
    for (size_t i = 0; i < publisher->nroutes; i++)
        if (strcmp(publisher->routes[i].name, declaration->name) == 0)
            route->envelope = publisher->routes[i];
    if (route->envelope.source.data == NULL)
        route->envelope.source = publisher->envelope.source;
    return route;
}

void route_free(struct route *route)
{
    if (route == NULL)
        return;
    ledger_reset(route, false);
    mem_free(route->queue);
    buffer_free(&route->scratch);
    arena_free(&route->send_arena);
    arena_free(&route->arena);
    mem_free(route);
}

void route_attach(struct route *route, struct sender *sender)
{
    route->sender = sender;
}

bool route_is_sending(const struct route *route)
{
    return route->sending;
}

int64_t route_delay(const struct route *route)
{
    if (route->sender == NULL || sender_busy(route->sender))
        return INT64_MAX;
    return route->sending ? 0 : sender_delay(route->sender);
}

/* Whether other messages were sent since this one last timed out. */
static bool note_timeout(struct route *route, struct text id)
{
    const struct suspect now = {hash_fnv1a64(id), route->sent};

    for (size_t i = 0; i < SUSPECTS_MAX; i++) {
        struct suspect before = route->suspects[i];

        if (before.id == now.id) {
            route->suspects[i] = now;
            return before.sent < now.sent;
        }
    }
    route->suspects[route->next_suspect++ % SUSPECTS_MAX] = now;
    return false;
}

/* Determines whether timeouts are caused by the messages or by an outage. A
 * page or a retry can consist of one key, so one batch cannot distinguish a
 * message that always times out from an outage. */
static void judge_timeouts(struct route *route)
{
    size_t unanswered = 0;

    for (size_t i = 0; i < route->queued; i++) {
        route->sent += route->queue[i]->result.outcome == CONNECTOR_SENT;
        unanswered += route->queue[i]->unanswered;
    }
    for (size_t i = 0; unanswered > 0 && i < route->queued; i++) {
        struct delivery *delivery = route->queue[i];

        if (unanswered > SUSPECTS_MAX)
            delivery->unanswered = false;
        else if (delivery->unanswered &&
                 note_timeout(route, delivery->event.id))
            delivery->result.outcome = CONNECTOR_TIMEOUT;
    }
}

/*
 * Defers messages that repeatedly fail with an outage, because only the success
 * of other messages can show that the deferred messages are at fault. A page
 * that is not full needs no deferral, because it grows to include other
 * messages.
 */
static void judge_doubts(struct route *route)
{
    route->may_be_cause = false;
    for (size_t i = 0; i < route->queued; i++) {
        struct delivery *delivery = route->queue[i];
        bool refused = delivery->result.doubt == CONNECTOR_DOUBT_REFUSED;

        route->may_be_cause |= delivery->result.doubt != CONNECTOR_DOUBT_NONE;
        if (sender_doubts(route->sender, delivery) >= DOUBTS_MAX)
            delivery->unanswered = route->retrying || (route->full && refused);
    }
}

static void send_job(void *data)
{
    struct route *route = data;

    sender_send(route->sender, route->queue, route->queued, &route->send_arena);
    judge_timeouts(route);
    judge_doubts(route);
    for (size_t i = 0; i < route->queued; i++) {
        struct connector_result *result = &route->queue[i]->result;

        if (delivery_failed(route->queue[i]) || route->queue[i]->unanswered)
            result->error = arena_string(&route->ledger.arena,
                                         text_of(result->error));
    }
    arena_reset(&route->send_arena);
}

/* A slow destination gets short batches, so that the checkpoint keeps up. */
static void adapt(const struct route *route, struct consumer *consumer)
{
    size_t sent = 0;

    if (route->may_be_cause)
        return;
    for (size_t i = 0; i < route->queued; i++) {
        if (delivery_failed(route->queue[i]))
            return;
        sent += route->queue[i]->result.outcome == CONNECTOR_SENT;
    }
    if (sent > 0 &&
        (sent < route->queued || route->mapped_bytes > SIZE(ROUTE_QUEUE_BYTES)))
        consumer_limit_batch(consumer, sent);
}

enum status route_step(struct route *route, struct consumer *consumer,
                       const struct high_water_mark *mark, bool *worked,
                       struct diag *diag)
{
    struct high_water_mark upto = *mark;
    bool pinned;
    bool undone;
    enum status status;

    if (route_delay(route) > 0)
        return STATUS_OK;
    if (route->sending) {
        status = pending_commit_wait(consumer->env->pending_commit, &undone,
                                     diag);
        if (status == STATUS_OK)
            status = sender_record(route->sender, diag);
        if (status != STATUS_OK)
            return status;
        adapt(route, consumer);
    }
    pinned = route->mark != 0 && route->mark < mark->mark &&
             !(route->may_be_cause &&
               sender_report(route->sender, NULL) != STATUS_OK);
    if (pinned)
        upto.mark = route->mark;
    route->step++;
    route->queued = 0;
    route->sending = route->applied = false;
    consumer->batch
        .may_pipeline = false; /* check the lease first, and wait for commits */
    status = step_consumer(consumer, &upto, worked, diag);
    if (status == STATUS_BUSY && route->queued > 0) {
        const struct unit *first = consumer->batch.units;

        route->retrying = first->message->position <=
                          consumer->checkpoints.reached
                              .position[first->partition];
        route->full = consumer->page.through < upto.mark;
        route->mark = upto.mark;
        *worked = route->sending = sender_delay(route->sender) == 0;
        if (route->sending)
            sender_start(route->sender, send_job, route);
        return STATUS_OK;
    }
    if (status != STATUS_OK || !consumer_runs(consumer)) {
        if (route->applied && status == STATUS_OK)
            ledger_reset(route, true);
        return status;
    }
    if (route->applied || !*worked)
        ledger_reset(route, route->applied);
    *worked |= pinned;
    return STATUS_OK;
}
