/*
 * Job options -- reads after, at, unique, replace and priority from a Lua
 * table.
 */
#ifndef HOST_SCRIPT_VALUE_JOB_OPTIONS_H
#define HOST_SCRIPT_VALUE_JOB_OPTIONS_H

#include "topic/append_job.h"

#include <lua.h>

/** Reads the options that the table at `index` has. The unique text belongs to
 * the table. Raises an error that starts with `caller` if one is invalid. */
struct append_job job_options_read(lua_State *L, int index, const char *caller);

#endif
