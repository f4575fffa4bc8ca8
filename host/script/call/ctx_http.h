/*
 * Ctx HTTP -- ctx:http, the Lua side of outcall/journal.h.
 */
#ifndef HOST_SCRIPT_CALL_CTX_HTTP_H
#define HOST_SCRIPT_CALL_CTX_HTTP_H

#include "script/call/handler_code.h"

int ctx_http(lua_State *L);

/** Call when a handler has returned. Raises if the run left the response to a
 * request with an effect unused. */
int ctx_http_finish(struct handler_code *code, lua_State *L);

/** Adds to an error about a nil value why the last response had no `json`. */
void ctx_http_explain(const struct handler_code *code, struct failure *failure);

/** The journal of the running listener, or NULL. */
struct journal *ctx_http_journal(const struct handler_code *code);

/** Pushes lines of "name: value" as a table with names in lower case. */
void ctx_http_push_headers(lua_State *L, struct text lines);

#endif
