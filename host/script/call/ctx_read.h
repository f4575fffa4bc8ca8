/*
 * Ctx read -- ctx:read, and the rules for statements that name a projection's
 * table (model/effect/model_wait.h).
 */
#ifndef HOST_SCRIPT_CALL_CTX_READ_H
#define HOST_SCRIPT_CALL_CTX_READ_H

#include "script/call/handler_code.h"

struct sql_text; /* script/value/sql_text.h */

/** ctx:read(projection, key[, options]) -> state or nil */
int ctx_read(lua_State *L);

/** These raise an error if the statement must wait, or if a projection may not
 * run it. The first ensures that it will read current rows. */
void ctx_read_await(struct handler_code *code, lua_State *L, const char *method,
                    const struct sql_text *statement);
/** For a query that can be repeated: queues the tests of its projections. */
void ctx_read_queue(struct handler_code *code, lua_State *L,
                    const struct sql_text *statement);
/** After that query. If it returns false, call ctx_read_await and repeat it. */
bool ctx_read_passes(struct handler_code *code, lua_State *L);

#endif
