/*
 * Sandbox -- the globals that scripts see: an allow-list of the Lua library,
 * with replacements for functions that could hang, leak or vary between runs.
 * It guards against accidents, not against hostile code.
 */
#ifndef HOST_SCRIPT_VM_SANDBOX_H
#define HOST_SCRIPT_VM_SANDBOX_H

#include "script/vm/state.h"

/** CONFIG, suggesting the nearest valid name, if a name cannot be granted. */
enum status sandbox_check_grants(const char *const *grants,
                                 struct diag *diag) MUST_CHECK;

/**
 * Opens the libraries and installs the locked environment as the globals of a
 * new state. `jit` also turns the compiler on. Call from protected code.
 */
void sandbox_open(lua_State *L, const char *const *grants, bool jit);

/** Whether the files name anything that the grant provides. */
bool sandbox_grant_is_used(const char *grant, const struct source_set *sources);

#endif
