#include "feature/erasure/events/erasure_recall.h"

#include "base/digest.h"

#include <stdio.h>
#include <stdlib.h>

#define DIGEST_CHARS 6 /* enough to recognize a value within one row */

static void digest_of(const struct erasure_work *work, struct text value,
                      char out[DIGEST_LEN + 1])
{
    struct digest digest;

    digest_begin(&digest);
    digest_text(&digest, uuid_bytes(&work->subject->id));
    digest_text(&digest, value);
    digest_end(&digest, out);
    out[DIGEST_CHARS] = '\0';
}

const char *erasure_recall_words(struct erasure_work *work, const char *table,
                                 struct text key)
{
    struct buffer words = BUFFER_EMPTY;
    char digest[DIGEST_LEN + 1];
    const char *copy;

    digest_of(work, key, digest);
    buffer_printf(&words, "row %s %s", table, digest);
    copy = arena_string(&work->arena, buffer_text(&words));
    buffer_free(&words);
    return copy;
}

void erasure_recall_keep(struct erasure_work *work, const char *words,
                         struct text text)
{
    const struct erased_values *values = work->values;

    for (size_t i = 0; i < values->count; i++) {
        char digest[DIGEST_LEN + 1];

        if (!erased_values_holds(values, i, text))
            continue;
        digest_of(work, values->items[i], digest);
        buffer_printf(&work->copies, "%s %zu %s\n", words, values->items[i].len,
                      digest);
    }
}

static void find_value(struct erasure_work *work, const char *line,
                       struct text text)
{
    char *wanted, digest[DIGEST_LEN + 1];
    const size_t len = strtoul(line, &wanted, 10);

    for (size_t at = 0;
         *wanted == ' ' && len <= text.len && at <= text.len - len; at++) {
        const struct text value = {text.data + at, len};

        digest_of(work, value, digest);
        if (strncmp(digest, wanted + 1, DIGEST_CHARS) == 0 &&
            text_utf8_valid(value))
            erased_values_add_spelling(work->values, value);
    }
}

void erasure_recall_find(struct erasure_work *work, const char *words,
                         struct text text)
{
    const char *lines = work->request.copies.data, *line;

    while (text.len > 0 &&
           (line = erasure_work_next_line(&lines, words)) != NULL)
        find_value(work, line, text);
}

bool erasure_recall_has_rows(struct erasure_work *work, const char *table)
{
    const char *lines = work->request.copies.data;
    struct buffer words = BUFFER_EMPTY;
    bool found;

    buffer_printf(&words, "row %s", table);
    found = erasure_work_next_line(&lines, words.data) != NULL;
    buffer_free(&words);
    return found;
}

bool erasure_recall_knows(const struct erasure_work *work, struct text value)
{
    char digest[DIGEST_LEN + 1], end[DIGEST_LEN + 32];

    digest_of(work, value, digest);
    (void)snprintf(end, sizeof(end), " %zu %s\n", value.len, digest);
    return work->request.copies.data != NULL &&
           strstr(work->request.copies.data, end) != NULL;
}
