/*
 * Job options -- reads after, at, unique, replace and priority from a Lua
 * table.
 */
#ifndef HOST_SCRIPT_VALUE_JOB_OPTIONS_H
#define HOST_SCRIPT_VALUE_JOB_OPTIONS_H

#include "store/topic/events/append_job.h"

#include <lua.h>

/** Reads the job options in the table at `index`. The unique text is borrowed
 * from the table. If an option is invalid, raises an error that starts with
 * `caller`. */
struct append_job job_options_read(lua_State *L, int index, const char *caller);

#endif
