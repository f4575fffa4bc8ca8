/*
 * Handler keys -- calls a declaration's key function, validates its results,
 * and emits each distinct key once, in order. Part of
 * script/call/handler_call.c.
 */
#ifndef HOST_SCRIPT_CALL_HANDLER_KEYS_H
#define HOST_SCRIPT_CALL_HANDLER_KEYS_H

#include "script/call/handler_run.h"

/** The entry function ENTRY_KEYS: passes the keys to job->emit. */
int handler_keys_enter(lua_State *L);

/**
 * Whether the current part of the message has the call's key. Always true
 * without a key function. An invalid key fails the job. Call from protected
 * code.
 */
bool handler_keys_match(lua_State *L, struct handler_job *job);

/** Implements handler_ops.keys. */
enum status handler_keys_report(void *self, const struct handler_call *call,
                                handler_key_fn emit, void *arg,
                                struct failure *failure) MUST_CHECK;

#endif
