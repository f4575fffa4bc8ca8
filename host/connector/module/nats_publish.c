/*
 * A JetStream publish is a request whose reply confirms storage. Reading the
 * replies here, instead of in the library's callbacks, keeps a batch on one
 * thread.
 */
#include "connector/module/nats_session.h"

#include "base/json.h"

#include <inttypes.h>

#define HEADERS_TOO_LARGE 10097 /* a JetStream error code */

enum status jetstream_listen(struct jetstream *js, struct diag *diag)
{
    natsStatus code = natsInbox_Create(&js->inbox);
    struct buffer subject = BUFFER_EMPTY;

    if (code == NATS_OK) {
        buffer_printf(&subject, "%s.*", js->inbox);
        code = natsConnection_SubscribeSync(&js->subscription, js->connection,
                                            subject.data);
    }
    buffer_free(&subject);
    return jetstream_status(code, diag);
}

static natsStatus send_one(struct jetstream *js,
                           const struct transport_send *send)
{
    const struct wire_message *wire = &send->wire;
    const char *subject = js->endpoint->destination;
    struct buffer text = BUFFER_EMPTY;
    natsMsg *message = NULL;
    natsStatus code;

    buffer_printf(&text, "%s.%" PRIu64, js->inbox, js->sent++);
    code = natsMsg_Create(&message, subject, text.data, wire->body.data,
                          (int)wire->body.len);
    for (size_t i = 0; code == NATS_OK && i < wire->header_count; i++) {
        const char *name = wire->headers[i].name.data;

        code = natsMsgHeader_Set(
            message,
            strcmp(name, "content-type") == 0 ? "ce-datacontenttype" : name,
            wire->headers[i].value.data);
    }
    /* A stream deduplicates across all its subjects and senders. */
    buffer_clear(&text);
    buffer_printf(&text, TEXT_FORMAT " %" PRId64 " " TEXT_FORMAT " %s",
                  TEXT_ARGS(wire_header(wire, "ce-id")), send->event->resend,
                  TEXT_ARGS(wire_header(wire, "ce-source")), subject);
    if (code == NATS_OK)
        code = natsMsgHeader_Set(message, "Nats-Msg-Id", text.data);
    if (code == NATS_OK)
        code = natsConnection_PublishMsg(js->connection, message);
    natsMsg_Destroy(message);
    buffer_free(&text);
    return code;
}

static struct json_value member(struct json_value object, const char *name)
{
    struct json_value value, found = {.kind = JSON_NULL};
    struct buffer scratch = BUFFER_EMPTY;
    struct json_members members;
    struct text key;

    if (object.kind != JSON_OBJECT)
        return found;
    members = json_members_of(object);
    while (json_members_next(&members, &scratch, &key, &value))
        if (text_equal(key, text_of(name)))
            found = value;
    buffer_free(&scratch);
    return found;
}

/* Ordinary subscribers of the subject may reply too; they confirm nothing. */
static void take_reply(struct transport_batch *batch, uint64_t first,
                       const natsMsg *reply)
{
    const char *dot = strrchr(natsMsg_GetSubject(reply), '.');
    uint64_t index = dot != NULL ? strtoull(dot + 1, NULL, 10) - first
                                 : UINT64_MAX;
    struct text body = jetstream_body(reply);
    struct json_value error, number;
    int64_t code;

    if (index >= batch->count || json_check(body, NULL, NULL) != STATUS_OK)
        return;
    error = member(json_first(body), "error");
    number = member(error, "err_code");
    if (number.kind == JSON_NUMBER && json_decode_int64(number, &code)) {
        bool oversize = code == JSStreamMessageExceedsMaximumErr ||
                        code == HEADERS_TOO_LARGE;

        transport_settle(batch, &batch->sends[index],
                         oversize ? CONNECTOR_OVERSIZE : CONNECTOR_OUTAGE,
                         arena_string(batch->arena, error.raw));
    } else if (error.kind == JSON_NULL &&
               member(json_first(body), "stream").kind == JSON_STRING) {
        transport_settle(batch, &batch->sends[index], CONNECTOR_SENT, NULL);
    }
}

enum status jetstream_publish(void *session, struct transport_batch *batch,
                              struct diag *diag)
{
    struct jetstream *js = session;
    uint64_t first = js->sent;
    const char *reason;
    natsStatus code;

    for (size_t i = 0; i < batch->count; i++) {
        if (transport_left_ms(js->endpoint, batch->deadline) == 0)
            return transport_timeout(diag);
        code = send_one(js, &batch->sends[i]);
        if (code == NATS_MAX_PAYLOAD)
            transport_settle(
                batch, &batch->sends[i], CONNECTOR_OVERSIZE,
                "the message exceeds the NATS server's max_payload");
        else if (code != NATS_OK)
            return jetstream_status(code, diag);
    }
    while (batch->unsettled > 0) {
        int ms = transport_slice_ms(js->endpoint, batch->deadline);
        natsMsg *reply = NULL;

        code = natsSubscription_NextMsg(&reply, js->subscription, ms);
        if (code == NATS_OK && natsMsg_IsNoResponders(reply))
            code = NATS_NO_RESPONDERS;
        if (code == NATS_OK)
            take_reply(batch, first, reply);
        natsMsg_Destroy(reply);
        if (code == NATS_NO_RESPONDERS)
            return diag_set(
                diag, STATUS_UNAVAILABLE,
                "no JetStream stream stores this subject; create one");
        if (code == NATS_TIMEOUT &&
            natsConnection_GetLastError(js->connection, &reason) ==
                NATS_NOT_PERMITTED)
            return jetstream_status(NATS_NOT_PERMITTED, diag);
        if (code != NATS_OK && (code != NATS_TIMEOUT || ms == 0))
            return jetstream_status(code, diag);
    }
    return STATUS_OK;
}
