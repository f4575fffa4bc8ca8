/*
 * Query text -- the tokens of a query's statement, for editing a copy of it.
 */
#ifndef HOST_FEATURE_QUERY_QUERY_TEXT_H
#define HOST_FEATURE_QUERY_QUERY_TEXT_H

#include "model/query_declaration.h"

struct query_token {
    struct text text; /* a number, a parameter and <= are one token each */
    size_t end;       /* the next index, after the whole group for ( and CASE */
    const char *before, *instead, *after; /* edits, or NULL */
    bool is_spelled; /* a decimal argument that is to be bound as text */
    unsigned uses;   /* of the expressions that start here; see query_use */
};

struct query_text {
    struct query_token *tokens; /* an empty one follows the last */
    size_t count;
    struct arena *arena; /* owns the tokens, and all that is made from them */
};

struct query_text query_text_read(const char *dialect, struct text sql,
                                  struct arena *arena);
/** The statement with the edits. */
struct db_sql query_text_write(const struct query_text *text);

/** Whether the token is one of `words`, which are separated by spaces. Ignores
 * case. False for any index that is out of range. */
bool query_text_is(const struct query_text *text, size_t at, const char *words);
/** Whether the token is a name, and no keyword or literal. */
bool query_text_is_name(const struct query_text *text, size_t at);

/** The token without its quotes. */
const char *query_text_name(const struct query_text *text, size_t at);
const char *query_text_quote(const struct query_text *text, struct text name);
const char *query_text_print(const struct query_text *text, const char *format,
                             ...) PRINTF_LIKE(2, 3);

/** The tokens from `first` to `last`, with their edits. */
const char *query_text_part(const struct query_text *text,
                            const struct query_token *first,
                            const struct query_token *last);
bool query_text_is_edited(const struct query_token *first,
                          const struct query_token *last);

/** Puts text around the tokens and their earlier edits. */
void query_text_wrap(struct query_text *text, struct query_token *first,
                     struct query_token *last, const char *before,
                     const char *after);
/** Replaces the tokens and their edits. */
void query_text_replace(struct query_token *first, struct query_token *last,
                        const char *instead);
/** Removes all edits. */
void query_text_undo(struct query_text *text);

#endif
