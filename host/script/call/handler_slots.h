/*
 * Handler slots -- carries the states of a running batch from one Lua state to
 * another as JSON, just as storing and loading them would.
 */
#ifndef HOST_SCRIPT_CALL_HANDLER_SLOTS_H
#define HOST_SCRIPT_CALL_HANDLER_SLOTS_H

#include "script/call/handler_code.h"

/** Between calls only. False: a state is not valid JSON or does not fit. */
bool handler_slots_copy(const struct handler_code *from,
                        const struct handler_code *to);

/** Empties a slot of the table that the reference names. Never raises. */
void handler_slots_drop(lua_State *L, int slots, size_t slot);

#endif
