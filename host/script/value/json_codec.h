/*
 * JSON codec -- exact conversion between JSON text and Lua values.
 *
 * Decoding: objects and arrays become tables. Arrays get the array metatable,
 * so [] stays []. null is moontide.null (the NULL light userdata, as in cjson).
 * Integers beyond 2^53 become int64 cdata. Other numbers are doubles, including
 * -0. A number that fits neither is a big number (big_number.h). If a name
 * repeats, the last value wins.
 *
 * Encoding: keys are sorted bytewise. A table is an array if it has the array
 * metatable, or is untagged with keys 1..n, n > 0. An untagged empty table is
 * {}. Other metatables are refused, because their behaviour would be lost. A
 * double uses the fewest of 15, 16 or 17 digits that read back exactly, in any
 * locale. Beyond 2^53 it keeps a fraction or exponent, so that it stays a
 * double.
 *
 * Errors name the path, with indexes from 1: payload.items[3].price.
 */
#ifndef HOST_SCRIPT_VALUE_JSON_CODEC_H
#define HOST_SCRIPT_VALUE_JSON_CODEC_H

#include "base/buffer.h"
#include "base/status.h"
#include "base/text.h"

#include <lua.h>

/**
 * Creates the metatables in a state whose base library is open. Call it once,
 * first, from protected code.
 */
void json_codec_register(lua_State *L);

/**
 * Pushes the value of JSON text, which need not be validated. INVALID says why
 * and where, and pushes nothing. `root` starts the error's path ("payload",
 * "state"). Raises an error only at the limits of memory and time.
 */
enum status json_codec_decode(lua_State *L, struct text json, const char *root,
                              struct diag *diag) MUST_CHECK;

/** Like json_codec_decode, but a big number is INVALID. It is for input whose
 * sender can still correct it. */
enum status json_codec_decode_narrow(lua_State *L, struct text json,
                                     const char *root,
                                     struct diag *diag) MUST_CHECK;

/**
 * Appends the value at `index` as JSON. INVALID names the path, starting with
 * `root`, and leaves `out` unchanged. It may raise like json_codec_decode; it
 * then leaks nothing, but `out` may hold partial text.
 */
enum status json_codec_encode(lua_State *L, int index, const char *root,
                              struct buffer *out, struct diag *diag) MUST_CHECK;

/** Like json_codec_encode, but also refuses a table that is reached twice. JSON
 * would turn it into two tables, so a script's behaviour would depend on
 * whether the value had been stored and reloaded. */
enum status json_codec_encode_tree(lua_State *L, int index, const char *root,
                                   struct buffer *out,
                                   struct diag *diag) MUST_CHECK;

/** Returns the last index of the list at the positive stack `index`, or -1 if
 * the value is not a list. The list may have holes. An empty table is a list
 * unless tagged otherwise. */
int json_codec_list_length(lua_State *L, int index);

/* Functions for Lua code. Each raises an error on bad input. */

/** moontide.array(t): tags t (or a new table) as an array. */
int json_codec_array(lua_State *L);
/** moontide.object(t): tags t (or a new table) as an object, so that an empty
 * one stays {} and one with number keys is refused. */
int json_codec_object(lua_State *L);
/** moontide.json.decode(text) -> value */
int json_codec_lua_decode(lua_State *L);
/** moontide.json.encode(value) -> text */
int json_codec_lua_encode(lua_State *L);

#endif
