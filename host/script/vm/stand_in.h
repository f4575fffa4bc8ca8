/*
 * Stand-in -- replaces a library that a release uses, if the release is loaded
 * only for a comparison. Any member, call or operation gives the stand-in
 * again, so most scripts load. After loading, each use raises an error.
 */
#ifndef HOST_SCRIPT_VM_STAND_IN_H
#define HOST_SCRIPT_VM_STAND_IN_H

#include "script/vm/state.h"

/** May raise. */
void stand_in_push(lua_State *L);

#endif
