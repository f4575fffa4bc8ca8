/*
 * Core module -- `require "moontide.core"`: a host inside another Lua state,
 * such as busted or a REPL. The testing kit (lua/moontide/testing.lua) uses it.
 * Values cross as JSON text, and the convenience API is written in Lua.
 */
#ifndef HOST_FRONT_KIT_CORE_MODULE_H
#define HOST_FRONT_KIT_CORE_MODULE_H

#include "script/script.h"

#include <lua.h>

/** Pushes the module's table. Lua's loader requires this name. */
__attribute__((visibility("default"))) int luaopen_moontide_core(lua_State *L);

/* The functions below are shared with front/kit/core_read.c,
 * front/kit/core_operate.c and front/kit/core_command.c, which add host
 * methods. */

struct append_event;
struct buffer;
struct test_host;

/**
 * The host in the userdata at `arg`. Raises an error unless it is an open host.
 */
struct test_host *core_module_host(lua_State *L, int arg);
/** Pushes a buffer that Lua's collector frees. */
struct buffer *core_module_scratch(lua_State *L);
/**
 * Ends a method: pushes the buffer's content and clears it, or raises the
 * error. The caller must have released its resources.
 */
int core_module_answer(lua_State *L, enum status status, struct buffer *out,
                       const struct diag *diag);
/**
 * Reads the event on top of the stack. The result borrows the table's strings.
 */
void core_module_event(lua_State *L, struct append_event *event);
/**
 * Script options for a pure check, from the stack: the application folder at
 * index 1, the scripts folder at 2 and the table of settings at 5.
 */
struct script_options core_module_options(lua_State *L,
                                          const struct clock *clock,
                                          const struct log *log);

#endif
