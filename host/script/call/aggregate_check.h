/*
 * Aggregate check -- checks that the target aggregate of a command's event has
 * an `apply` for it. Otherwise the event would make that stream permanently
 * unreadable. The check runs the upcast steps but never `apply`, because
 * another aggregate's state is not loaded.
 */
#ifndef HOST_SCRIPT_CALL_AGGREGATE_CHECK_H
#define HOST_SCRIPT_CALL_AGGREGATE_CHECK_H

#include "script/call/handler_run.h"

/**
 * Returns NULL if the event is acceptable, or else the reason, which stays on
 * the Lua stack. Call from protected code, because an upcast step may raise.
 */
const char *aggregate_check_event(lua_State *L, const struct handler_job *job,
                                  const struct append_event *event);

/** Like aggregate_check_event, for an event that a client appends to the event
 * store. Events of undeclared aggregates are accepted. INVALID gives the
 * reason. */
enum status aggregate_check_append(struct handler_code *code,
                                   const struct append_event *event,
                                   struct diag *diag) MUST_CHECK;

#endif
