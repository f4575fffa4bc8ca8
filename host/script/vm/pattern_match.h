/*
 * Pattern match -- the matcher behind script/vm/pattern.c. It tests a pattern
 * at one position and records the captures, without handling Lua arguments or
 * results. It raises an error for a malformed pattern and after the deadline.
 */
#ifndef HOST_SCRIPT_VM_PATTERN_MATCH_H
#define HOST_SCRIPT_VM_PATTERN_MATCH_H

#include "base/text.h"

#include <lua.h>
#include <stddef.h>

#define PATTERN_CAPTURES_MAX 32

#define PATTERN_OPEN     (-1) /* a capture that is not yet closed */
#define PATTERN_POSITION (-2) /* a position capture: () */

struct pattern_match {
    lua_State *L;
    const char *subject;
    const char *end; /* end of the subject */
    const char *pattern_end;
    unsigned steps;
    int depth;
    int count; /* number of captures, including open ones */
    struct {
        const char *start;
        ptrdiff_t len; /* length, or PATTERN_OPEN or PATTERN_POSITION */
    } captures[PATTERN_CAPTURES_MAX];
};

/** Both texts are borrowed: they stay on the stack of `L`. */
void pattern_match_init(struct pattern_match *m, lua_State *L,
                        struct text subject, struct text pattern);

/**
 * Matches the pattern from `p` at `s`, starting with no captures. Returns the
 * end of the match, or NULL.
 */
const char *pattern_match_at(struct pattern_match *m, const char *s,
                             const char *p);

/** Whether `c` is an ASCII decimal digit, regardless of the locale. */
static inline bool pattern_match_is_digit(int c)
{
    return c >= '0' && c <= '9';
}

#endif
