#include "model/outgoing.h"

#include "base/json.h"
#include "base/json_member.h"

#include <string.h>

static enum status check_text(const char *what, struct text text, bool optional,
                              struct diag *diag)
{
    size_t chars;

    if (optional && text.data == NULL)
        return STATUS_OK;
    if (text.len == 0)
        return diag_set(diag, STATUS_LIMIT, "%s is empty", what);
    if (memchr(text.data, '\0', text.len) != NULL || !text_utf8_valid(text))
        return diag_set(diag, STATUS_LIMIT,
                        "%s is not valid UTF-8 without NUL characters", what);
    chars = text_utf8_length(text);
    if (chars > OUTGOING_TEXT_MAX)
        return diag_set(diag, STATUS_LIMIT,
                        "%s has %zu characters, at most %d are possible", what,
                        chars, OUTGOING_TEXT_MAX);
    return STATUS_OK;
}

enum status outgoing_check(const struct outgoing *m, struct diag *diag)
{
    enum status status = check_text("the publisher", m->route, false, diag);

    if (status == STATUS_OK && !m->again)
        status = check_text("the message type", m->type, false, diag);
    if (status == STATUS_OK)
        status = check_text("the ordering key", m->ordering_key, true, diag);
    if (status == STATUS_OK)
        status = check_text("the traceparent", m->traceparent, true, diag);
    return status;
}

struct json_members outgoing_members(struct text metadata)
{
    if (metadata.data == NULL ||
        json_check(metadata, NULL, NULL) != STATUS_OK ||
        json_first(metadata).kind != JSON_OBJECT)
        metadata = TEXT_LITERAL("{}");
    return json_members_of(json_first(metadata));
}

/* The result is empty if the value is not a string. */
static struct text string_of(struct json_value value, struct arena *arena)
{
    struct buffer decoded = BUFFER_EMPTY;
    struct text text;

    if (value.kind == JSON_STRING)
        json_decode_string(value, &decoded);
    text = arena_copy(arena, buffer_text(&decoded));
    buffer_free(&decoded);
    return text;
}

struct text outgoing_member(struct arena *arena, struct text json,
                            const char *name)
{
    struct json_value value;

    if (json.data == NULL || json_check(json, NULL, NULL) != STATUS_OK ||
        !json_find(json_first(json), text_of(name), &value) ||
        value.kind == JSON_NULL)
        return TEXT_NONE;
    return string_of(value, arena);
}

static struct text *context_field(struct outgoing_context *context,
                                  struct text key)
{
    if (text_equal(key, TEXT_LITERAL("correlation_id")))
        return &context->correlation_id;
    if (text_equal(key, TEXT_LITERAL("causation_id")))
        return &context->causation_id;
    return text_equal(key, TEXT_LITERAL("traceparent")) ? &context->traceparent
                                                        : NULL;
}

struct outgoing_context outgoing_context(const struct message *cause,
                                         struct arena *arena)
{
    struct outgoing_context context = {.hlc = 0};
    struct json_members members = outgoing_members(cause->metadata);
    struct buffer scratch = BUFFER_EMPTY;
    struct json_value value;
    struct text key;

    while (json_members_next(&members, &scratch, &key, &value)) {
        struct text *field = context_field(&context, key);

        if (value.kind == JSON_NUMBER && text_equal(key, TEXT_LITERAL("hlc")))
            (void)json_decode_int64(value, &context.hlc);
        if (field != NULL)
            *field = value.kind == JSON_STRING ? string_of(value, arena)
                                               : TEXT_NONE;
    }
    buffer_free(&scratch);
    /* Drop an invalid traceparent, so that the message is still published. */
    if (check_text("", context.traceparent, true, NULL) != STATUS_OK)
        context.traceparent = TEXT_NONE;
    if (cause->span != NULL)
        context.traceparent = arena_copy(arena, text_of(cause->span));
    return context;
}

struct text outgoing_traceparent(const struct message *cause,
                                 char out[TRACEPARENT_SIZE])
{
    return cause->span != NULL ? text_of(cause->span)
                               : traceparent_get(cause->metadata, out);
}

static void append_correlation(const struct message *cause, struct text stated,
                               struct buffer *out)
{
    char id[UUID_TEXT_LEN + 1];

    uuid_format(&cause->id, id);
    buffer_append_text(out, stated.data != NULL ? stated : text_of(id));
}

void outgoing_correlation(const struct message *cause, struct buffer *out)
{
    struct arena arena = ARENA_EMPTY;

    append_correlation(cause, outgoing_context(cause, &arena).correlation_id,
                       out);
    arena_free(&arena);
}

void outgoing_trace(struct outgoing *outgoing, const struct message *cause,
                    const struct outgoing_saga *saga, struct arena *arena)
{
    struct uuid *ids = arena_alloc(arena, 2 * sizeof(*ids));
    struct buffer correlation = BUFFER_EMPTY, metadata = BUFFER_EMPTY;
    struct outgoing_context context = outgoing_context(cause, arena);
    bool first = true, is_uuid;

    if (outgoing->traceparent.data == NULL)
        outgoing->traceparent = context.traceparent;
    outgoing->cause_hlc = context.hlc;
    ids[0] = cause->id;
    outgoing->causation_id = &ids[0];
    append_correlation(cause, context.correlation_id, &correlation);
    is_uuid = uuid_parse(buffer_text(&correlation), &ids[1]);
    outgoing->correlation_id = is_uuid ? &ids[1] : NULL;
    buffer_append_char(&metadata, '{');
    if (!is_uuid)
        json_member_text(&metadata, &first, "correlation_id",
                         buffer_text(&correlation));
    if (saga != NULL) {
        json_member_text(&metadata, &first, "saga_id", saga->id);
        json_member_text(&metadata, &first, "saga_type", text_of(saga->type));
    }
    buffer_append_char(&metadata, '}');
    if (!first)
        outgoing->metadata = arena_copy(arena, buffer_text(&metadata));
    buffer_free(&metadata);
    buffer_free(&correlation);
}

struct text outgoing_chain(const struct message *cause,
                           const struct outgoing_saga *saga,
                           struct arena *arena)
{
    struct buffer correlation = BUFFER_EMPTY, out = BUFFER_EMPTY;
    char id[UUID_TEXT_LEN + 1], parent[TRACEPARENT_SIZE];
    bool first = true;
    struct text kept, traceparent = outgoing_traceparent(cause, parent);

    outgoing_correlation(cause, &correlation);
    uuid_format(&cause->id, id);
    buffer_append_char(&out, '{');
    json_member_text(&out, &first, "correlation_id", buffer_text(&correlation));
    json_member_text(&out, &first, "causation_id", text_of(id));
    json_member_text(&out, &first, "saga_id", saga->id);
    json_member_text(&out, &first, "saga_type", text_of(saga->type));
    if (traceparent.data != NULL)
        json_member_text(&out, &first, "traceparent", traceparent);
    buffer_append_char(&out, '}');
    kept = arena_copy(arena, buffer_text(&out));
    buffer_free(&out);
    buffer_free(&correlation);
    return kept;
}
