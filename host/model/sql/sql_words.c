#include "model/sql/sql_words.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

static bool has_one_of(struct text sql, const char *const *words)
{
    for (size_t at = 0, len; at < sql.len; at += len + 1) {
        const char *word = sql.data + at;

        for (len = 0; at + len < sql.len &&
                      (isalnum((unsigned char)word[len]) || word[len] == '_');)
            len++;
        for (size_t i = 0; words[i] != NULL; i++)
            if (len == strlen(words[i]) &&
                strncasecmp(word, words[i], len) == 0)
                return true;
    }
    return false;
}

bool sql_words_change_state(struct text query)
{
    static const char *const words[] = {"returning", "nextval", "update", NULL};

    return has_one_of(query, words);
}

bool sql_words_have(struct text statement, const char *word)
{
    return has_one_of(statement, (const char *const[]){word, NULL});
}
