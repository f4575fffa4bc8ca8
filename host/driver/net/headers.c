#include "driver/net/headers.h"

#include "base/clock.h"
#include "base/json.h"
#include "base/json_member.h"

#include <ctype.h>
#include <inttypes.h>

#define NAME_MAX_BYTES 128
#define STAGED         "moontide_headers"

static bool same_name(struct text a, struct text b)
{
    return a.len == b.len && strncasecmp(a.data, b.data, a.len) == 0;
}

static struct json_members members_of(struct text json)
{
    return json_members_of(
        json_first(json.data != NULL ? json : TEXT_LITERAL("{}")));
}

static struct text take(struct buffer *buffer, struct arena *arena)
{
    struct text text = arena_copy(arena, buffer_text(buffer));

    buffer_free(buffer);
    return text;
}

/* --- templates ------------------------------------------------------------ */

/* Percent-encodes control characters, so that an attribute cannot start another
 * header. */
static void append_clean(struct buffer *out, struct text value)
{
    for (size_t i = 0; i < value.len; i++)
        if (iscntrl((unsigned char)value.data[i]))
            buffer_printf(out, "%%%02X", (unsigned char)value.data[i]);
        else
            buffer_append_char(out, value.data[i]);
}

/* Appends the attribute that a placeholder names. Returns false for an unknown
 * placeholder. */
static bool append_attribute(const struct cloudevent *e, struct text name,
                             struct buffer *out)
{
    const struct {
        const char *name;
        struct text value;
    } texts[] = {
        {"id", e->id},
        {"type", e->type},
        {"source", e->source},
        {"key", e->key},
        {"revision", e->revision},
        {"correlation_id", e->correlation_id},
        {"causation_id", e->causation_id},
        {"tenant_id", e->tenant_id},
        {"execution_id", e->execution_id},
    };
    char time[CLOCK_TEXT_SIZE];

    for (size_t i = 0; i < sizeof(texts) / sizeof(*texts); i++)
        if (text_equal(name, text_of(texts[i].name))) {
            append_clean(out, texts[i].value);
            return true;
        }
    if (text_equal(name, TEXT_LITERAL("occurred_at"))) {
        clock_format(e->time_us, time);
        buffer_append_string(out, e->time_us != 0 ? time : "");
    } else if (text_equal(name, TEXT_LITERAL("hlc"))) {
        if (e->hlc > 0)
            buffer_printf(out, "%" PRId64, e->hlc);
    } else if (text_equal(name, TEXT_LITERAL("hlc_text"))) {
        if (e->hlc > 0)
            buffer_printf(out, "%015" PRId64 ".%05" PRId64, e->hlc >> 16,
                          e->hlc & 0xffff);
    } else {
        return false;
    }
    return true;
}

/* Expands the template. Clears *complete if an attribute is missing, and
 * returns false for an invalid placeholder. */
static bool expand(const struct cloudevent *event, struct text template,
                   struct buffer *out, bool *complete)
{
    const char *end = text_end(template);

    *complete = true;
    for (const char *at = template.data; at < end; at++) {
        size_t before = out->len;
        const char *close;

        if (*at != '{' || (at + 1 < end && at[1] == '{')) {
            buffer_append_char(out, *at);
            at += *at == '{';
            continue;
        }
        close = memchr(at, '}', (size_t)(end - at));
        if (close == NULL ||
            !append_attribute(
                event, (struct text){at + 1, (size_t)(close - at - 1)}, out))
            return false;
        *complete &= out->len > before;
        at = close;
    }
    return true;
}

static bool has_name(struct text json, struct text name)
{
    struct json_members members = members_of(json);
    struct buffer scratch = BUFFER_EMPTY;
    struct json_value value;
    struct text key;
    bool found = false;

    while (!found && json_members_next(&members, &scratch, &key, &value))
        found = same_name(key, name);
    buffer_free(&scratch);
    return found;
}

/* Appends the members other than `except` to an open object. */
static void copy_members(struct text json, const char *except,
                         struct buffer *out, bool *first, struct text *skipped)
{
    struct json_members members = members_of(json);
    struct buffer scratch = BUFFER_EMPTY;
    struct json_value value;
    struct text key;

    while (json_members_next(&members, &scratch, &key, &value)) {
        if (except != NULL && text_equal(key, text_of(except))) {
            *skipped = value.raw;
            continue;
        }
        buffer_append_string(out, *first ? "" : ",");
        json_write_string(out, key);
        buffer_append_char(out, ':');
        buffer_append_text(out, value.raw);
        *first = false;
    }
    buffer_free(&scratch);
}

struct text headers_fill(const struct cloudevent *event, struct text templates,
                         struct arena *arena)
{
    struct buffer out = BUFFER_EMPTY, scratch = BUFFER_EMPTY;
    struct buffer template = BUFFER_EMPTY, filled = BUFFER_EMPTY;
    struct json_members members = members_of(templates);
    struct json_value value;
    struct text name;
    bool first = true, complete;

    if (templates.data == NULL)
        return event->headers;
    buffer_append_char(&out, '{');
    copy_members(event->headers, NULL, &out, &first, NULL);
    while (json_members_next(&members, &scratch, &name, &value)) {
        buffer_clear(&template);
        buffer_clear(&filled);
        json_decode_string(value, &template);
        if (!has_name(event->headers, name) &&
            expand(event, buffer_text(&template), &filled, &complete) &&
            complete)
            json_member_text(&out, &first, arena_string(arena, name),
                             buffer_text(&filled));
    }
    buffer_append_char(&out, '}');
    buffer_free(&filled);
    buffer_free(&template);
    buffer_free(&scratch);
    return take(&out, arena);
}

