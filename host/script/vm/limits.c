#include "script/vm/limits.h"

#include "base/clock.h"
#include "base/system.h"
#include "script/vm/compiler.h"

#include <lauxlib.h>
#include <stdio.h>
#include <string.h>
#include <sys/resource.h>

/* Instructions between clock checks. One instruction may copy megabytes or add
 * a level to the C stack. */
#define HOOK_COUNT 1000
#define OWN_SOURCE "@moontide/"         /* chunk prefix of built-in modules */
#define STACK_ROOM ((uintptr_t)4 << 20) /* most C stack for nested calls */
#define DEEP_TEXT  "C stack overflow (calls are nested too deeply)"

#define STALL   (CLOCK_SECOND / 10)  /* shorter gaps are ignored */
#define CPU_AGE (CLOCK_SECOND / 100) /* refresh interval of the CPU time */
/* Maximum number of deadline extensions per call. A limit is needed because a
 * granted library can also wait without using CPU time. */
#define STALLS_MAX 10

/* The collector's pause, in percent of the memory in use. The handlers' heap is
 * small and short-lived, so rarer collections cost little memory and save about
 * 5% of the time. */
#define PAUSE 400

static void hook(lua_State *L, lua_Debug *at);

static void set_hook(const struct limits *limits, int count)
{
    lua_sethook(limits->main, hook,
                LUA_MASKCOUNT | (limits->on_line != NULL ? LUA_MASKLINE : 0),
                count);
}

/* Returns the memory use at which the next collection starts: halfway to the
 * limit or, if the limit is exceeded, halfway to the end of the overdraft. */
static size_t halfway(const struct limits *limits)
{
    size_t end = limits->memory;

    if (limits->used >= end)
        end += limits->memory / 2;
    return limits->used < end ? limits->used + (end - limits->used) / 2
                              : limits->used;
}

static bool may_overdraw(const struct limits *limits)
{
    return limits->stack_bound != 0 && !limits->refused && !limits->strict;
}

/* Halving the last bytes would run about twenty full collections between two
 * checks of the deadline. The overdraft makes them unnecessary. */
static size_t next_collection(const struct limits *limits)
{
    const size_t least = limits->used + limits->memory / 64;
    const size_t at = halfway(limits);

    return at < least && limits->used < limits->memory && may_overdraw(limits)
               ? least
               : at;
}

/* Some of the memory in use may be garbage, and an allocator cannot run the
 * collector. The limit can therefore be exceeded by half until
 * limits_enforce_memory collects and checks it. */
static bool may_grow(const struct limits *limits, size_t by)
{
    size_t most = limits->memory;

    if (may_overdraw(limits))
        most += limits->memory / 2;
    return by <= limits->memory && limits->used + by <= most;
}

/* The counting allocator. LuaJIT does not collect garbage when memory is short,
 * so this function triggers it. Restarting the collector only sets its
 * threshold, so that it runs at the next safe point. */
static void *counted(void *data, void *old, size_t had, size_t want)
{
    struct limits *limits = data;
    void *got = NULL;

    if (want <= had || may_grow(limits, want - had))
        got = limits->allocate(limits->allocate_data, old, had, want);
    if (got == NULL && want != 0) {
        limits->refused = true;
        return NULL;
    }
    limits->used = limits->used - had + want;
    if (want <= had) {
        if (next_collection(limits) < limits->collect_at)
            limits->collect_at = next_collection(limits);
        return got;
    }
    if (limits->used > limits->collect_at) {
        limits->collect_at = next_collection(limits);
        (void)lua_gc(limits->main, LUA_GCRESTART, 0);
    }
    if (limits->used > limits->memory && !limits->overdrawn) {
        limits->overdrawn = true;
        set_hook(limits, 1);
    }
    return got;
}

/* Collects repeatedly, because each collection only halves LuaJIT's string
 * buffer, which a script may have made very large. */
void limits_collect(lua_State *L)
{
    const struct limits *limits = limits_of(L);
    size_t before;

    do {
        before = limits->used;
        (void)lua_gc(L, LUA_GCCOLLECT, 0);
    } while (limits->used + (limits->memory >> 6) < before);
}

void limits_enforce_memory(lua_State *L)
{
    struct limits *limits = limits_of(L);

    if (limits->used > limits->memory)
        limits_collect(L);
    limits->overdrawn = false;
    if (!limits->expired && !limits->deep)
        set_hook(limits, HOOK_COUNT);
    if (limits->used > limits->memory) {
        limits->refused = true;
        lua_pushliteral(L, "not enough memory");
        (void)lua_error(L);
    }
}

