/*
 * Command answer -- converts what a command or decision has returned: a
 * rejection, or events for streams and typed events.
 */
#ifndef HOST_SCRIPT_CALL_COMMAND_ANSWER_H
#define HOST_SCRIPT_CALL_COMMAND_ANSWER_H

#include "script/call/handler_run.h"

/** Fills job->decision from the results, which start at index `first`. Invalid
 * results fail the job or raise an error. */
int command_answer_take(lua_State *L, struct handler_job *job, int first);

#endif
