#include "driver/net/module/mongodb_document.h"

#include "base/clock.h"
#include "base/json.h"

#include <ctype.h>
#include <stdlib.h>

static struct text row_id(const bson_t *document, struct arena *arena)
{
    bson_t wrapper = BSON_INITIALIZER;
    bson_iter_t field;
    struct text id;

    if (bson_iter_init_find(&field, document, "_id"))
        bson_append_iter(&wrapper, NULL, 0, &field);
    id = arena_copy(arena, (struct text){(const char *)bson_get_data(&wrapper),
                                         wrapper.len});
    bson_destroy(&wrapper);
    return id;
}

bson_t *mongodb_document_filter(const struct text *ids, size_t count)
{
    bson_t list = BSON_INITIALIZER, *filter;

    for (size_t i = 0; i < count; i++) {
        bson_iter_t field;
        char index[24];

        (void)snprintf(index, sizeof(index), "%zu", i);
        if (bson_iter_init_from_data(&field, (const uint8_t *)ids[i].data,
                                     ids[i].len) &&
            bson_iter_next(&field))
            bson_append_iter(&list, index, -1, &field);
    }
    filter = BCON_NEW("_id", "{", "$in", BCON_ARRAY(&list), "}");
    bson_destroy(&list);
    return filter;
}

/* Appends the fewest digits that are read back as the same double. */
static void write_double(double value, struct buffer *out)
{
    char text[32];

    for (int digits = 15; digits <= 17; digits++) {
        (void)snprintf(text, sizeof(text), "%.*g", digits, value);
        if (strtod(text, NULL) == value)
            break;
    }
    buffer_printf(out, "%s%s", text, strpbrk(text, ".e") == NULL ? ".0" : "");
}

/* libbson prints 20 digits, which turns 19.99 into 19.989999999999998437. */
static struct text shorten_doubles(struct text json, struct arena *arena)
{
    struct buffer out = BUFFER_EMPTY;
    const char *at = json.data, *end = text_end(json);

    while (at < end) {
        struct text token = {at, 1};

        if (*at == '"' || isdigit((unsigned char)*at))
            token = json_first((struct text){at, (size_t)(end - at)}).raw;
        if (isdigit((unsigned char)*at) && strspn(at, "0123456789") < token.len)
            write_double(strtod(at, NULL), &out);
        else
            buffer_append_text(&out, token);
        at += token.len;
    }
    json = arena_copy(arena, buffer_text(&out));
    buffer_free(&out);
    return json;
}

/* libbson converts only whole documents, so the value gets a wrapper. Ids and
 * keys keep libbson's digits, because receivers have stored them. */
static struct text as_json(const bson_iter_t *field, struct arena *arena)
{
    bool is_payload = strcmp(bson_iter_key(field), "payload") == 0;
    bson_t wrapper = BSON_INITIALIZER;
    struct text text = TEXT_NONE;
    size_t len, before = strlen("{ \"v\" : "), after = strlen(" }");
    char *json;

    bson_append_iter(&wrapper, "v", 1, field);
    json = bson_as_relaxed_extended_json(&wrapper, &len);
    if (json != NULL && len > before + after)
        text = (struct text){json + before, len - before - after};
    text = text.data != NULL && is_payload ? shorten_doubles(text, arena)
                                           : arena_copy(arena, text);
    bson_free(json);
    bson_destroy(&wrapper);
    return text;
}

/* Strings stay as they are, ids get their usual form, and the rest is JSON. */
static struct text text_field(const bson_t *document, const char *name,
                              struct arena *arena)
{
    char id[UUID_TEXT_LEN + 1];
    const bson_value_t *v;
    bson_iter_t field;
    struct uuid uuid;

    if (!bson_iter_init_find(&field, document, name) ||
        BSON_ITER_HOLDS_NULL(&field))
        return TEXT_NONE;
    v = bson_iter_value(&field);
    if (v->value_type == BSON_TYPE_UTF8) {
        struct text text = {v->value.v_utf8.str, v->value.v_utf8.len};

        return text_utf8_valid(text) ? text : TEXT_NONE;
    }
    if (v->value_type == BSON_TYPE_OID) {
        bson_oid_to_string(&v->value.v_oid, id);
    } else if (v->value_type == BSON_TYPE_BINARY &&
               v->value.v_binary.data_len == sizeof(uuid.bytes)) {
        memcpy(uuid.bytes, v->value.v_binary.data, sizeof(uuid.bytes));
        uuid_format(&uuid, id);
    } else {
        return as_json(&field, arena);
    }
    return arena_copy(arena, text_of(id));
}

