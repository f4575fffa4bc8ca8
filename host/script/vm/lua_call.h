/*
 * Lua call -- the only place that enters Lua in protected mode. It arms the
 * limits, converts every kind of exit into an outcome with a readable message,
 * and leaves the stack balanced. A successful call costs one clock read and one
 * lua_pcall, and allocates nothing.
 *
 * A nested call (ctx:try) keeps the deadline of the outermost one. C code
 * should put everything that may raise an error into a function for
 * lua_call_run.
 */
#ifndef HOST_SCRIPT_VM_LUA_CALL_H
#define HOST_SCRIPT_VM_LUA_CALL_H

#include "base/text.h"
#include "engine/rows/failure.h"
#include "script/vm/state.h"

enum lua_outcome {
    LUA_CALL_OK,
    LUA_CALL_ERROR,     /* the script raised */
    LUA_CALL_PERMANENT, /* the script raised moontide.permanent */
    LUA_CALL_TIMEOUT,   /* limits.time; also fails all outer calls */
    LUA_CALL_MEMORY,    /* limits.memory; also fails all outer calls */
    LUA_CALL_HOST, /* lua_call_raise_host; the original diag is in `host` */
};

/** Describes a failed call; left unchanged if the call succeeds. May be
 * allocated on the stack. */
struct lua_failure {
    enum lua_outcome outcome;
    /** "handlers/x.lua:12: why": valid UTF-8 without NUL, at most
     * FAILURE_REASON_CHARS characters. */
    char message[FAILURE_REASON_SIZE];
    char trace[FAILURE_TRACE_SIZE]; /* "\n"-separated frames, may be "" */
    int64_t snooze_us; /* ERROR: the delay of moontide.snooze, or 0 */
    struct diag host;  /* set only for LUA_CALL_HOST */
};

/**
 * lua_pcall(L, nargs, nresults) with limits and outcomes. On failure, the
 * function and arguments are popped and nothing is pushed. `L` may be any
 * thread of the state.
 *
 * A host error, timeout or memory error fails the call even if the script
 * catches it and returns. The exception is a HOST error that a nested
 * lua_call_protected has taken, as in ctx:try.
 */
enum lua_outcome lua_call_protected(lua_State *L, int nargs, int nresults,
                                    struct lua_failure *failure) MUST_CHECK;

/** Prepares a new state for the calls below. Returns false if out of memory. */
bool lua_call_init(struct script_state *state) MUST_CHECK;

/**
 * Runs fn(L) protected on the main thread. The stack holds only `arg`, as light
 * userdata. Results are dropped. Allocates nothing.
 */
enum lua_outcome lua_call_run(struct script_state *state, lua_CFunction fn,
                              void *arg,
                              struct lua_failure *failure) MUST_CHECK;
/** Like lua_call_run, with the time limit of loading. Use it for work that
 * calls no handler. */
enum lua_outcome lua_call_setup(struct script_state *state, lua_CFunction fn,
                                void *arg,
                                struct lua_failure *failure) MUST_CHECK;

/** Calls `fn` with the value at the positive `index`, and returns false if it
 * raises an error. `fn` must run no script code. A memory error is raised
 * again. */
bool lua_call_succeeds(lua_State *L, lua_CFunction fn, int index);

/** Like lua_call_run, for a foreign state (the testing kit) and without limits.
 * An error's text goes to `diag`. */
enum status lua_call_foreign(lua_State *L, lua_CFunction fn, void *arg,
                             struct diag *diag) MUST_CHECK;

/**
 * Raises an error from a C function inside a protected call. The call ends with
 * HOST and this diag even if the script catches the error, which it sees as
 * "script:line: message". Never returns.
 */
int lua_call_raise_host(lua_State *L, const struct diag *diag);

/**
 * Raises the failure of a nested call again, keeping its message and its
 * outcome (permanent or host). Never returns.
 */
int lua_call_raise_failure(lua_State *L, const struct lua_failure *failure);

/**
 * "script:line" of the Lua code that called the running C function, or "".
 * Allocates nothing.
 */
void lua_call_where(lua_State *L, char out[LIMITS_TEXT_SIZE]);

/**
 * moontide.permanent(message): returns a value to raise, which records its
 * caller's location.
 */
int lua_call_permanent(lua_State *L);

/** moontide.snooze(duration): raises an error that carries the duration. */
int lua_call_snooze(lua_State *L);

/**
 * Compiles a text chunk ("@handlers/x.lua") in the sandbox and pushes its
 * function. Bytecode is refused. Never raises. CONFIG: "file:line: what".
 */
enum status lua_call_load(lua_State *L, struct text source, const char *name,
                          struct diag *diag) MUST_CHECK;

/** Returns the failure class for failure_set: "error", "timeout" or
 * "memory". */
const char *lua_call_class(enum lua_outcome outcome);

/**
 * Converts a failed call for the models: FAILED with *failure or, for HOST, the
 * database's status and diag.
 */
static inline enum status lua_call_report(const struct lua_failure *from,
                                          struct failure *failure,
                                          struct diag *diag)
{
    if (from->outcome == LUA_CALL_HOST) {
        if (diag != NULL)
            *diag = from->host;
        return from->host.status;
    }
    failure_set(failure, from->outcome == LUA_CALL_PERMANENT,
                lua_call_class(from->outcome), "%s", from->message);
    return STATUS_FAILED;
}

#endif
