/*
 * Declare build -- helpers for copying validated Lua tables to C, private to
 * this folder. Call them from protected code. Strings and arrays are copied to
 * the set's arena.
 */
#ifndef HOST_SCRIPT_DECLARE_DECLARE_BUILD_H
#define HOST_SCRIPT_DECLARE_DECLARE_BUILD_H

#include "script/declare/declare.h"

/** The declaration being read. Its table is at stack index `at`. */
struct declare_build {
    lua_State *L;
    struct declare_set *set;
    struct declaration *declaration; /* NULL while reading an event type */
    struct declare_code *code;       /* the declaration's functions */
    int at;
};

/** Raises "file:line: kind "name": message". Never returns. */
int declare_fail(const struct declare_build *b, const char *message);

/** Pops a string and returns a copy; .data is NULL for nil. */
struct text declare_pop_text(const struct declare_build *b);

struct text declare_text(const struct declare_build *b, const char *key);
/** Copies the list of strings under `key`. For nil, returns NULL and sets
 * *count to 0. */
const struct text *declare_texts(const struct declare_build *b, const char *key,
                                 size_t *count);
int64_t declare_integer(const struct declare_build *b, int at, const char *key);
bool declare_boolean(const struct declare_build *b, int at, const char *key);
/** Registry reference of a function, LUA_NOREF for nil. */
int declare_function(const struct declare_build *b, const char *key);

/**
 * Pops a list of fields and copies it, including nested lists, sets and
 * records. Gives NULL and 0 for nil.
 */
const struct declaration_field *declare_fields(const struct declare_build *b,
                                               size_t *count);

#endif