static int64_t count_field(const bson_t *document, const char *name)
{
    bson_iter_t field;
    int64_t value = bson_iter_init_find(&field, document, name)
                        ? bson_iter_as_int64(&field)
                        : 0;

    return value > 0 ? value : 0;
}

/* Returns the time in a date field, or 0 for any other field. */
static int64_t time_field(const bson_t *document, const char *name)
{
    bson_iter_t field;
    int64_t ms = bson_iter_init_find(&field, document, name)
                     ? bson_iter_date_time(&field)
                     : 0;

    return BSON_MAX(CLOCK_MIN / 1000, BSON_MIN(ms, CLOCK_MAX / 1000)) * 1000;
}

struct relay_candidate mongodb_document_candidate(const bson_t *document,
                                                  struct arena *arena)
{
    struct text status = text_field(document, "status", arena);
    struct relay_candidate candidate = {
        .id = row_id(document, arena),
        .key = text_field(document, "ordering_key", arena),
        .state = RELAY_PARKED,
    };

    if (text_equal(status, TEXT_LITERAL("pending"))) {
        candidate.state = RELAY_PENDING;
        candidate.due_at = time_field(document, "available_at");
    } else if (text_equal(status, TEXT_LITERAL("processing"))) {
        candidate.state = RELAY_CLAIMED;
        candidate.due_at = time_field(document, "claim_expires_at");
    }
    return candidate;
}

/* Returns a binary or string payload as it is, and otherwise TEXT_NONE. */
static struct text raw_payload(const bson_t *document)
{
    const bson_value_t *v;
    bson_iter_t field;

    if (!bson_iter_init_find(&field, document, "payload"))
        return TEXT_NONE;
    v = bson_iter_value(&field);
    if (v->value_type == BSON_TYPE_UTF8)
        return (struct text){v->value.v_utf8.str, v->value.v_utf8.len};
    if (v->value_type != BSON_TYPE_BINARY)
        return TEXT_NONE;
    return (struct text){(const char *)v->value.v_binary.data,
                         v->value.v_binary.data_len};
}

struct relay_row mongodb_document_row(const bson_t *document,
                                      const char *content_type,
                                      struct arena *arena)
{
    int64_t attempts = count_field(document, "attempts");
    const struct text raw = content_type != NULL ? raw_payload(document)
                                                 : TEXT_NONE;
    struct relay_row row = {
        .id = row_id(document, arena),
        .attempts = (int)BSON_MIN(attempts, INT32_MAX),
        .event.id = text_field(document, "event_id", arena),
        .event.type = text_field(document, "event_type", arena),
        .event.payload = raw.data != NULL
                             ? raw
                             : text_field(document, "payload", arena),
        .event.content_type = text_of(raw.data != NULL ? content_type : NULL),
        .event.traceparent = text_field(document, "traceparent", arena),
        .event.tenant_id = text_field(document, "tenant_id", arena),
        .event.execution_id = text_field(document, "execution_id", arena),
        .event.correlation_id = text_field(document, "correlation_id", arena),
        .event.causation_id = text_field(document, "causation_id", arena),
        .event.time_us = time_field(document, "occurred_at"),
        .event.hlc = count_field(document, "hlc"),
    };

    if (row.event.id.len == 0)
        row.error = "event_id is missing";
    else if (row.event.type.len == 0)
        row.error = "event_type is missing";
    else
        row.error = cloudevent_check_content(&row.event);
    return row;
}

struct collection_counts mongodb_document_counts(const bson_t *summary)
{
    return (struct collection_counts){
        .pending = count_field(summary, "pending"),
        .processing = count_field(summary, "processing"),
        .parked = count_field(summary, "parked"),
        .oldest_at = time_field(summary, "oldest_at"),
    };
}
