#include "app/ops/op_list.h"

#include <inttypes.h>
#include <sodium.h>
#include <stdlib.h>

#define BASE64 sodium_base64_VARIANT_URLSAFE_NO_PADDING

/* Returns false if the argument is neither a time nor an age. */
static bool time_of(const struct op_call *call, const char *name, int64_t *time)
{
    const struct text text = text_of(op_text(call, name));

    *time = 0;
    if (text.data == NULL)
        return true;
    if (clock_parse_duration(text, time, NULL) == STATUS_OK)
        *time = call->env.clock != NULL ? clock_now(call->env.clock) - *time
                                        : 0;
    else if (clock_parse(text, time, NULL) != STATUS_OK)
        return false;
    if (*time < 1) /* 0 would switch the filter off */
        *time = 1;
    return true;
}

enum status op_search_check(struct op_call *call, struct diag *diag)
{
    static const char *const names[] = {"since", "until"};
    const char *text = op_text(call, "text");
    int64_t time;

    /* Reject an empty value, so that an unset shell variable cannot select
     * everything. */
    if (text != NULL && text[0] == '\0')
        return diag_set(diag, STATUS_USAGE, "--text is empty");
    for (size_t i = 0; i < 2; i++)
        if (!time_of(call, names[i], &time))
            return diag_set(diag, STATUS_USAGE,
                            "--%s must be an RFC 3339 time or an age like 2h",
                            names[i]);
    return STATUS_OK;
}

struct search op_search_of(const struct op_call *call)
{
    struct search search = {.text = op_text(call, "text")};

    (void)time_of(call, "since", &search.since);
    (void)time_of(call, "until", &search.until);
    return search;
}

static bool is_part(char kind, const char *part)
{
    struct uuid id;

    if (kind == 'u')
        return uuid_parse(text_of(part), &id);
    if (kind == 't' && (op_cursor_integer(part) < CLOCK_MIN ||
                        op_cursor_integer(part) > CLOCK_MAX))
        return false;
    return kind == 's' ||
           (part[0] != '\0' && part[strspn(part, "-0123456789")] == '\0');
}

/* A cursor is the operation's name and the parts, each followed by NUL. */
enum status op_cursor_read(struct op_call *call, const char *kinds,
                           const char **parts, struct diag *diag)
{
    const char *given = op_text(call, "cursor");
    size_t size = given != NULL ? strlen(given) : 0, len = 0, at;
    char *bytes = arena_alloc_zero(&call->arena, size + 1);
    bool valid;

    memset(parts, 0, strlen(kinds) * sizeof(*parts));
    if (given == NULL)
        return STATUS_OK;
    valid = sodium_base642bin((unsigned char *)bytes, size, given, size, NULL,
                              &len, NULL, BASE64) == 0 &&
            text_utf8_valid((struct text){bytes, len}) &&
            strcmp(bytes, call->op->name) == 0;
    at = strlen(bytes) + 1;
    for (size_t i = 0; valid && kinds[i] != '\0'; i++) {
        valid = at < len && is_part(kinds[i], bytes + at);
        if (valid) {
            parts[i] = bytes + at;
            at += strlen(parts[i]) + 1;
        }
    }
    if (valid && at == len)
        return STATUS_OK;
    return diag_set(diag, STATUS_USAGE, OP_CURSOR_INVALID);
}

const char *op_cursor_text(struct op_call *call, const char *const *parts,
                           size_t count)
{
    struct buffer bytes = BUFFER_EMPTY;
    const char *cursor;
    size_t size;

    buffer_append(&bytes, call->op->name, strlen(call->op->name) + 1);
    for (size_t i = 0; i < count; i++)
        buffer_append(&bytes, parts[i], strlen(parts[i]) + 1);
    size = sodium_base64_encoded_len(bytes.len, BASE64);
    cursor = sodium_bin2base64(arena_alloc(&call->arena, size), size,
                               (unsigned char *)bytes.data, bytes.len, BASE64);
    buffer_free(&bytes);
    return cursor;
}

const char *op_cursor_from_integer(struct op_call *call, int64_t value)
{
    char text[24];

    snprintf(text, sizeof(text), "%" PRId64, value);
    return arena_string(&call->arena, text_of(text));
}

const char *op_cursor_from_id(struct op_call *call, const struct uuid *id)
{
    char *text = arena_alloc(&call->arena, UUID_TEXT_LEN + 1);

    uuid_format(id, text);
    return text;
}

int64_t op_cursor_integer(const char *part)
{
    return part != NULL ? strtoll(part, NULL, 10) : 0;
}

struct uuid op_cursor_id(const char *part)
{
    struct uuid id;

    return part != NULL && uuid_parse(text_of(part), &id) ? id
                                                          : (struct uuid){{0}};
}
