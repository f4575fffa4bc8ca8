/*
 * Ctx option -- reads the options and arguments of the ctx methods that cause
 * effects. Errors are raised as `ctx:METHOD: what`.
 */
#ifndef HOST_SCRIPT_CALL_CTX_OPTION_H
#define HOST_SCRIPT_CALL_CTX_OPTION_H

#include "model/effect/effects.h"
#include "script/call/handler_code.h"

/** Returns the effects of the running call. Raises an error if the handler may
 * not cause effects. */
struct effects *ctx_option_effects(struct handler_code *code, lua_State *L,
                                   const char *method);

/** Ensures that `index` holds a table of options, and refuses any option that
 * is not in `names` (NULL-terminated). */
void ctx_option_check(lua_State *L, int index, const char *method,
                      const char *const *names);

/** Reads a text option; .data is NULL if it is absent. Pushes one value, which
 * keeps the text alive. */
struct text ctx_option_text(lua_State *L, int options, const char *name);

/** Reads the option `id`, which is a UUID or any other text, as for `moontide
 * emit`. Returns false if it is absent. */
bool ctx_option_id(lua_State *L, int options, const char *method,
                   struct uuid *id);

/** Reads a UUID option. Returns false if it is absent. */
bool ctx_option_uuid(lua_State *L, int options, const char *method,
                     const char *name, struct uuid *id);

/**
 * Encodes the value at `index` as JSON in a string on the Lua stack, so that a
 * later error leaks nothing. `root` names the value in errors.
 */
struct text ctx_option_json(struct handler_code *code, lua_State *L, int index,
                            const char *method, const char *root);

#endif
