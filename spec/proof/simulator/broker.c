#include "broker.h"

#include "awkward.h"
#include "base/json.h"
#include "base/memory.h"
#include "base/module.h"
#include "chance.h"
#include "driver/net/transport.h"
#include "fault.h"
#include "observer.h"
#include "task.h"
#include "trace.h"

#include <stdlib.h>

#define ERROR_CHARS 100

struct offer {
    struct text id;
    struct draft draft;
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

void broker_offer(const char *id, const struct draft *draft)
{
    queue.offers = mem_grow(queue.offers, queue.count + 1,
                            sizeof(*queue.offers));
    queue.offers[queue.count++] = (struct offer){
        arena_copy(&queue.arena, text_of(id)), *draft};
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
 * and answers each resend again. A reply has the command's members. */
static void reply(const struct cloudevent *command, struct arena *arena)
{
    struct draft draft = {.type = "Voided",
                          .key = arena_string(&queue.arena, command->key)};
    struct json_value n;
    char id[80];

    if (!json_find(json_first(command->payload), TEXT_LITERAL("n"), &n))
        trace_fail("a command has no number");
    draft.n = (int)strtol(n.raw.data, NULL, 10);
    if (text_equal(command->type, TEXT_LITERAL("Pay")))
        draft.type = draft.n % 3 == 0 ? "Declined" : "Paid";
    /* A draft lacks the closing brace. */
    buffer_append(&draft.payload, command->payload.data,
                  command->payload.len - 1);
    draft_add_awkward(&draft.metadata);
    draft_finish(&draft);
    (void)snprintf(id, sizeof(id), "%s/%d", arena_string(arena, command->id),
                   (int)command->resend);
    broker_offer(id, &draft);
}

static void reject(struct transport_batch *batch, struct transport_send *send)
{
    const char *error = awkward_text(ERROR_CHARS, AWKWARD_NO_NUL).data;

    observer_record("INSERT INTO broker_errors VALUES (%Q)", error);
    transport_set_outcome(batch, send, CONNECTOR_REJECTED, error);
}

static void accept_message(const char *destination,
                           const struct cloudevent *event, struct arena *arena)
{
    observer_record(
        "INSERT INTO received VALUES (NULL, %Q, %Q, %Q, %Q, %Q, %Q)",
        destination, arena_string(arena, event->id),
        arena_string(arena, event->type), arena_string(arena, event->key),
        arena_string(arena, event->payload),
        arena_string(arena, event->metadata));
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
            reject(batch, send);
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
        const struct draft *draft = &offer->draft;

        transport_add_message(receipt, text_of(draft->key),
                              buffer_text(&draft->payload));
        transport_add_header(receipt, TEXT_LITERAL("event-id"), offer->id);
        transport_add_header(receipt, TEXT_LITERAL("event-type"),
                             text_of(draft->type));
        if (draft->metadata.len > 0)
            transport_add_header(receipt, TEXT_LITERAL("ce_metadata"),
                                 buffer_text(&draft->metadata));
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
