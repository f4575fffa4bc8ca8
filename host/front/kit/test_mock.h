/*
 * Test mock -- carries calls of mocked modules from a sandbox to the spec's Lua
 * state.
 */
#ifndef HOST_FRONT_KIT_TEST_MOCK_H
#define HOST_FRONT_KIT_TEST_MOCK_H

#include "script/vm/script_inputs.h"

#include <lua.h>

/** core.serve_mocks(fn): fn takes a request and returns a reply, as strings. */
int test_mock_serve(lua_State *L);

/** Connects `inputs` to the function given to core.serve_mocks, if any. */
void test_mock_connect(lua_State *L, struct script_inputs *inputs);

#endif
