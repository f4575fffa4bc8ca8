/*
 * A JetStream publish is a request whose reply confirms storage.
 */
#include "driver/net/module/nats_session.h"

#include <inttypes.h>

#define NO_RESPONDERS 503
/* JetStream's error codes */
#define MESSAGE_TOO_LARGE 10054
#define HEADERS_TOO_LARGE 10097

static bool contains(struct text text, const char *bytes)
{
    for (; text.len > 0 && *bytes != '\0'; bytes++)
        if (memchr(text.data, *bytes, text.len) != NULL)
            return true;
    return false;
}

/* Returns false if a header would break the lines of the protocol. */
static bool write_headers(const struct transport_send *send,
                          const char *subject, struct buffer *out)
{
    const struct wire_message *wire = &send->wire;

    buffer_clear(out);
    buffer_append_string(out, "NATS/1.0\r\n");
    for (size_t i = 0; i < wire->header_count; i++) {
        struct text name = wire->headers[i].name;

        if (contains(name, ": \t\r\n") ||
            contains(wire->headers[i].value, "\r\n"))
            return false;
        if (text_equal(name, TEXT_LITERAL("content-type")))
            name = TEXT_LITERAL("ce-datacontenttype");
        buffer_printf(out, TEXT_FORMAT ": " TEXT_FORMAT "\r\n", TEXT_ARGS(name),
                      TEXT_ARGS(wire->headers[i].value));
    }
    /* A stream deduplicates across all its subjects and senders, so the id
     * includes the source and the subject. */
    if (wire_header(wire, "Nats-Msg-Id").data == NULL)
        buffer_printf(
            out,
            "Nats-Msg-Id: " TEXT_FORMAT " %" PRId64 " " TEXT_FORMAT " %s\r\n",
            TEXT_ARGS(wire_header(wire, "ce-id")), send->event->resend,
            TEXT_ARGS(wire_header(wire, "ce-source")), subject);
    buffer_append_string(out, "\r\n");
    return true;
}

/* Uses one token per message, so that a token identifies its message. */
static void queue_all(struct nats_link *link, struct transport_batch *batch)
{
    const char *subject = link->endpoint->destination;
    struct buffer headers = BUFFER_EMPTY;

    for (size_t i = 0; i < batch->count; i++) {
        struct transport_send *send = &batch->sends[i];

        if (!write_headers(send, subject, &headers))
            transport_set_outcome(
                batch, send, CONNECTOR_REJECTED,
                "a NATS header cannot contain a line break, and "
                "its name cannot contain a colon or a space");
        else if ((int64_t)(headers.len + send->wire.body.len) >
                 link->max_payload)
            transport_set_outcome(
                batch, send, CONNECTOR_OVERSIZE,
                "the message exceeds the NATS server's max_payload");
        if (send->has_outcome)
            link->token++;
        else
            nats_link_queue(link, text_of(subject), buffer_text(&headers),
                            send->wire.body, true);
    }
    buffer_free(&headers);
}

/* Ordinary subscribers of the subject may reply too; they confirm nothing. */
static void take_reply(struct transport_batch *batch,
                       struct transport_send *send, struct text body)
{
    struct json_value reply, error;
    int64_t code;

    if (json_check(body, NULL, NULL) != STATUS_OK)
        return;
    reply = json_first(body);
    error = nats_link_member(reply, "error");
    code = nats_link_integer(error, "err_code");
    if (code != 0)
        transport_set_outcome(batch, send,
                              code == MESSAGE_TOO_LARGE ||
                                      code == HEADERS_TOO_LARGE
                                  ? CONNECTOR_OVERSIZE
                                  : CONNECTOR_OUTAGE,
                              arena_string(batch->arena, error.raw));
    else if (error.kind == JSON_NULL &&
             nats_link_member(reply, "stream").kind == JSON_STRING)
        transport_set_outcome(batch, send, CONNECTOR_SENT, NULL);
}

/* An idle publisher answers no pings, so the server closes its connection after
 * some minutes. That is not an outage. */
static enum status revive(struct nats_link *link, int64_t deadline,
                          struct diag *diag)
{
    const struct endpoint *endpoint = link->endpoint;
    int64_t limit = clock_monotonic() + CONNECTOR_CONNECT_US;
    struct nats_frame late;
    enum status status;

    while ((status = nats_link_read(link, 0, &late, diag)) == STATUS_OK)
        continue;
    if (status == STATUS_BUSY)
        return STATUS_OK;
    nats_link_close(link);
    status = nats_link_open(link, endpoint, deadline < limit ? deadline : limit,
                            diag);
    return status == STATUS_OK ? STATUS_OK : STATUS_UNAVAILABLE;
}

enum status jetstream_publish(void *session, struct transport_batch *batch,
                              struct diag *diag)
{
    struct nats_link *link = &((struct jetstream *)session)->link;
    enum status status = revive(link, batch->deadline, diag);
    int64_t first = link->token + 1;

    if (status != STATUS_OK)
        return status;
    queue_all(link, batch);
    status = nats_link_flush(link, batch->deadline, diag);
    while (status == STATUS_OK && batch->outstanding > 0) {
        struct nats_frame reply;
        int64_t token;

        status = nats_link_read(link, batch->deadline, &reply, diag);
        token = status == STATUS_OK ? nats_link_token(link, &reply) : 0;
        if (token < first || token > link->token)
            continue;
        if (nats_protocol_status(reply.headers) == NO_RESPONDERS)
            return diag_set(
                diag, STATUS_UNAVAILABLE,
                "no JetStream stream stores this subject; create one");
        take_reply(batch, &batch->sends[token - first], reply.body);
    }
    return status;
}
