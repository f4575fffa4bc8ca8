/*
 * App merge -- builds `moontide.config` from the values of a release and those
 * that are the host's own.
 */
#ifndef HOST_SCRIPT_VM_APP_MERGE_H
#define HOST_SCRIPT_VM_APP_MERGE_H

#include "script/vm/script_inputs.h"

/** Pushes a new table. Raises an error if the release leaves a value to the
 * host, and the host's configuration lacks it. */
void app_merge_push(struct lua_State *L, const struct script_inputs *inputs);

#endif
