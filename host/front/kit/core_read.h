/*
 * Core read -- the testing kit's queries: read models and SQL rows as JSON, and
 * read models folded without a database.
 */
#ifndef HOST_FRONT_KIT_CORE_READ_H
#define HOST_FRONT_KIT_CORE_READ_H

#include <lua.h>

/** Adds the methods to the table on the top of the stack. */
void core_read_register(lua_State *L);

/** core.fold: the read models of a pure fold over events. */
int core_read_fold(lua_State *L);

/** core.contracts(app, scripts, nil, nil, settings) -> a JSON object of the
 * event types that have fields; see model/event_contract.h */
int core_read_contracts(lua_State *L);

/** core.canonical(text, type, precision, scale) -> its form under `strict`, or
 * nothing */
int core_read_canonical(lua_State *L);

#endif
