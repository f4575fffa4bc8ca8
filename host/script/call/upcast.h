/*
 * Upcast -- runs the steps that convert a stored event to the newest revision
 * of its type (model/event_types.h) when a handler reads it. The steps run
 * inside the handler's protected call, so an error fails the message and their
 * time counts against the limit.
 */
#ifndef HOST_SCRIPT_CALL_UPCAST_H
#define HOST_SCRIPT_CALL_UPCAST_H

#include "script/call/handler_code.h"

/**
 * Upcasts the payload on top of the stack from an older revision, in place.
 * Raises an error if a step splits it although the type has no `into`.
 */
void upcast_payload(struct handler_code *code, lua_State *L,
                    const struct event_type *type, int revision);

/**
 * Replaces the payload on top of the stack with the list of its upcast parts,
 * each { type =, revision =, payload = } at the newest revision. An event that
 * is not split has one part.
 */
void upcast_parts(struct handler_code *code, lua_State *L,
                  const struct event_type *type, int revision);

/** Applies script/value/declared_value.h to the payload on top of the stack,
 * which was just decoded and has the newest revision of the type `name`. */
void upcast_convert(const struct handler_code *code, lua_State *L,
                    struct text name, bool strict);

#endif
