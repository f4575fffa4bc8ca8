/*
 * Any message can be decoded and verified safely, and an event survives being
 * encoded again. The input's first line is the body, and is also tried as a
 * broker URL. In each further line, the first byte selects a header.
 */
#include "base/json.h"
#include "driver/net/endpoint.h"
#include "driver/net/webhook.h"

#include <stdlib.h>

#define HEADERS_MAX 16

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static struct text next_line(struct text *rest, struct arena *arena)
{
    const char *end = rest->len > 0 ? memchr(rest->data, '\n', rest->len)
                                    : NULL;
    struct text line = {rest->data,
                        end != NULL ? (size_t)(end - rest->data) : rest->len};

    rest->data += line.len + (end != NULL);
    rest->len -= line.len + (end != NULL);
    return arena_copy(arena, line);
}

static void round_trip(const struct cloudevent *event,
                       enum cloudevent_binding binding, struct arena *arena)
{
    struct wire_message message;
    struct cloudevent back;
    struct diag diag;

    if (cloudevent_encode(event, binding, arena, &message, &diag) != STATUS_OK)
        return;
    if (cloudevent_decode(&message, arena, &back, &diag) != STATUS_OK ||
        !text_equal(event->id, back.id) ||
        !text_equal(event->type, back.type) || event->time_us != back.time_us ||
        event->hlc != back.hlc)
        abort();
}

static void resolve(const char *rest)
{
    struct connector_broker broker = {.name = "kafka"};
    const struct connector_settings settings = {.brokers = &broker,
                                                .broker_count = 1};
    const struct connector_target target = {.address = "kafka:t"};
    struct endpoint endpoint = {.port = 0};
    struct buffer url = BUFFER_EMPTY;

    buffer_printf(&url, "kafka://%s", rest);
    broker.url = url.data;
    if (endpoint_resolve(&endpoint, &settings, &target, NULL) == STATUS_OK &&
        endpoint.servers == NULL)
        abort();
    arena_free(&endpoint.arena);
    buffer_free(&url);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const char *const names[] = {"ce-id",
                                        "ce_type",
                                        "ce-time",
                                        "ce_hlc",
                                        "content-type",
                                        "webhook-id",
                                        "webhook-timestamp",
                                        "webhook-signature",
                                        "svix-id",
                                        "svix-timestamp",
                                        "svix-signature",
                                        "stripe-signature",
                                        "x-hub-signature-256",
                                        "x-shopify-hmac-sha256",
                                        "ce_source",
                                        "event-id",
                                        "forze_hlc"};
    struct text rest = {(const char *)data, size}, line;
    struct arena arena = ARENA_EMPTY;
    struct wire_header headers[HEADERS_MAX];
    struct wire_message message = {.headers = headers,
                                   .body = next_line(&rest, &arena)};
    struct cloudevent event;
    struct diag diag;

    while (message.header_count < HEADERS_MAX &&
           (line = next_line(&rest, &arena)).len > 0)
        headers[message.header_count++] = (struct wire_header){
            text_of(names[line.data[0] == '~' ? 16 : line.data[0] & 15]),
            {line.data + 1, line.len - 1}};
    if (cloudevent_decode(&message, &arena, &event, &diag) == STATUS_OK) {
        round_trip(&event, CLOUDEVENT_STRUCTURED, &arena);
        round_trip(&event, CLOUDEVENT_HEADERS, &arena);
        round_trip(&event, CLOUDEVENT_RAW, &arena);
        event.content_type = wire_header(&message, "content-type");
        if (cloudevent_check_content(&event) == NULL)
            round_trip(&event, CLOUDEVENT_STRUCTURED, &arena);
    }
    for (enum webhook_scheme scheme = 0; scheme <= WEBHOOK_SHOPIFY; scheme++)
        if (webhook_verify(scheme, "whsec_b2xkb2xkb2xkb2xkb2xkb2xk", &message,
                           0, &diag) == STATUS_OK)
            abort();
    resolve(message.body.data);
    arena_free(&arena);
    return 0;
}
