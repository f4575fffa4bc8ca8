/*
 * JSON number -- writes Lua numbers as JSON text that reads back exactly.
 */
#ifndef HOST_SCRIPT_VALUE_JSON_NUMBER_H
#define HOST_SCRIPT_VALUE_JSON_NUMBER_H

#include "base/buffer.h"

#include <lua.h>
#include <stdbool.h>
#include <stdint.h>

void json_number_write_integer(struct buffer *out, int64_t value);

/** Appends the number. For NaN and infinities, returns false and appends
 * nothing. */
bool json_number_write(struct buffer *out, lua_Number number);

#endif
