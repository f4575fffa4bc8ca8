/*
 * Handler parts -- passes a message that upcasting splits to the user's
 * functions part by part, in one protected call. The parts share a position and
 * an id, and succeed or fail together. A message of a read model topic
 * may likewise be preceded by the retraction of its previous state.
 */
#ifndef HOST_SCRIPT_CALL_HANDLER_PARTS_H
#define HOST_SCRIPT_CALL_HANDLER_PARTS_H

#include "script/call/handler_run.h"

/** Runs on the upcast message or one of its parts, whose type is job->type. */
typedef int (*handler_part_fn)(lua_State *L, struct handler_job *job);

/**
 * Calls fn for the message, or for each part that the declaration handles. With
 * `by_key`, skips parts that lack the call's key. Stops when job->failed is
 * set.
 */
void handler_parts_each(lua_State *L, struct handler_job *job, bool by_key,
                        handler_part_fn fn);

/** Pushes the event that fn is called for. */
void handler_parts_push_event(lua_State *L, struct handler_job *job);

#endif