static int raise_time(lua_State *L, const struct limits *limits)
{
    char text[LIMITS_TEXT_SIZE];

    limits_time_text(limits, text);
    if (limits->where[0] != '\0')
        lua_pushfstring(L, "%s: %s", limits->where, text);
    else
        lua_pushstring(L, text);
    return lua_error(L);
}

bool limits_is_deep(const struct limits *limits)
{
    return (uintptr_t)__builtin_frame_address(0) < limits->stack_bound;
}

void limits_check_stack(lua_State *L)
{
    if (limits_is_deep(limits_of(L)))
        luaL_error(L, DEEP_TEXT);
}

bool limits_frame_where(lua_State *L, lua_Debug *frame,
                        char out[LIMITS_TEXT_SIZE])
{
    if (lua_getinfo(L, "Sl", frame) == 0 || frame->currentline <= 0 ||
        frame->source[0] != '@' ||
        strncmp(frame->source, OWN_SOURCE, sizeof(OWN_SOURCE) - 1) == 0)
        return false;
    (void)snprintf(out, LIMITS_TEXT_SIZE, "%s:%d", frame->short_src,
                   frame->currentline);
    return true;
}

static int levels_of(lua_State *L)
{
    lua_Debug frame;
    int levels = 0;

    while (lua_getstack(L, levels, &frame) != 0)
        levels++;
    return levels;
}

struct limits_caller limits_enter(lua_State *L)
{
    struct limits_caller before = limits_of(L)->caller;

    limits_of(L)->caller = (struct limits_caller){L, levels_of(L)};
    return before;
}

void limits_where(lua_State *L, char out[LIMITS_TEXT_SIZE])
{
    const struct limits_caller *caller = &limits_of(L)->caller;
    int outer = caller->thread == L ? caller->levels : 0;
    lua_Debug frame;

    out[0] = '\0';
    for (int level = 0; lua_getstack(L, level, &frame) != 0; level++) {
        if (!limits_frame_where(L, &frame, out))
            continue;
        /* the frame belongs to the caller of the nested call */
        if (lua_getstack(L, level + outer, &frame) == 0)
            out[0] = '\0';
        return;
    }
}

void limits_expire(lua_State *L)
{
    struct limits *limits = limits_of(L);

    limits->expired = true;
    limits_where(L, limits->where);
    set_hook(limits, 1);
}

/* Reading the CPU time costs a system call, so it is cached. */
static void note_cpu(struct limits *limits, int64_t now)
{
    if (now - limits->cpu_seen < CPU_AGE)
        return;
    limits->cpu = system_time(SYSTEM_THREAD_CPU);
    limits->cpu_seen = now;
}

/* Extends the deadline by the length of a gap in which no CPU time was used.
 * The CPU time was read shortly before the gap began, so the extension may be
 * slightly too short. */
static void check_clock(struct limits *limits, int64_t now)
{
    int64_t gap = now - limits->seen;

    limits->seen = now;
    if (gap >= STALL && limits->stalls < STALLS_MAX) {
        int64_t idle = gap - (system_time(SYSTEM_THREAD_CPU) - limits->cpu);

        if (idle >= STALL && idle <= gap &&
            idle < INT64_MAX - limits->deadline) {
            limits->deadline += idle;
            limits->stalls++;
        }
    }
    note_cpu(limits, now);
}

static void check_time(lua_State *L, struct limits *limits)
{
    if (!limits->expired) {
        int64_t now = clock_monotonic();

        check_clock(limits, now);
        if (now >= limits->deadline)
            limits_expire(L);
    }
    if (limits->expired)
        (void)raise_time(L, limits);
}

static void hook(lua_State *L, lua_Debug *at)
{
    struct limits *limits = limits_of(L);

    if (at->event == LUA_HOOKLINE) {
        limits->on_line(L, at);
        return;
    }
    check_time(L, limits);
    if (limits->overdrawn)
        limits_enforce_memory(L);
    if (limits_is_deep(limits)) {
        limits->deep = true;
        /* Check on every instruction, so that a script that catches the error
         * cannot nest deeper. */
        set_hook(limits, 1);
        luaL_error(L, DEEP_TEXT);
    } else if (limits->deep) {
        limits->deep = false;
        set_hook(limits, HOOK_COUNT);
    }
}

/* Returns the C stack space that a call may use: at most half of the stack. The
 * rest is for the callers, and for the code that runs when the bound is
 * reached. */
