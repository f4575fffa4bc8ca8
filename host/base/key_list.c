#include "base/key_list.h"

#include "base/encoding.h"
#include "base/json.h"

#define BOM_LEN (sizeof(ENCODING_BOM) - 1)

/* A reader of the list would remove a leading byte order mark. */
static bool starts_with_bom(struct text text)
{
    return text.len >= BOM_LEN && memcmp(text.data, ENCODING_BOM, BOM_LEN) == 0;
}

static bool is_json_start(char c)
{
    return c == '"' || c == '{';
}

/* Such characters are usually left by an editor, and not part of the key. */
static bool has_unseen_characters(struct text key)
{
    for (size_t i = 0; i < key.len; i++)
        if ((unsigned char)key.data[i] < ' ')
            return true;
    return key.data[0] == ' ' || key.data[key.len - 1] == ' ';
}

void key_list_write(struct buffer *out, struct text key)
{
    if (key.len == 0 || is_json_start(key.data[0]) || starts_with_bom(key) ||
        has_unseen_characters(key))
        json_write_string(out, key);
    else
        buffer_append_text(out, key);
    buffer_append_char(out, '\n');
}

static enum status take_line(struct text line, key_list_fn fn, void *arg,
                             struct diag *diag)
{
    struct buffer key = BUFFER_EMPTY;
    enum status status;

    if (!is_json_start(line.data[0]) && has_unseen_characters(line))
        return diag_set(diag, STATUS_USAGE,
                        "the key has a control character, or a space at its "
                        "start or end; remove it, or write the key as a JSON "
                        "string");
    if (!is_json_start(line.data[0]))
        return fn(arg, line, diag);
    if (line.data[0] == '{')
        return diag_set(diag, STATUS_USAGE,
                        "expected a key, not a JSON object; use `moontide diff "
                        "--keys` without --json, or write the key as a JSON "
                        "string");
    if (json_check(line, NULL, NULL) != STATUS_OK)
        return diag_set(diag, STATUS_USAGE,
                        "a line that starts with a double quote must be a JSON "
                        "string");
    json_decode_string(json_first(line), &key);
    status = fn(arg, buffer_text(&key), diag);
    buffer_free(&key);
    return status;
}

enum status key_list_each(struct text list, key_list_fn fn, void *arg,
                          struct diag *diag)
{
    size_t at = 0;

    for (size_t number = 1; at < list.len; number++) {
        const char *end = memchr(list.data + at, '\n', list.len - at);
        struct text line = {list.data + at, list.len - at};

        if (end != NULL)
            line.len = (size_t)(end - line.data);
        at += line.len + 1;
        if (line.len > 0 && line.data[line.len - 1] == '\r')
            line.len--;
        if (line.len > 0 && take_line(line, fn, arg, diag) != STATUS_OK)
            return diag_wrap(diag, "line %zu", number);
    }
    return STATUS_OK;
}
