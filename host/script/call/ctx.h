/*
 * Ctx -- the handler's `ctx` argument: facts about the call, and SQL in the
 * processing transaction. Each declaration has one, usable only while one of
 * its handlers runs.
 *
 * Misuse raises an error at the script's line. A database error also raises,
 * and fails the call even if the script catches it, except with ctx:try.
 */
#ifndef HOST_SCRIPT_CALL_CTX_H
#define HOST_SCRIPT_CALL_CTX_H

#include "script/call/handler_code.h"

/** Creates the ctx of every declaration. Call from protected code. */
void ctx_register(struct handler_code *code, lua_State *L);

/**
 * Adds the common `now` and `log` to the running call's ctx, which is on top of
 * the stack. Call from protected code.
 */
void ctx_push_shared(struct handler_code *code, lua_State *L);

/** Pushes the ctx of the running call. Call from protected code. */
void ctx_push(struct handler_code *code, lua_State *L);

#endif
