/*
 * Ctx HTTP -- ctx:http, the Lua side of outcall/journal.h.
 */
#ifndef HOST_SCRIPT_CALL_CTX_HTTP_H
#define HOST_SCRIPT_CALL_CTX_HTTP_H

#include "script/call/handler_code.h"

int ctx_http(lua_State *L);

/** The journal of the running listener, or NULL. */
struct journal *ctx_http_journal(const struct handler_code *code);

/** Pushes lines of "name: value" as a table with names in lower case. */
void ctx_http_push_headers(lua_State *L, struct text lines);

#endif
