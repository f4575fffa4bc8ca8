/*
 * Guarded -- replacements for Lua library functions that could hang, exhaust
 * memory or vary between runs. The pattern functions are in
 * script/vm/pattern.h. script/vm/sandbox.c installs them all.
 */
#ifndef HOST_SCRIPT_VM_GUARDED_H
#define HOST_SCRIPT_VM_GUARDED_H

#include <lua.h>

int guarded_rawget(lua_State *L); /* reads through locks */
int guarded_rawset(lua_State *L); /* refuses locked tables */
int guarded_random(lua_State *L); /* seeded by script_state_seed */
int guarded_randomseed(lua_State *L);
/** Replaces print. Its upvalue is the original globals table. */
int guarded_print(lua_State *L);
/** Replaces string.rep. Its upvalue is the original function. */
int guarded_rep(lua_State *L);
/** Replaces table.sort. Its upvalue is the original function. */
int guarded_sort(lua_State *L);

/** Pushes pcall and xpcall, built on the pcall of the globals at `hidden`. */
void guarded_push_calls(lua_State *L, int hidden);

/** Makes the global tostring keep all digits of whole numbers. Call it before
 * the globals are locked. */
void guarded_replace_tostring(lua_State *L);

/** Makes the global tonumber raise an error for a number beyond 64 bits. Call
 * it before the globals are locked. */
void guarded_replace_tonumber(lua_State *L);

/** Replaces the globals `pairs` and `next` with versions that see every field
 * of an event. May raise. */
void guarded_replace_iterators(lua_State *L);

/** The registry key of a metatable that scripts cannot see. */
#define GUARDED_HIDDEN "moontide.hidden"

/** Creates that metatable, and makes the global `getmetatable` hide it. */
void guarded_hide_metatable(lua_State *L);

#endif
