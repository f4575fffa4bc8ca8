/*
 * Value -- converts Lua values to SQL parameters and declared fields, and
 * result columns to Lua values. A value that cannot be kept exactly is refused.
 */
#ifndef HOST_SCRIPT_VALUE_VALUE_H
#define HOST_SCRIPT_VALUE_VALUE_H

#include "base/arena.h"
#include "base/buffer.h"
#include "driver/db/db.h"
#include "model/declaration.h"

#include <lua.h>

/**
 * Converts a parameter. nil and moontide.null are NULL. Integral numbers up to
 * 2^53 and int64 are integers, and other finite numbers are doubles. Strings
 * are text, which must be UTF-8 without NUL, and moontide.bytes(s) is bytes.
 *
 * The value borrows the string. INVALID gives the reason without naming the
 * parameter. May raise a memory error.
 */
enum status value_parameter(lua_State *L, int index, struct db_value *value,
                            struct diag *diag) MUST_CHECK;

/**
 * Converts a declared field's value, which must have exactly that type. Bytes
 * are copied to `arena`. Decimals are text, padded to the declared scale.
 * Dates, times, timestamps and ids are normalised. A bytes field is base64 in
 * the state and raw bytes in the column.
 *
 * INVALID reads "field balance: expected an integer, got \"12\" (a string)".
 * May raise a memory error.
 */
enum status value_field(lua_State *L, int index,
                        const struct declaration_field *field,
                        struct arena *arena, struct db_value *value,
                        struct diag *diag) MUST_CHECK;

/**
 * Reads a revision: a non-negative integer that fits its column. Returns false
 * for any other value.
 */
bool value_revision(lua_State *L, int index, int *revision);

/** Pushes a column of the row: NULL is nil, integers are exact (int64 beyond
 * 2^53), timestamps RFC 3339 text, ids text. May raise a memory error. */
void value_push_column(lua_State *L, struct db_rows *rows, size_t column);

/** Describes a value for messages: `"12" (a string)`, `nil`, `a table`. */
void value_describe(lua_State *L, int index, char *out, size_t size);

/** Like luaL_typename, but "null" for moontide.null. */
const char *value_type_name(lua_State *L, int index);

/**
 * Returns the name at `index` in printable form, or "?" if it is not a string.
 * Pushes one value, which keeps the result alive.
 */
const char *value_name(lua_State *L, int index);

#endif
