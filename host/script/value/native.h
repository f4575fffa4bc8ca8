/*
 * Native -- the C functions behind the Lua modules in lua/moontide. A sandboxed
 * state passes them to its modules (script_state_push_native). Plain LuaJIT
 * (busted) gets them from `require "moontide.core"`.
 */
#ifndef HOST_SCRIPT_VALUE_NATIVE_H
#define HOST_SCRIPT_VALUE_NATIVE_H

#include <lua.h>
#include <stdbool.h>

/**
 * Registers the JSON codec and adds the functions to the table on top of the
 * stack. `sandboxed` means that script_state_open created the state. Call it
 * once per state, from protected code.
 */
void native_open(lua_State *L, bool sandboxed);

/** Maximum characters in the reason of moontide.reject. */
#define NATIVE_REASON_CHARS 1000

/** The kinds of marker value that the moontide module creates. */
enum native_kind {
    NATIVE_NONE,
    NATIVE_DELETE, /* moontide.delete */
    NATIVE_ADD,    /* moontide.add(n) */
    NATIVE_BYTES,  /* moontide.bytes(s) */
    NATIVE_SPLIT,  /* moontide.split(list) */
    NATIVE_REJECT, /* moontide.reject(reason, details) */
};

enum native_kind native_kind(lua_State *L, int index);
/** Pushes the first argument that the marker was created with. */
void native_push_value(lua_State *L, int index);

/** The registry key of an optional function that moontide.reject calls. */
#define NATIVE_ON_REJECT "moontide.on_reject"

#endif
