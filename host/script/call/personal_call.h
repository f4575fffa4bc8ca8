/*
 * Personal call -- the parts of an erasure that need Lua: checking replacements
 * against `fields`, and upcasting a stored event. Neither function may be
 * called while a handler runs.
 */
#ifndef HOST_SCRIPT_CALL_PERSONAL_CALL_H
#define HOST_SCRIPT_CALL_PERSONAL_CALL_H

#include "model/event_personal.h"
#include "script/call/handler_code.h"

/** CONFIG if a personal member is not a declared field, or if its replacement
 * does not have the field's type. */
enum status personal_call_check(struct script_state *state,
                                const struct event_types *types,
                                struct diag *diag) MUST_CHECK;

/** Lists the events that handlers see for a stored one, in `arena`. INVALID if
 * its revision cannot be read or a step fails. The error quotes no data. */
enum status personal_call_parts(struct handler_code *code,
                                const struct message *message,
                                struct arena *arena, struct event_part **parts,
                                size_t *count, struct diag *diag) MUST_CHECK;

#endif
