/*
 * Ctx HTTP -- ctx:http, the Lua side of model/http/journal.h.
 */
#ifndef HOST_SCRIPT_CALL_CTX_HTTP_H
#define HOST_SCRIPT_CALL_CTX_HTTP_H

#include "script/call/handler_code.h"

int ctx_http(lua_State *L);

/** Call after a handler has returned. Raises an error if an HTTP request had an
 * effect and this run did not use its response. */
int ctx_http_finish(struct handler_code *code, lua_State *L);

/** If the failure is about a nil value, appends the reason why the last
 * response had no `json` field. */
void ctx_http_explain(const struct handler_code *code, struct failure *failure);

/** The journal of the running listener, or NULL. */
struct journal *ctx_http_journal(const struct handler_code *code);

/** Pushes lines of "name: value" as a table with names in lower case. */
void ctx_http_push_headers(lua_State *L, struct text lines);

#endif
