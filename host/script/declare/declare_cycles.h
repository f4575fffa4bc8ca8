/*
 * Declare cycles -- finds synchronous listeners that can trigger themselves.
 * It sees only event types that a handler names in a literal after `:emit`.
 */
#ifndef HOST_SCRIPT_DECLARE_DECLARE_CYCLES_H
#define HOST_SCRIPT_DECLARE_DECLARE_CYCLES_H

#include "script/declare/declare.h"

/** Whether the events that this handler emits lead back to it. */
bool declare_cycles_has(lua_State *L, const struct declare_set *set,
                        const struct declaration *listener, size_t handler);

#endif
