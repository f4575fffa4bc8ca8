/*
 * Handler slots -- carries the states of a running batch from one Lua state to
 * another as JSON, just as storing and loading them would.
 */
#ifndef HOST_SCRIPT_CALL_HANDLER_SLOTS_H
#define HOST_SCRIPT_CALL_HANDLER_SLOTS_H

#include "script/call/handler_code.h"

/** Copies the slots' states. Call it only between handler calls. Returns false
 * if a state cannot be encoded as JSON or does not fit in memory. */
bool handler_slots_copy(const struct handler_code *from,
                        const struct handler_code *to);

/** Empties a slot of the table with the registry reference `slots`. Never
 * raises an error. */
void handler_slots_drop(lua_State *L, int slots, size_t slot);

#endif
