/*
 * Declare warnings -- finds likely mistakes in the functions of declarations
 * and their modules, such as state kept in a file-level local, or an undeclared
 * variable. script.c calls it after loading.
 */
#ifndef HOST_SCRIPT_DECLARE_DECLARE_WARNINGS_H
#define HOST_SCRIPT_DECLARE_DECLARE_WARNINGS_H

#include "script/declare/declare.h"

/**
 * Fills set->warnings. The rest of the set and the state's sources must be
 * complete. Raises an error only if the stack cannot grow.
 */
void declare_warnings_find(lua_State *L, struct declare_set *set);

#endif