static uintptr_t stack_room(void)
{
    struct rlimit stack;

    if (getrlimit(RLIMIT_STACK, &stack) != 0 ||
        stack.rlim_cur == RLIM_INFINITY || stack.rlim_cur / 2 > STACK_ROOM)
        return STACK_ROOM;
    return (uintptr_t)stack.rlim_cur / 2;
}

void limits_install(lua_State *L, struct limits *limits)
{
    limits->stack_room = stack_room();
    limits->allocate = lua_getallocf(L, &limits->allocate_data);
    limits->used = (size_t)lua_gc(L, LUA_GCCOUNT, 0) * 1024 +
                   (size_t)lua_gc(L, LUA_GCCOUNTB, 0);
    limits->deadline = INT64_MAX;
    if (limits->memory < limits->used)
        limits->memory = limits->used; /* the next allocation fails */
    limits->main = L;
    limits->collect_at = halfway(limits);
    lua_setallocf(L, counted, limits);
    set_hook(limits, HOOK_COUNT);
    lua_gc(L, LUA_GCSETPAUSE, PAUSE);
    /* Make each collector step a whole cycle. Small steps cannot keep up with
     * large allocations. */
    lua_gc(L, LUA_GCSETSTEPMUL, 0);
}

void limits_remove(lua_State *L, const struct limits *limits)
{
    lua_sethook(L, NULL, 0, 0);
    lua_setallocf(L, limits->allocate, limits->allocate_data);
}

void limits_arm(struct limits *limits)
{
    int64_t now = clock_monotonic();
    uintptr_t here = (uintptr_t)__builtin_frame_address(0);

    limits->stack_bound = here > limits->stack_room ? here - limits->stack_room
                                                    : 0;
    limits->expired = limits->suspended = false;
    limits->refused = false;
    limits->seen = now;
    limits->stalls = 0;
    note_cpu(limits, now);
    limits->deadline = limits->time_us < INT64_MAX - now ? now + limits->time_us
                                                         : INT64_MAX;
    if (limits->loads)
        limits_allow_load(limits);
}

void limits_allow_load(struct limits *limits)
{
    if (limits->deadline < INT64_MAX - LIMITS_LOAD_SECONDS * CLOCK_SECOND)
        limits->deadline += LIMITS_LOAD_SECONDS * CLOCK_SECOND;
}

void limits_disarm(struct limits *limits)
{
    limits->deadline = INT64_MAX;
    limits->stack_bound = 0;
    if (halfway(limits) < limits->collect_at)
        limits->collect_at = halfway(limits);
    if (limits->expired || limits->deep) {
        limits->deep = false;
        set_hook(limits, HOOK_COUNT);
    }
}

int64_t limits_replace_time(struct limits *limits, int64_t left_us)
{
    int64_t now = clock_monotonic();
    int64_t before = limits->deadline - now;

    limits->seen = now;
    limits->deadline = left_us < INT64_MAX - now ? now + left_us : INT64_MAX;
    return before;
}

void limits_watch_lines(struct limits *limits, lua_Hook on_line)
{
    if (limits->on_line == on_line)
        return;
    limits->on_line = on_line;
    set_hook(limits, lua_gethookcount(limits->main));
    compiler_stop(limits->main);
}

void limits_check(lua_State *L)
{
    check_time(L, limits_of(L));
    if (limits_of(L)->overdrawn)
        limits_enforce_memory(L);
}

void limits_spent(lua_State *L)
{
    limits_of(L)->seen = clock_monotonic();
}

void limits_time_text(const struct limits *limits, char out[LIMITS_TEXT_SIZE])
{
    char limit[CLOCK_DURATION_SIZE];

    clock_format_duration(limits->time_us, limit);
    if (limits->loads)
        (void)snprintf(
            out, LIMITS_TEXT_SIZE,
            "script ran longer than limits.time = %s plus %ds for loading",
            limit, LIMITS_LOAD_SECONDS);
    else
        (void)snprintf(out, LIMITS_TEXT_SIZE,
                       "handler ran longer than limits.time = %s", limit);
}

void limits_memory_text(const struct limits *limits, char out[LIMITS_TEXT_SIZE])
{
    static const char *const units[] = {"", "KiB", "MiB", "GiB"};
    size_t value = limits->memory;
    size_t unit = 0;

    while (unit < 3 && value != 0 && value % 1024 == 0) {
        value /= 1024;
        unit++;
    }
    (void)snprintf(out, LIMITS_TEXT_SIZE,
                   "%s needed more than limits.memory = %zu%s",
                   limits->loads ? "script" : "handler", value, units[unit]);
}
