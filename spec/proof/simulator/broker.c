#include "broker.h"

#include "base/memory.h"
#include "base/module.h"
#include "chance.h"
#include "driver/net/transport.h"
#include "fault.h"
#include "observer.h"
#include "task.h"

#include <stdlib.h>

struct offer {
    struct text id, type, key, payload;
};

struct session {
    const struct endpoint *endpoint;
    size_t next; /* the next offer that this session receives */
};

static struct {
    struct arena arena;
    struct offer *offers;
    size_t count, acknowledged;
} queue;

void broker_offer(const char *id, const char *type, const char *key,
                  const char *payload)
{
    struct arena *arena = &queue.arena;

    queue.offers = mem_grow(queue.offers, queue.count + 1,
                            sizeof(*queue.offers));
    queue.offers[queue.count++] = (struct offer){
        arena_copy(arena, text_of(id)), arena_copy(arena, text_of(type)),
        arena_copy(arena, text_of(key)), arena_copy(arena, text_of(payload))};
    observer_record("INSERT INTO offered (place, id) VALUES (%d, %Q)",
                    (int)queue.count, id);
}

static enum status outage(struct diag *diag)
{
    return diag_set(diag, STATUS_UNAVAILABLE, "the connection was lost");
}

static enum fault reach(const char *call, bool writes)
{
    enum fault fault = fault_before(call, writes);

    task_sleep(chance_below(3 * MILLISECOND));
    return fault;
}

static enum status connect_session(void *session,
                                   const struct endpoint *endpoint,
                                   int64_t deadline, struct diag *diag)
{
    (void)deadline, (void)diag;
    *(struct session *)session = (struct session){endpoint, queue.acknowledged};
    return STATUS_OK;
}

/* Plays the payment service of the saga "order". It declines every third order,
 * and answers each resend again. */
static void reply(const struct cloudevent *command, struct arena *arena)
{
    const char *order = arena_string(arena, command->key);
    const char *type = "Voided";
    char id[80];

    if (text_equal(command->type, TEXT_LITERAL("Pay")))
        type = strtol(order, NULL, 10) % 3 == 0 ? "Declined" : "Paid";
    (void)snprintf(id, sizeof(id), "%s/%d", arena_string(arena, command->id),
                   (int)command->resend);
    broker_offer(id, type, order, arena_string(arena, command->payload));
}

static void accept_message(const char *destination,
                           const struct cloudevent *event, struct arena *arena)
{
    observer_record("INSERT INTO received (destination, id, type, key, payload)"
                    " VALUES (%Q, %Q, %Q, %Q, %Q)",
                    destination, arena_string(arena, event->id),
                    arena_string(arena, event->type),
                    arena_string(arena, event->key),
                    arena_string(arena, event->payload));
    if (strcmp(destination, "payments") == 0)
        reply(event, arena);
}

static enum status publish(void *arg, struct transport_batch *batch,
                           struct diag *diag)
{
    const struct session *session = arg;

    for (size_t i = 0; i < batch->count; i++) {
        struct transport_send *send = &batch->sends[i];
        enum fault fault = reach("publishing", true);

        if (fault == FAULT_LOSE_BEFORE)
            return outage(diag);
        if (fault == FAULT_CONFLICT) {
            transport_set_outcome(batch, send, CONNECTOR_REJECTED, "try again");
            continue;
        }
        accept_message(session->endpoint->destination, send->event,
                       batch->arena);
        if (fault_after(fault))
            return transport_timeout(diag);
        transport_set_outcome(batch, send, CONNECTOR_SENT, NULL);
    }
    return STATUS_OK;
}

static enum status receive(void *arg, struct transport_receipt *receipt,
                           struct diag *diag)
{
    struct session *session = arg;
    enum fault fault;

    while (session->next == queue.count &&
           transport_left_ms(session->endpoint, receipt->deadline) > 0)
        task_sleep(20 * MILLISECOND);
    fault = reach("receiving", session->next < queue.count);
    if (fault == FAULT_LOSE_BEFORE || fault_after(fault))
        return outage(diag);
    while (session->next < queue.count && transport_has_room(receipt)) {
        const struct offer *offer = &queue.offers[session->next++];

        transport_add_message(receipt, offer->key, offer->payload);
        transport_add_header(receipt, TEXT_LITERAL("event-id"), offer->id);
        transport_add_header(receipt, TEXT_LITERAL("event-type"), offer->type);
    }
    if (receipt->count > 0)
        observer_record("UPDATE offered SET delivered = 1 WHERE place <= %d",
                        (int)session->next);
    return STATUS_OK;
}

static enum status acknowledge(void *arg, int64_t deadline, struct diag *diag)
{
    const struct session *session = arg;
    enum fault fault = reach("acknowledging", true);

    (void)deadline;
    if (fault == FAULT_LOSE_BEFORE)
        return outage(diag);
    if (session->next > queue.acknowledged)
        queue.acknowledged = session->next;
    return fault_after(fault) ? outage(diag) : STATUS_OK;
}

static enum status measure(void *session, struct transport_backlog *backlog,
                           struct diag *diag)
{
    (void)session, (void)diag;
    backlog->lag = (int64_t)(queue.count - queue.acknowledged);
    return STATUS_OK;
}

const void *module_load(const char *name, const char *package,
                        struct diag *diag)
{
    static const struct transport transport = {
        .binding = CLOUDEVENT_RAW,
        .session_size = sizeof(struct session),
        .connect = connect_session,
        .publish = publish,
        .receive = receive,
        .acknowledge = acknowledge,
        .measure = measure,
    };

    (void)name, (void)package, (void)diag;
    return &transport;
}
