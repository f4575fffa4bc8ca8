/*
 * Key order -- replaces `pairs` and `next` with versions that can visit keys in
 * sorted order. LuaJIT's own order differs between runs and processes, so a
 * rerun could assign the idempotency key of an HTTP call to a different
 * request.
 */
#ifndef HOST_SCRIPT_VM_KEY_ORDER_H
#define HOST_SCRIPT_VM_KEY_ORDER_H

#include "script/vm/state.h"

/** Replaces the globals `pairs` and `next`, and turns sorting on. May raise an
 * error. */
void key_order_install(lua_State *L);

/** Turns sorting on or off, if key_order_install was called. Never raises an
 * error. */
void key_order_set(struct script_state *state, bool sorted);

#endif
