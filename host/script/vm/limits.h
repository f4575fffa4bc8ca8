/*
 * Limits -- bounds a script's memory and time. A counting allocator enforces
 * the memory limit. A count hook and long C loops check the deadline. Both fail
 * the running call, never the host.
 *
 * Time in which the process or machine was suspended does not count. A gap
 * between two clock checks extends the deadline if it used no CPU time and no C
 * function was waiting for the script (limits_spent).
 *
 * LuaJIT does not count nested C calls, so the hook also checks the depth of
 * the C stack, as do C functions that call back into a script.
 *
 * After the deadline, every instruction raises an error, so pcall cannot evade
 * it. Hooks do not run in compiled code, so with the JIT on only C functions
 * notice the deadline.
 */
#ifndef HOST_SCRIPT_VM_LIMITS_H
#define HOST_SCRIPT_VM_LIMITS_H

#include <lua.h>

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define LIMITS_TEXT_SIZE 160
/** Extra time for loading, because limits.time is sized for a handler. */
#define LIMITS_LOAD_SECONDS 5

/** The stack levels that belong to the code that called the host. */
struct limits_caller {
    lua_State *thread;
    int levels;
};

/** The limits of one Lua state. This struct is the first member of the
 * allocator's user data. */
struct limits {
    int64_t time_us;   /* time limit per outermost call */
    size_t memory;     /* memory limit in bytes */
    size_t used;       /* bytes the state holds */
    size_t collect_at; /* bytes in use that start a collection */
    bool overdrawn;    /* `used` passed `memory`; see limits_enforce_memory */
    bool strict;       /* no overdraft, to test failing allocations */
    lua_State *main;
    int64_t deadline; /* monotonic time; INT64_MAX between calls */
    bool expired;     /* the running call passed its deadline */
    bool suspended;   /* the host expired the call in order to run it again */
    bool refused;     /* an allocation was refused during the running call */
    bool loads;       /* no handler runs; calls get LIMITS_LOAD_SECONDS more */
    bool deep;        /* the C stack is currently beyond its bound */
    int64_t seen;     /* monotonic time of the last clock check */
    int64_t cpu, cpu_seen;        /* CPU time, and when it was read */
    int stalls;                   /* gaps that extended this call's deadline */
    uintptr_t stack_room;         /* bytes of C stack that a call may take */
    uintptr_t stack_bound;        /* addresses below it are too deep; 0: none */
    char where[LIMITS_TEXT_SIZE]; /* "file:line" at which the deadline passed */
    struct limits_caller caller;  /* set during a nested call */
    lua_Hook on_line;             /* see limits_watch_lines */
    lua_Alloc allocate;           /* the underlying allocator */
    void *allocate_data;
};

/** The limits of a state made by script_state_open, from any of its threads. */
static inline struct limits *limits_of(lua_State *L)
{
    void *data = NULL;

    (void)lua_getallocf(L, &data);
    return data;
}

/** Installs the counting allocator and the hook in a new state. */
void limits_install(lua_State *L, struct limits *limits);
/** Removes the counting allocator and the hook, so that lua_close frees with
 * the original allocator. */
void limits_remove(lua_State *L, const struct limits *limits);

/**
 * Call before a nested call, so that limits_where ignores the current frames.
 * Returns the previous value, which the caller must restore.
 */
struct limits_caller limits_enter(lua_State *L);

/** Starts the clock of an outermost call. */
void limits_arm(struct limits *limits);
/** Stops the clock. The flags stay readable until the next limits_arm. */
void limits_disarm(struct limits *limits);
/** Gives the running call LIMITS_LOAD_SECONDS more. */
void limits_allow_load(struct limits *limits);
/** Sets the time that the running call has left, and returns the previous
 * amount. */
int64_t limits_replace_time(struct limits *limits, int64_t left_us);

/** Calls `on_line` before each line, or stops doing so if it is NULL. Turns the
 * JIT compiler off for good. */
void limits_watch_lines(struct limits *limits, lua_Hook on_line);

/** Frees all garbage. A finalizer may raise. */
void limits_collect(lua_State *L);
/** Call if `overdrawn` is set. Collects garbage, and raises an error if live
 * data exceeds the limit. The hook calls this function; explicit calls cover
 * compiled code and the end of a call, where no hook runs. */
void limits_enforce_memory(lua_State *L);

/** Raises an error if the deadline has passed. C loops call it every few
 * thousand steps. */
void limits_check(lua_State *L);

/** Makes every further instruction of the outermost call raise an error, in
 * every coroutine, so that neither pcall nor ctx:try can continue it. */
void limits_expire(lua_State *L);

/**
 * Call after a C function has waited for the script, as in a database call.
 * That time counts against the limit although it used no CPU.
 */
void limits_spent(lua_State *L);

/**
 * "file:line" of the innermost frame in a script file, ignoring the host's own
 * chunks, or "". Allocates nothing.
 */
void limits_where(lua_State *L, char out[LIMITS_TEXT_SIZE]);
/** Like limits_where, for one frame. Returns false if the frame is not in a
 * script file. */
bool limits_frame_where(lua_State *L, lua_Debug *frame,
                        char out[LIMITS_TEXT_SIZE]);

/** For C functions that call back into a script: raises "C stack overflow"
 * when calls are nested too deeply. */
void limits_check_stack(lua_State *L);
/** Whether limits_check_stack would raise an error. */
bool limits_is_deep(const struct limits *limits);

/** These functions write messages such as "handler ran longer than limits.time
 * = 5s". They say "script" instead of "handler" while files are being
 * loaded. */
void limits_time_text(const struct limits *limits, char out[LIMITS_TEXT_SIZE]);
void limits_memory_text(const struct limits *limits,
                        char out[LIMITS_TEXT_SIZE]);

#endif
