/*
 * Ctx internal -- declarations shared by ctx.c and ctx_sql.c.
 */
#ifndef HOST_SCRIPT_CALL_CTX_INTERNAL_H
#define HOST_SCRIPT_CALL_CTX_INTERNAL_H

#include "script/call/handler_code.h"

/**
 * Returns the handler code for a ctx method, whose ctx is argument 1. Raises an
 * error if that ctx's call has ended. `what` is the method's name.
 */
struct handler_code *ctx_check(lua_State *L, const char *what);

#endif
