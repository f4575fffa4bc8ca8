#include "base/shell.h"

#define PLAIN                                                                  \
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-.:/"

void shell_append_word(struct buffer *out, struct text word)
{
    bool quotes = word.len == 0;

    for (size_t i = 0; i < word.len; i++)
        quotes |= strchr(PLAIN, word.data[i]) == NULL;
    buffer_append_string(out, quotes ? "'" : "");
    for (size_t i = 0; i < word.len; i++)
        if (word.data[i] == '\'')
            buffer_append_string(out, "'\\''");
        else
            buffer_append_char(out, word.data[i]);
    buffer_append_string(out, quotes ? "'" : "");
}