/* --- checks --------------------------------------------------------------- */

static const char *name_problem(struct text name)
{
    static const char *const reserved[] = {"content-type",
                                           "content-length",
                                           "transfer-encoding",
                                           "connection",
                                           "expect",
                                           "host",
                                           "traceparent",
                                           "data",
                                           "nats-msg-id",
                                           "webhook-id",
                                           "webhook-timestamp",
                                           "webhook-signature"};

    if (name.len == 0 || name.len > NAME_MAX_BYTES)
        return "must have a name of 1 to 128 characters";
    for (size_t i = 0; i < name.len; i++)
        if (name.data[i] <= ' ' || (!isalnum((unsigned char)name.data[i]) &&
                                    strchr("-_.", name.data[i]) == NULL))
            return "may have only letters, digits and -_. in its name";
    if (name.len >= 3 && strncasecmp(name.data, "ce", 2) == 0 &&
        strchr("-_", name.data[2]) != NULL)
        return "is reserved for CloudEvents";
    for (size_t i = 0; i < sizeof(reserved) / sizeof(*reserved); i++)
        if (same_name(name, text_of(reserved[i])))
            return "is reserved";
    return NULL;
}

static const char *value_problem(struct json_value value, bool template)
{
    struct buffer text = BUFFER_EMPTY, unused = BUFFER_EMPTY;
    const char *problem = NULL;
    bool complete;

    if (value.kind == JSON_STRING)
        json_decode_string(value, &text);
    if (text.len == 0)
        problem = "must be a string that is not empty";
    for (size_t i = 0; i < text.len; i++)
        if (iscntrl((unsigned char)text.data[i]))
            problem = "must not contain control characters";
    if (problem == NULL && template &&
        !expand(&(struct cloudevent){.hlc = 0}, buffer_text(&text), &unused,
                &complete))
        problem = "has an unknown placeholder; use one like {id}, {type} or "
                  "{key}, or write {{ for a brace";
    buffer_free(&unused);
    buffer_free(&text);
    return problem;
}

enum status headers_check(struct text json, bool templates, struct diag *diag)
{
    struct buffer scratch = BUFFER_EMPTY;
    struct json_members members;
    struct json_value value;
    struct text name;
    const char *problem = NULL;
    size_t count = 0;

    if (json_first(json).kind != JSON_OBJECT)
        return diag_set(diag, STATUS_INVALID,
                        "headers must be a table of strings by name");
    members = members_of(json);
    while (problem == NULL &&
           json_members_next(&members, &scratch, &name, &value)) {
        problem = ++count > HEADERS_MAX ? "exceeds the limit of 64 headers"
                                        : name_problem(name);
        if (problem == NULL)
            problem = value_problem(value, templates);
        if (problem != NULL)
            diag_set(diag, STATUS_INVALID, "the header \"" TEXT_FORMAT "\" %s",
                     TEXT_ARGS(name), problem);
    }
    buffer_free(&scratch);
    return problem != NULL ? STATUS_INVALID : STATUS_OK;
}

/* --- sending and staging -------------------------------------------------- */

void headers_append(struct text json, struct arena *arena,
                    struct wire_header *headers, size_t *count)
{
    struct json_members members = members_of(json);
    struct buffer scratch = BUFFER_EMPTY;
    struct json_value value;
    struct text name;

    for (size_t i = 0; i < 3 * HEADERS_MAX &&
                       json_members_next(&members, &scratch, &name, &value);
         i++) {
        struct buffer text = BUFFER_EMPTY;

        json_decode_string(value, &text);
        headers[(*count)++] = (struct wire_header){arena_copy(arena, name),
                                                   take(&text, arena)};
    }
    buffer_free(&scratch);
}

struct text headers_stage(struct text metadata, struct text headers,
                          struct arena *arena)
{
    struct buffer out = BUFFER_EMPTY;
    bool first = true;

    if (headers.data == NULL)
        return metadata;
    buffer_append_char(&out, '{');
    copy_members(metadata, NULL, &out, &first, NULL);
    json_member_raw(&out, &first, STAGED, headers);
    buffer_append_char(&out, '}');
    return take(&out, arena);
}

void headers_unstage(struct cloudevent *event, struct arena *arena)
{
    struct text metadata = event->metadata, headers = TEXT_NONE;
    struct buffer out = BUFFER_EMPTY;
    struct diag ignored;
    bool first = true;

    if (metadata.len == 0 ||
        memmem(metadata.data, metadata.len, STAGED, strlen(STAGED)) == NULL ||
        json_check(metadata, NULL, NULL) != STATUS_OK ||
        json_first(metadata).kind != JSON_OBJECT)
        return;
    buffer_append_char(&out, '{');
    copy_members(metadata, STAGED, &out, &first, &headers);
    buffer_append_char(&out, '}');
    metadata = take(&out, arena);
    /* Another program may have written the row. */
    if (headers.data == NULL ||
        headers_check(headers, false, &ignored) != STATUS_OK)
        return;
    event->headers = headers;
    event->metadata = first ? TEXT_NONE : metadata;
}
