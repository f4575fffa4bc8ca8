#include "driver/net/cloudevent.h"

#include "base/clock.h"
#include "base/json.h"
#include "base/json_member.h"
#include "driver/net/headers.h"

#include <ctype.h>
#include <inttypes.h>
#include <sodium.h>
#include <stdio.h>

#define STRUCTURED_TYPE  "application/cloudevents+json"
#define CONTENT_TYPE_MAX 255 /* the limit of RabbitMQ */

enum attribute_kind { ATTRIBUTE_TEXT, ATTRIBUTE_TIME, ATTRIBUTE_NUMBER };

struct attribute {
    const char *names[4]; /* by enum cloudevent_binding */
    size_t offset;
    enum attribute_kind kind;
};

/* clang-format off */
#define NAMES(name) {name, "ce-" name, "ce_" name, "ce-" name}
#define ATTRIBUTE(name, field, kind)                                           \
    {NAMES(name), offsetof(struct cloudevent, field), ATTRIBUTE_##kind}
/* clang-format on */

static const char *const SPECVERSION[] = NAMES("specversion");
static const struct attribute ATTRIBUTES[] = {
    ATTRIBUTE("id", id, TEXT),
    ATTRIBUTE("source", source, TEXT),
    ATTRIBUTE("type", type, TEXT),
    ATTRIBUTE("time", time_us, TIME),
    ATTRIBUTE("subject", subject, TEXT),
    ATTRIBUTE("partitionkey", key, TEXT),
    ATTRIBUTE("revision", revision, TEXT),
    ATTRIBUTE("traceparent", traceparent, TEXT),
    ATTRIBUTE("hlc", hlc, NUMBER),
    ATTRIBUTE("correlationid", correlation_id, TEXT),
    ATTRIBUTE("causationid", causation_id, TEXT),
    ATTRIBUTE("tenantid", tenant_id, TEXT),
    ATTRIBUTE("executionid", execution_id, TEXT),
    ATTRIBUTE("resend", resend, NUMBER),
    ATTRIBUTE("metadata", metadata, TEXT),
};
#define ATTRIBUTE_COUNT (sizeof(ATTRIBUTES) / sizeof(ATTRIBUTES[0]))

/* Headers of senders that do not use CloudEvents, in order of preference. */
static const struct {
    const char *header, *attribute;
} FALLBACKS[] = {
    {"event-id", "id"},    {"webhook-id", "id"},
    {"id", "id"},          {"message-id", "id"},
    {"nats-msg-id", "id"}, {"event-type", "type"},
    {"type", "type"},      {"traceparent", "traceparent"},
};

static struct text content_type(const struct cloudevent *event)
{
    return event->content_type.len > 0 ? event->content_type
                                       : TEXT_LITERAL("application/json");
}

bool cloudevent_is_json(const struct cloudevent *event)
{
    const struct text type = content_type(event);
    size_t end = 0;

    while (end < type.len && type.data[end] != ';' && type.data[end] != ' ')
        end++;
    return end > 5 && (strncasecmp(type.data + end - 5, "/json", 5) == 0 ||
                       strncasecmp(type.data + end - 5, "+json", 5) == 0);
}

const char *cloudevent_check_content(const struct cloudevent *event)
{
    const struct text type = content_type(event);
    bool valid = type.len <= CONTENT_TYPE_MAX && type.data[0] != ' ' &&
                 memchr(type.data, '/', type.len) != NULL;

    for (size_t i = 0; valid && i < type.len; i++)
        valid = type.data[i] >= ' ' && type.data[i] <= '~';
    if (!valid)
        return "the content type must be like application/avro, in at most 255 "
               "printable ASCII characters";
    if (cloudevent_is_json(event) &&
        json_check(event->payload, NULL, NULL) != STATUS_OK)
        return "the payload is not valid JSON; for another format, declare the "
               "outbox's content_type";
    return NULL;
}

/* --- encoding ------------------------------------------------------------ */

/* Numbers are written as strings, because a CloudEvents integer has 32 bits. */
static struct text attribute_text(const struct attribute *attribute,
                                  const struct cloudevent *event,
                                  char scratch[CLOCK_TEXT_SIZE])
{
    const void *field = (const char *)event + attribute->offset;
    const int64_t *number = field;

    if (attribute->kind == ATTRIBUTE_TEXT)
        return *(const struct text *)field;
    if (*number == 0)
        return TEXT_NONE;
    if (attribute->kind == ATTRIBUTE_TIME)
        clock_format(*number, scratch);
    else
        (void)snprintf(scratch, CLOCK_TEXT_SIZE, "%" PRId64, *number);
    return text_of(scratch);
}

struct text cloudevent_escape(struct text value, struct arena *arena)
{
    char *out = arena_alloc(arena, 3 * value.len + 1);
    size_t len = 0;

    for (size_t i = 0; i < value.len; i++) {
        unsigned char c = (unsigned char)value.data[i];

        if (c > ' ' && c <= '~' && c != '"' && c != '%') {
            out[len++] = (char)c;
            continue;
        }
        out[len++] = '%';
        out[len++] = "0123456789ABCDEF"[c >> 4];
        out[len++] = "0123456789ABCDEF"[c & 15];
    }
    out[len] = '\0';
    return (struct text){out, len};
}

static struct text base64_of(struct text bytes, struct arena *arena)
{
    const int variant = sodium_base64_VARIANT_ORIGINAL;
    const size_t size = sodium_base64_encoded_len(bytes.len, variant);

    return text_of(sodium_bin2base64(arena_alloc(arena, size), size,
                                     (const unsigned char *)bytes.data,
                                     bytes.len, variant));
}

static struct text envelope(const struct cloudevent *event, struct arena *arena)
{
    struct buffer json = BUFFER_EMPTY;
    char scratch[CLOCK_TEXT_SIZE];
    bool first = false;
    struct text copy;

    buffer_reserve(&json, event->payload.len + 512);
    buffer_append_string(&json, "{\"specversion\":\"1.0\"");
    for (size_t i = 0; i < ATTRIBUTE_COUNT; i++) {
        struct text value = attribute_text(&ATTRIBUTES[i], event, scratch);

        if (value.len > 0)
            json_member_text(&json, &first, ATTRIBUTES[i].names[0], value);
    }
    json_member_text(&json, &first, "datacontenttype", content_type(event));
    if (cloudevent_is_json(event)) {
        buffer_append_string(&json, ",\"data\":");
        buffer_append_text(&json, event->payload);
    } else {
        json_member_text(&json, &first, "data_base64",
                         base64_of(event->payload, arena));
    }
    buffer_append_char(&json, '}');
    copy = arena_copy(arena, buffer_text(&json));
    buffer_free(&json);
    return copy;
}

enum status cloudevent_encode(const struct cloudevent *event,
                              enum cloudevent_binding binding,
                              struct arena *arena, struct wire_message *out,
                              struct diag *diag)
{
    bool structured = binding == CLOUDEVENT_STRUCTURED;
    size_t room = (structured ? 2 : ATTRIBUTE_COUNT + 3) +
                  (event->headers.len > 0 ? 3 * HEADERS_MAX : 0);
    struct wire_header *headers = arena_alloc(arena, room * sizeof(*headers));
    size_t count = 0;

    if (structured && cloudevent_is_json(event) &&
        json_check(event->payload, NULL, diag) != STATUS_OK)
        return diag_wrap(diag, "the payload is not JSON");
    headers[count++] = (struct wire_header){
        TEXT_LITERAL("content-type"),
        structured ? TEXT_LITERAL(STRUCTURED_TYPE)
                   : arena_copy(arena, content_type(event))};
    /* Tracing libraries read the plain header. */
    if (event->traceparent.len > 0)
        headers[count++] = (struct wire_header){
            TEXT_LITERAL("traceparent"),
            cloudevent_escape(event->traceparent, arena)};
    if (!structured)
        headers[count++] = (struct wire_header){text_of(SPECVERSION[binding]),
                                                TEXT_LITERAL("1.0")};
    for (size_t i = 0; !structured && i < ATTRIBUTE_COUNT; i++) {
        char scratch[CLOCK_TEXT_SIZE];
        struct text value = attribute_text(&ATTRIBUTES[i], event, scratch);

        if (value.len > 0)
            headers[count++] = (struct wire_header){
                text_of(ATTRIBUTES[i].names[binding]),
                binding == CLOUDEVENT_HEADERS ? cloudevent_escape(value, arena)
                                              : arena_copy(arena, value)};
    }
    if (event->headers.len > 0)
        headers_append(event->headers, arena, headers, &count);
    *out = (struct wire_message){
        .headers = headers,
        .header_count = count,
        .key = event->key.len > 0 ? event->key : event->id,
        .body = structured ? envelope(event, arena) : event->payload,
    };
    return STATUS_OK;
}

/* --- decoding ------------------------------------------------------------ */

static bool strip_prefix(struct text *text, const char *prefix)
{
    size_t len = strlen(prefix);

    if (text->len < len || strncasecmp(text->data, prefix, len) != 0)
        return false;
    text->data += len;
    text->len -= len;
    return true;
}

/* The first value of an attribute wins; unknown attributes are ignored. */
static void offer(struct text *values, struct text name, struct text value)
{
    for (size_t i = 0; value.len > 0 && i < ATTRIBUTE_COUNT; i++) {
        struct text rest = name;

        if (values[i].len == 0 && strip_prefix(&rest, ATTRIBUTES[i].names[0]) &&
            rest.len == 0) {
            values[i] = value;
            return;
        }
    }
}

/* A stray % is kept, because several SDKs do not encode their values. */
static struct text percent_decode(struct text value, struct arena *arena)
{
    unsigned char *out = arena_alloc(arena, value.len + 1);
    const char *at = value.data, *end = text_end(value);
    bool quoted = value.len >= 2 && at[0] == '"' && end[-1] == '"';
    size_t len = 0;

    if (quoted) {
        at++;
        end--;
    }
    for (; at != end; at++, len++) {
        if (quoted && *at == '\\' && end - at > 1)
            at++;
        if (*at == '%' && end - at > 2 &&
            sodium_hex2bin(out + len, 1, at + 1, 2, NULL, NULL, NULL) == 0)
            at += 2;
        else
            out[len] = (unsigned char)*at;
    }
    return (struct text){(const char *)out, len};
}

static void read_headers(const struct wire_message *message,
                         struct arena *arena, struct text *values)
{
    for (size_t i = 0; i < message->header_count; i++) {
        struct text name = message->headers[i].name;
        struct text value = message->headers[i].value;

        if (strip_prefix(&name, "ce-"))
            offer(values, name, percent_decode(value, arena));
        else if (strip_prefix(&name, "ce_") ||
                 strip_prefix(&name, "cloudEvents_") ||
                 strip_prefix(&name, "cloudEvents:"))
            offer(values, name, value);
    }
}

static struct text member_text(struct json_value value, struct arena *arena)
{
    struct buffer decoded = BUFFER_EMPTY;
    struct text copy;

    if (value.kind != JSON_STRING)
        return value.kind == JSON_NULL ? TEXT_NONE : value.raw;
    json_decode_string(value, &decoded);
    copy = arena_copy(arena, buffer_text(&decoded));
    buffer_free(&decoded);
    return copy;
}

static enum status read_envelope(struct text body, struct arena *arena,
                                 struct text *values, struct text *payload,
                                 struct diag *diag)
{
    struct buffer scratch = BUFFER_EMPTY;
    struct text name, base64 = TEXT_NONE;
    struct json_members members;
    struct json_value value;
    void *bytes;

    if (json_check(body, NULL, diag) != STATUS_OK)
        return diag_wrap(diag, "the CloudEvents envelope is not JSON");
    if (json_first(body).kind != JSON_OBJECT)
        return diag_set(diag, STATUS_INVALID,
                        "the CloudEvents envelope is not a JSON object");
    *payload = TEXT_LITERAL("{}");
    members = json_members_of(json_first(body));
    while (json_members_next(&members, &scratch, &name, &value)) {
        if (text_equal(name, TEXT_LITERAL("data")))
            *payload = value.raw;
        else if (text_equal(name, TEXT_LITERAL("data_base64")))
            base64 = member_text(value, arena);
        else
            offer(values, name, member_text(value, arena));
    }
    buffer_free(&scratch);
    if (base64.data == NULL)
        return STATUS_OK;
    payload->data = bytes = arena_alloc(arena, base64.len + 1);
    if (sodium_base642bin(bytes, base64.len, base64.data, base64.len, NULL,
                          &payload->len, NULL,
                          sodium_base64_VARIANT_ORIGINAL) != 0)
        return diag_set(diag, STATUS_INVALID, "data_base64 is not base64");
    return STATUS_OK;
}

/* Senders on NATS may omit the content type of an envelope. */
static bool is_structured(const struct wire_message *message)
{
    struct text type = wire_header(message, "content-type"), name;
    struct buffer scratch = BUFFER_EMPTY;
    struct json_members members;
    struct json_value value;
    bool found = false;

    if (type.data != NULL)
        return strip_prefix(&type, STRUCTURED_TYPE);
    for (int binding = CLOUDEVENT_HEADERS; binding <= CLOUDEVENT_AMQP;
         binding++)
        if (wire_header(message, SPECVERSION[binding]).data != NULL)
            return false;
    if (json_check(message->body, NULL, NULL) != STATUS_OK ||
        json_first(message->body).kind != JSON_OBJECT)
        return false;
    members = json_members_of(json_first(message->body));
    while (!found && json_members_next(&members, &scratch, &name, &value))
        found = text_equal(name, TEXT_LITERAL("specversion"));
    buffer_free(&scratch);
    return found;
}

static bool is_text(struct text value)
{
    return value.len > 0 && text_utf8_valid(value) &&
           memchr(value.data, '\0', value.len) == NULL;
}

static enum status store(const struct attribute *attribute, struct text value,
                         struct cloudevent *event, struct diag *diag)
{
    void *field = (char *)event + attribute->offset;

    if (!is_text(value))
        return diag_set(diag, STATUS_INVALID, "must be UTF-8 without NUL");
    if (attribute->kind == ATTRIBUTE_TIME)
        return clock_parse(value, field, diag);
    if (attribute->kind == ATTRIBUTE_TEXT)
        *(struct text *)field = value;
    else if (!isdigit((unsigned char)value.data[0]) ||
             json_check(value, NULL, NULL) != STATUS_OK ||
             !json_decode_int64(json_first(value), field))
        return diag_set(diag, STATUS_INVALID,
                        "must be a non-negative 64-bit integer");
    return STATUS_OK;
}

/* Reads MILLISECONDS.COUNTER. Any other text gives 0: a header that only
 * improves the order is no reason to refuse a message. */
static int64_t dotted_stamp(struct text text)
{
    static const int64_t limits[] = {INT64_MAX >> 16, 0xffff};
    int64_t parts[] = {0, 0};
    size_t part = 0;

    for (size_t i = 0; i < text.len; i++) {
        if (text.data[i] == '.' && part == 0 && i > 0 && i + 1 < text.len) {
            part = 1;
            continue;
        }
        parts[part] = parts[part] * 10 + (text.data[i] - '0');
        if (!isdigit((unsigned char)text.data[i]) || parts[part] > limits[part])
            return 0;
    }
    return part == 1 ? parts[0] * 0x10000 + parts[1] : 0;
}

enum status cloudevent_decode(const struct wire_message *message,
                              struct arena *arena, struct cloudevent *out,
                              struct diag *diag)
{
    struct text values[ATTRIBUTE_COUNT] = {{NULL, 0}};

    *out = (struct cloudevent){.payload = message->body};
    if (!is_structured(message))
        read_headers(message, arena, values);
    else if (read_envelope(message->body, arena, values, &out->payload, diag) !=
             STATUS_OK)
        return STATUS_INVALID;
    for (size_t i = 0; i < sizeof(FALLBACKS) / sizeof(FALLBACKS[0]); i++)
        offer(values, text_of(FALLBACKS[i].attribute),
              wire_header(message, FALLBACKS[i].header));
    /* A binary record key is valid in Kafka, but cannot be an ordering key. */
    if (is_text(message->key))
        offer(values, TEXT_LITERAL("partitionkey"), message->key);
    for (size_t i = 0; i < ATTRIBUTE_COUNT; i++)
        if (values[i].len > 0 &&
            store(&ATTRIBUTES[i], values[i], out, diag) != STATUS_OK)
            return diag_wrap(diag, "attribute %s", ATTRIBUTES[i].names[0]);
    if (out->hlc == 0)
        out->hlc = dotted_stamp(wire_header(message, "forze_hlc"));
    return STATUS_OK;
}
