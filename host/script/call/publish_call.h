/*
 * Publish call -- calls a route's `map` function and a publisher's function.
 */
#ifndef HOST_SCRIPT_CALL_PUBLISH_CALL_H
#define HOST_SCRIPT_CALL_PUBLISH_CALL_H

#include "driver/net/connector.h"
#include "script/call/handler_run.h"

/** Maps one part of the job's event and passes the result to call->mapped. */
int publish_call_map(lua_State *L, struct handler_job *job);

/** Calls a publisher's function. `function` is a registry reference. The error
 * text is allocated in `arena`. */
struct connector_result publish_call_send(struct script_state *state,
                                          int function,
                                          const struct cloudevent *event,
                                          struct arena *arena);

/** Pushes the table that a publisher's function receives. May raise. */
void publish_call_push(lua_State *L, const struct cloudevent *event);

#endif
