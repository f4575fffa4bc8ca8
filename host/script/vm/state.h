/*
 * Script state -- one LuaJIT state with its limits and sandbox. This header is
 * private to script/.
 *
 * Code that may raise an error must run inside lua_call_*
 * (script/vm/lua_call.h), because nothing recovers from a Lua panic.
 */
#ifndef HOST_SCRIPT_VM_STATE_H
#define HOST_SCRIPT_VM_STATE_H

#include "base/log.h"
#include "base/status.h"
#include "engine/rows/failure.h"
#include "script/vm/limits.h"
#include "script/vm/script_inputs.h"

#include <lauxlib.h>
#include <lua.h>

struct state_options {
    int64_t time_us; /* limits.time */
    int64_t memory;  /* limits.memory */
    bool jit;
    const char *const *grants; /* NULL-terminated, or NULL */
    const char *app_dir;       /* absolute or relative; NULL: no require of
                                  files */
    const char *scripts;       /* relative to app_dir; may be NULL */
    const struct log *log;     /* destination of print, or NULL */
    struct script_inputs inputs;
};

/** Files in this folder may read the fields. The comments on a field or group
 * of fields name the file that writes it. */
struct script_state {
    struct limits limits; /* must be first: the allocator's data (limits.c) */
    lua_State *L;         /* main thread */
    const struct log *log;
    char *app_dir;              /* real path, NULL: none */
    char *scripts;              /* real path, NULL: none */
    struct source_set *sources; /* owned by script.c; may be NULL */
    struct script_inputs inputs;
    bool package_granted;
    uint64_t random[4];     /* math.random's state; see script_state_seed */
    int globals_ref;        /* real table behind the locked globals */
    int hidden_ref;         /* the original globals, hidden from scripts */
    int modules_ref;        /* name -> module, for require */
    int native_ref;         /* C functions for the modules in lua/moontide */
    bool breakpoint_logged; /* owned by script_inputs.c */
    /* owned by key_order.c */
    int key_order_ref; /* 0: not installed */
    bool keys_sorted;
    /* owned by lua_call.c */
    int error_ref;         /* message handler */
    int runner_ref;        /* runs the C function of lua_call_run */
    int depth;             /* protected calls that are open */
    bool out_of_memory;    /* a call has ended with a memory error */
    bool host_failed;      /* the innermost call used lua_call_raise_host */
    struct diag host_diag; /* the diag passed to lua_call_raise_host */
    char error_where[LIMITS_TEXT_SIZE]; /* "file:line" of the last error */
    char error_trace[FAILURE_TRACE_SIZE];
    /* the last failure of a nested call, which its caller may raise again */
    char inner_message[LIMITS_TEXT_SIZE];
    char inner_trace[FAILURE_TRACE_SIZE];
};

/** Creates a state. CONFIG: an unknown grant (the message suggests the nearest
 * name) or a missing folder. LIMIT: the memory limit is too small for an empty
 * state. */
enum status script_state_open(const struct state_options *options,
                              struct script_state **state_out,
                              struct diag *diag) MUST_CHECK;
void script_state_close(struct script_state *state); /* NULL is allowed */

/** The state that owns a Lua thread. Not valid for a foreign lua_State. */
static inline struct script_state *script_state_of(lua_State *L)
{
    return (struct script_state *)limits_of(L);
}

/** Seeds math.random, so that the next call's numbers depend only on `seed`. */
void script_state_seed(struct script_state *state, uint64_t seed);

/**
 * Pushes the table of C functions that the modules in lua/moontide receive as
 * their second argument, after their name. Fill it before the first require
 * "moontide". Call from protected code.
 */
void script_state_push_native(struct script_state *state, lua_State *L);

#endif
