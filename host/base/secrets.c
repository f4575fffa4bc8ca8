#include "base/secrets.h"

#include "base/json.h"
#include "base/memory.h"

#include <ctype.h>

#define MASK "***"

static void add_form(char ***list, struct text form, size_t min)
{
    size_t count = 0;

    if (form.len < min || memchr(form.data, '\0', form.len) != NULL)
        return;
    for (; *list != NULL && (*list)[count] != NULL; count++)
        if (text_equal(text_of((*list)[count]), form))
            return;
    *list = mem_grow(*list, count + 2, sizeof(**list));
    (*list)[count] = mem_copy_text(form.data, form.len);
    (*list)[count + 1] = NULL;
}

/* Some JSON encoders also escape slashes, which are common in base64. */
static void add_encoded(char ***list, struct text value, size_t min)
{
    struct buffer json = BUFFER_EMPTY, other = BUFFER_EMPTY;

    json_write_string(&json, value);
    add_form(list, (struct text){json.data + 1, json.len - 2}, min);
    for (size_t i = 1; i + 1 < json.len; i++) {
        if (json.data[i] == '/')
            buffer_append_char(&other, '\\');
        buffer_append_char(&other, json.data[i]);
    }
    add_form(list, buffer_text(&other), min);
    buffer_clear(&other);
    for (size_t i = 0; i < value.len; i++) {
        unsigned char c = (unsigned char)value.data[i];

        buffer_printf(&other, isalnum(c) || strchr("-._~", c) ? "%c" : "%%%02X",
                      c);
    }
    add_form(list, buffer_text(&other), min);
    buffer_free(&other);
    buffer_free(&json);
}

static bool is_escaped(char c)
{
    return (unsigned char)c < ' ' || c == '"' || c == '\\';
}

void secrets_add(char ***list, struct text value, size_t min)
{
    size_t from = 0;

    if (value.len < min)
        return;
    add_form(list, value, min);
    add_encoded(list, value, min);
    /* Also add the parts between characters that may be escaped, because every
     * style of escaping leaves those parts unchanged. */
    for (size_t i = 0; i <= value.len; i++) {
        if (i < value.len && !is_escaped(value.data[i]))
            continue;
        add_form(list, (struct text){value.data + from, i - from},
                 SECRETS_MIN_GUESSED);
        from = i + 1;
    }
}

void secrets_add_credential(char ***list, const char *value)
{
    secrets_add(list, text_of(value), SECRETS_MIN_DECLARED);
    while (value != NULL && *value != '\0') {
        struct text word = {value, strcspn(value, " ")};

        secrets_add(list, word, SECRETS_MIN_GUESSED);
        value += word.len + strspn(value + word.len, " ");
    }
}

void secrets_free(char **list)
{
    for (size_t i = 0; list != NULL && list[i] != NULL; i++)
        mem_free(list[i]);
    mem_free(list);
}

/* Returns one flag per byte of `text`, set if the byte belongs to a secret, or
 * NULL if there is no secret. All secrets are found before any is replaced,
 * because they may overlap. */
static bool *find_hidden(char *const *list, struct text text)
{
    const char *end = text_end(text);
    bool *hidden = NULL;

    for (; list != NULL && *list != NULL && text.len > 0; list++) {
        size_t len = strlen(*list);

        for (const char *at = text.data;
             (at = memmem(at, (size_t)(end - at), *list, len)) != NULL; at++) {
            if (hidden == NULL)
                hidden = mem_alloc(text.len * sizeof(*hidden));
            memset(hidden + (at - text.data), true, len * sizeof(*hidden));
        }
    }
    return hidden;
}

struct text secrets_mask(char *const *list, struct text text,
                         struct buffer *copy)
{
    bool *hidden = find_hidden(list, text);

    if (hidden == NULL)
        return text;
    buffer_clear(copy);
    for (size_t i = 0; i < text.len; i++) {
        if (!hidden[i])
            buffer_append_char(copy, text.data[i]);
        else if (i == 0 || !hidden[i - 1])
            buffer_append_string(copy, MASK);
    }
    mem_free(hidden);
    return buffer_text(copy);
}

/* Returns the offset of a secret that starts before `cut` and may continue past
 * it, or `cut` if there is none. */
static size_t find_crossing(char *const *list, struct text text, size_t cut)
{
    for (; list != NULL && *list != NULL; list++) {
        size_t len = strlen(*list);

        for (size_t at = cut >= len ? cut - len + 1 : 0; at < cut; at++) {
            size_t known = text.len - at < len ? text.len - at : len;

            if (memcmp(text.data + at, *list, known) == 0)
                return at;
        }
    }
    return cut;
}

size_t secrets_safe_prefix(char *const *list, struct text text)
{
    size_t cut = text.len, earlier;

    while ((earlier = find_crossing(list, text, cut)) < cut)
        cut = earlier;
    return cut;
}
