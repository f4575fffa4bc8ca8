/*
 * Lock -- read-only tables for scripts. An empty proxy table forwards reads to
 * the real table and refuses assignments.
 */
#ifndef HOST_SCRIPT_VM_LOCK_H
#define HOST_SCRIPT_VM_LOCK_H

#include <lua.h>
#include <stdbool.h>

/**
 * Replaces the table on top of the stack with its lock. `name` appears in the
 * error message. Call from protected code.
 */
void lock_library(lua_State *L, const char *name);

/** Locks each table inside the table on top of the stack, except `config`. */
void lock_members(lua_State *L, const char *name);

/** Like lock_library, for the globals. The error reads "assignment to global
 * 'x' (...)". */
void lock_globals(lua_State *L);

/**
 * If the value at `index` is a lock, pushes the real table and returns true.
 */
bool lock_push_real(lua_State *L, int index);

#endif
