/*
 * Test probe -- observes the Lua state of the specs and every sandbox that they
 * open. It keeps the trace, and the scripts' prints and stack traces, for a
 * failing spec. It passes executed lines to the coverage counts and the
 * debugger.
 */
#ifndef HOST_FRONT_KIT_TEST_PROBE_H
#define HOST_FRONT_KIT_TEST_PROBE_H

#include "script/vm/script_inputs.h"

#include <lua.h>

/** Adds `probe`, `breakpoint` and `files` to the table on top of the stack. */
void test_probe_register(lua_State *L);

/** Connects `inputs` to the probe that core.probe created, if any. `folder` is
 * the application's folder, and is borrowed. */
void test_probe_connect(lua_State *L, const char *folder,
                        struct script_inputs *inputs);

#endif
