#include "feature/inbox/inbox_webhook.h"

#include "driver/net/webhook.h"
#include "model/outgoing.h"

#include <sodium.h>

#define FORM_FIELD "payload="

/* The message's identity comes from the signed parts only. Otherwise a replay
 * with a changed header would count as a new message. */
static enum status read_standard(struct text signed_id,
                                 const struct wire_message *request,
                                 struct arena *arena,
                                 struct cloudevent *attributes,
                                 struct diag *diag)
{
    const struct wire_header id = {TEXT_LITERAL("webhook-id"), signed_id};
    const struct wire_message covered = {
        .headers = &id, .header_count = 1, .body = request->body};
    struct cloudevent trusted;
    enum status status = cloudevent_decode(&covered, arena, &trusted, diag);

    if (trusted.type.data != NULL) { /* the body is an envelope */
        if (trusted.traceparent.data == NULL)
            trusted.traceparent = attributes->traceparent;
        *attributes = trusted;
    }
    attributes->id = trusted.id;
    attributes->source = trusted.source;
    attributes->resend = trusted.resend;
    if (attributes->type.data == NULL) /* as Standard Webhooks suggests */
        attributes->type = outgoing_member(arena, request->body, "type");
    return status;
}

/* GitHub's default content type wraps the JSON in a form. */
static struct text unwrap_form(struct text body, struct arena *arena)
{
    size_t at = strlen(FORM_FIELD), len = 0;
    unsigned char *out;

    if (body.len < at || memcmp(body.data, FORM_FIELD, at) != 0)
        return body;
    out = arena_alloc(arena, body.len);
    for (; at < body.len; at++, len++) {
        if (body.data[at] == '%' && body.len - at > 2 &&
            sodium_hex2bin(out + len, 1, body.data + at + 1, 2, NULL, NULL,
                           NULL) == 0)
            at += 2;
        else
            out[len] = body.data[at] == '+' ? ' '
                                            : (unsigned char)body.data[at];
    }
    return (struct text){(const char *)out, len};
}

static struct text github_type(const struct wire_message *request,
                               struct text payload, struct arena *arena)
{
    struct text type = wire_header(request, "X-GitHub-Event");
    struct text action = outgoing_member(arena, payload, "action");
    struct buffer both = BUFFER_EMPTY;

    if (type.len == 0 || action.len == 0)
        return type;
    buffer_printf(&both, TEXT_FORMAT "." TEXT_FORMAT, TEXT_ARGS(type),
                  TEXT_ARGS(action));
    type = arena_copy(arena, buffer_text(&both));
    buffer_free(&both);
    return type;
}

/* Reads the attributes of a service's webhook. GitHub and Shopify do not sign
 * their ids. The body cannot serve as an id, because different events can have
 * the same body. */
static struct cloudevent read_service(enum webhook_scheme scheme,
                                      const struct wire_message *request,
                                      struct arena *arena)
{
    struct cloudevent event = {.payload = request->body};

    if (scheme == WEBHOOK_GITHUB) {
        event.payload = unwrap_form(request->body, arena);
        event.id = wire_header(request, "X-GitHub-Delivery");
        event.type = github_type(request, event.payload, arena);
    } else if (scheme == WEBHOOK_SHOPIFY) {
        event.id = wire_header(request, "X-Shopify-Webhook-Id");
        event.type = wire_header(request, "X-Shopify-Topic");
        event.source = wire_header(request, "X-Shopify-Shop-Domain");
    } else {
        event.id = outgoing_member(arena, event.payload, "id");
        event.type = outgoing_member(arena, event.payload, "type");
    }
    return event;
}

enum status inbox_webhook_read(const char *signature,
                               const struct wire_message *request,
                               struct arena *arena,
                               struct cloudevent *attributes, struct diag *diag)
{
    enum webhook_scheme scheme = webhook_scheme(signature);
    struct cloudevent event;

    if (scheme == WEBHOOK_STANDARD || scheme == WEBHOOK_SVIX)
        return read_standard(webhook_id(scheme, request), request, arena,
                             attributes, diag);
    event = read_service(scheme, request, arena);
    if (!text_utf8_valid(event.id) || !text_utf8_valid(event.type) ||
        !text_utf8_valid(event.source))
        return diag_set(diag, STATUS_INVALID,
                        "the id, type and source must be UTF-8");
    /* host:deliver sends the id and type in the same way as for any other
     * inbox. */
    if (event.id.len == 0)
        event.id = attributes->id;
    if (event.type.len == 0)
        event.type = attributes->type;
    event.traceparent = attributes->traceparent;
    *attributes = event;
    return STATUS_OK;
}
