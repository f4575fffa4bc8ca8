/*
 * int64 -- exact Lua values for the 64-bit integers of JSON and SQL. Up to 2^53
 * they are numbers, and beyond that int64 cdata. LuaJIT's C API can neither
 * create nor read cdata, so each state keeps two small Lua helpers. Scripts
 * still have no access to the ffi library.
 */
#ifndef HOST_SCRIPT_VALUE_INT64_H
#define HOST_SCRIPT_VALUE_INT64_H

#include <lua.h>
#include <stdbool.h>
#include <stdint.h>

#define INT64_EXACT (INT64_C(1) << 53) /* doubles are exact up to here */

/** lua_type() of cdata; lua.h has no name for it. */
#define INT64_CDATA 10

/** Prepares a state whose base library is open. Call from protected code. */
void int64_register(lua_State *L);

/**
 * Pushes a number up to 2^53, and int64 cdata beyond. May raise a memory error
 * or an error from the count hook.
 */
void int64_push(lua_State *L, int64_t value);

enum int64_kind {
    INT64_NOT,   /* not an integer */
    INT64_VALUE, /* the integer is in *value */
    INT64_RANGE, /* a uint64 beyond int64, or a double beyond 2^53 */
};

/** Reads an integral number, or int64 or uint64 cdata. Reading cdata may raise
 * the same errors as int64_push. */
enum int64_kind int64_read(lua_State *L, int index, int64_t *value);

#endif
