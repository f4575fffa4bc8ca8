/*
 * Big number -- a JSON number that fits neither an int64 nor a double. It is an
 * opaque value that keeps its text, so a handler can read the other members of
 * a payload and pass the number on. Calculating with it raises an error.
 */
#ifndef HOST_SCRIPT_VALUE_BIG_NUMBER_H
#define HOST_SCRIPT_VALUE_BIG_NUMBER_H

#include "base/text.h"

#include <lua.h>
#include <stdbool.h>

/** Creates the metatable. Call from protected code. */
void big_number_register(lua_State *L);

/** Pushes a copy of the JSON number `text`. May raise a memory error. */
void big_number_push(lua_State *L, struct text text);

/** Returns the text, which the value owns and which ends with a NUL, or
 * TEXT_NONE if the value is not a big number. */
struct text big_number_text(lua_State *L, int index);

/** Reads a number, an int64 or a big number as the nearest double. Returns
 * false for other values, and if the result is not finite. */
bool big_number_to_double(lua_State *L, int index, double *number);

#endif
