/*
 * Upvalue scan -- finds file-level locals that a user's function assigns,
 * because they outlive messages and rollbacks. It also finds the globals that a
 * file uses, which are mostly typos.
 *
 * It reads bytecode in its own Lua state, because scripts must not have the
 * libraries that this needs.
 */
#ifndef HOST_SCRIPT_DECLARE_UPVALUE_SCAN_H
#define HOST_SCRIPT_DECLARE_UPVALUE_SCAN_H

#include "base/arena.h"
#include "base/status.h"

#include <stdbool.h>

struct upvalue_scan; /* script/declare/upvalue_scan.c */

/** Where a function was defined. Strings are borrowed for the call. */
struct upvalue_function {
    const char *chunk; /* "handlers/x.lua" */
    int first, last;   /* line range */
};

typedef void (*upvalue_fn)(void *arg, const char *variable, int line);

/** Returns NULL if memory runs out or jit.util is missing. No warnings are
 * produced in that case. */
struct upvalue_scan *upvalue_scan_open(const char *app_dir);
void upvalue_scan_close(struct upvalue_scan *scan); /* NULL is allowed */

/** Calls fn for each assignment to an upvalue in the function. Does nothing if
 * the file cannot be read. */
void upvalue_scan_function(struct upvalue_scan *scan,
                           const struct upvalue_function *function,
                           upvalue_fn fn, void *arg);

typedef void (*global_fn)(void *arg, const char *variable, int line,
                          bool assigned);

/** Calls fn for each use of a global variable in the file, in line order. */
void upvalue_scan_globals(struct upvalue_scan *scan, const char *chunk,
                          global_fn fn, void *arg);

#endif
