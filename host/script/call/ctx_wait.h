/*
 * Ctx wait -- encloses each wait of a handler for its transaction. Any such
 * wait may carry a slow statement that the handler has queued.
 */
#ifndef HOST_SCRIPT_CALL_CTX_WAIT_H
#define HOST_SCRIPT_CALL_CTX_WAIT_H

#include "script/call/handler_code.h"

/** Gives the database the call's deadline, and the supervisor a reason to wait
 * for its answer. Raises an error if the deadline has passed. */
void ctx_wait_begin(struct handler_code *code, lua_State *L);
/** The same without that error, for a caller that must clean up afterwards. */
void ctx_wait_resume(struct handler_code *code, lua_State *L);
/** Counts the wait against the call's time. It may be repeated. */
void ctx_wait_end(struct handler_code *code, lua_State *L);

#endif
