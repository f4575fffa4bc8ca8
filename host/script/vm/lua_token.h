/*
 * Lua token -- tokenizes Lua source as LuaJIT does. It drops white space and
 * comments, and gives the value of a string instead of its spelling.
 *
 * It never fails. An invalid byte or an unterminated string becomes one
 * LUA_TOKEN_OTHER, so every input has exactly one token sequence.
 */
#ifndef HOST_SCRIPT_VM_LUA_TOKEN_H
#define HOST_SCRIPT_VM_LUA_TOKEN_H

#include "base/buffer.h"

enum lua_token_kind {
    LUA_TOKEN_END,
    LUA_TOKEN_NAME, /* keywords, too */
    LUA_TOKEN_NUMBER,
    LUA_TOKEN_STRING,
    LUA_TOKEN_SYMBOL,
    LUA_TOKEN_OTHER,
};

struct lua_token {
    enum lua_token_kind kind;
    /** The text, or a string's value. Valid until the next token is read. */
    struct text text;
    int line;    /* line on which the token begins */
    size_t from; /* byte range in the source: from..to-1 */
    size_t to;
};

/** Initialize as {.source = text, .line = 1}, and free with lua_lexer_free. */
struct lua_lexer {
    struct text source; /* borrowed */
    size_t at;
    int line;
    struct buffer value; /* value of the current string */
};

/** Reads the next token. At the end, every call gives END. */
void lua_token_next(struct lua_lexer *lexer, struct lua_token *token);
void lua_lexer_free(struct lua_lexer *lexer);

static inline bool lua_token_is(const struct lua_token *token, const char *word)
{
    return (token->kind == LUA_TOKEN_NAME || token->kind == LUA_TOKEN_SYMBOL) &&
           text_equal(token->text, text_of(word));
}

#endif
