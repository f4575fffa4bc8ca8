/*
 * Declare lint -- runs the Lua modules that read the tokens of the loaded
 * scripts: lint.lua finds silent mistakes, and annotations.lua describes the
 * names for editors. Only callers that need the results pay for them.
 */
#ifndef HOST_SCRIPT_DECLARE_DECLARE_LINT_H
#define HOST_SCRIPT_DECLARE_DECLARE_LINT_H

#include "base/buffer.h"
#include "script/declare/declare.h"

/** Appends to set->warnings. Call it from protected code. */
void declare_lint(lua_State *L, struct declare_set *set);

/** Appends the editor annotations. Call it from protected code. */
void declare_annotate(lua_State *L, struct buffer *out);

#endif
