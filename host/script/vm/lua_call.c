#include "script/vm/lua_call.h"

#include "base/clock.h"
#include "script/vm/probe.h"
#include "script/vm/stack_trace.h"

#include <stdio.h>
#include <string.h>

#define PERMANENT_TYPE "moontide.permanent"
#define SNOOZE_MAX_US  (3650.0 * 86400 * CLOCK_SECOND)

/* The arguments that lua_call_run passes to the runner. */
struct job {
    lua_CFunction fn;
    void *arg;
};

/* An error value as text. The slice lives on the Lua stack. */
struct description {
    struct text text;
    bool permanent;
    int64_t snooze_us;
};

void lua_call_where(lua_State *L, char out[LIMITS_TEXT_SIZE])
{
    limits_where(L, out);
}

/* The message handler. It may run with hooks off and out of memory, so without
 * a probe it calls no script code and allocates nothing in Lua. */
static int note_error(lua_State *L)
{
    struct script_state *state = script_state_of(L);
    const struct script_probe *probe = probe_here(state->inputs.probe);

    if (probe != NULL && !state->limits.expired && !state->limits.refused &&
        !state->limits.deep)
        probe->raised(L);
    lua_call_where(L, state->error_where);
    stack_trace_write(L, state->error_trace);
    return 1;
}

static int run_job(lua_State *L)
{
    struct job *job = lua_touserdata(L, 1);

    lua_pushlightuserdata(L, job->arg);
    lua_replace(L, 1);
    return job->fn(L);
}

static int raise_deep(lua_State *L)
{
    limits_check_stack(L);
    return 0;
}

static int permanent_tostring(lua_State *L)
{
    lua_settop(L, 1);
    if (lua_type(L, 1) != LUA_TTABLE)
        return luaL_error(L, "not a value of moontide.permanent");
    lua_pushliteral(L, "message");
    lua_rawget(L, 1);
    return 1;
}

static int init(lua_State *L)
{
    struct script_state *state = script_state_of(L);

    lua_pushcfunction(L, note_error);
    state->error_ref = luaL_ref(L, LUA_REGISTRYINDEX);
    lua_pushcfunction(L, run_job);
    state->runner_ref = luaL_ref(L, LUA_REGISTRYINDEX);
    (void)luaL_newmetatable(L, PERMANENT_TYPE);
    lua_pushcfunction(L, permanent_tostring);
    lua_setfield(L, -2, "__tostring");
    lua_pushboolean(L, 0);
    lua_setfield(L, -2, "__metatable");
    return 0;
}

bool lua_call_init(struct script_state *state)
{
    return lua_cpcall(state->L, init, NULL) == 0;
}

static void push_permanent(lua_State *L, const char *where, struct text message)
{
    lua_createtable(L, 0, 1);
    lua_pushstring(L, where);
    lua_pushlstring(L, message.data, message.len);
    lua_concat(L, 2);
    lua_setfield(L, -2, "message");
    luaL_getmetatable(L, PERMANENT_TYPE);
    lua_setmetatable(L, -2);
}

int lua_call_permanent(lua_State *L)
{
    struct text message; /* may contain any bytes */

    message.data = luaL_checklstring(L, 1, &message.len);
    luaL_where(L, 1);
    push_permanent(L, lua_tostring(L, -1), message);
    return 1;
}

/* Raises a snooze, which is represented as a moontide.permanent value with a
 * duration. */
static int raise_snooze(lua_State *L, const char *where, struct text message,
                        int64_t us)
{
    push_permanent(L, where, message);
    lua_pushnumber(L, (lua_Number)us);
    lua_setfield(L, -2, "snooze");
    return lua_error(L);
}

static int64_t snooze_or_zero(double us)
{
    return us >= 1 && us <= SNOOZE_MAX_US ? (int64_t)us : 0;
}

int lua_call_snooze(lua_State *L)
{
    char shown[CLOCK_DURATION_SIZE];
    int64_t us = 0;

    if (lua_type(L, 1) == LUA_TNUMBER)
        us = snooze_or_zero(lua_tonumber(L, 1) * CLOCK_SECOND);
    else if (lua_type(L, 1) != LUA_TSTRING ||
             clock_parse_duration(text_of(lua_tostring(L, 1)), &us, NULL) !=
                 STATUS_OK)
        us = 0;
    if (snooze_or_zero((double)us) == 0)
        return luaL_error(L,
                          "moontide.snooze takes a positive duration of up "
                          "to 10 years, like \"30s\" or a number of seconds");
    clock_format_duration(us, shown);
    luaL_where(L, 1);
    lua_pushfstring(L, "snoozed for %s", shown);
    return raise_snooze(L, lua_tostring(L, -2), text_of(lua_tostring(L, -1)),
                        us);
}

int lua_call_raise_host(lua_State *L, const struct diag *diag)
{
    struct script_state *state = script_state_of(L);

    /* keep the first error, which is the reason why the transaction failed */
    if (!state->host_failed) {
        state->host_failed = true;
        state->host_diag = *diag;
    }
    return luaL_error(L, "%s", diag->message);
}

int lua_call_raise_failure(lua_State *L, const struct lua_failure *failure)
{
    if (failure->outcome == LUA_CALL_HOST)
        return lua_call_raise_host(L, &failure->host);
    if (failure->snooze_us > 0)
        return raise_snooze(L, "", text_of(failure->message),
                            failure->snooze_us);
    if (failure->outcome == LUA_CALL_PERMANENT)
        push_permanent(L, "", text_of(failure->message));
    else
        lua_pushstring(L, failure->message);
    return lua_error(L);
}

static bool is_permanent(lua_State *L, int index)
{
    bool same;

    if (lua_type(L, index) != LUA_TTABLE || lua_getmetatable(L, index) == 0)
        return false;
    luaL_getmetatable(L, PERMANENT_TYPE);
    same = lua_rawequal(L, -1, -2) != 0;
    lua_pop(L, 2);
    return same;
}

/* The text of an event includes its payload, which must not reach a reason or
 * the log by accident. */
static bool is_event(lua_State *L, int index)
{
    if (luaL_getmetafield(L, index, "__fill") == 0)
        return false;
    lua_pop(L, 1);
    return true;
}

/* Converts a non-string error value: (description, value) -> text on the stack.
 * It may run a script's __tostring, so it is protected and keeps the failed
 * call's deadline. */
static int describe(lua_State *L)
{
    struct description *description = lua_touserdata(L, 1);
    const char *text;

    if (is_permanent(L, 2)) {
        lua_pushliteral(L, "snooze");
        lua_rawget(L, 2);
        description->snooze_us = snooze_or_zero(lua_tonumber(L, -1));
        description->permanent = description->snooze_us == 0;
        lua_pushliteral(L, "message");
        lua_rawget(L, 2);
    } else if (is_event(L, 2) || luaL_callmeta(L, 2, "__tostring") == 0) {
        if (lua_type(L, 2) == LUA_TTABLE) {
            lua_pushliteral(L, "message");
            lua_rawget(L, 2);
        }
        if (lua_type(L, 2) != LUA_TTABLE || lua_type(L, -1) != LUA_TSTRING)
            lua_pushfstring(L, "error value is %s",
                            lua_isboolean(L, 2) && !lua_toboolean(L, 2)
                                ? "false"
                                : luaL_typename(L, 2));
    }
    text = lua_tolstring(L, -1, &description->text.len);
    if (text == NULL)
        return luaL_error(L, "no text");
    description->text.data = text;
    return 1;
}

/* True if `t` starts with "name:line:", as Lua's own messages do. */
static bool has_position(struct text t)
{
    const char *colon = t.len > 0 ? memchr(t.data, ':', t.len) : NULL;
    size_t at = colon != NULL ? (size_t)(colon - t.data) + 1 : t.len;
    size_t first = at;

    while (at < t.len && t.data[at] >= '0' && t.data[at] <= '9')
        at++;
    return at > first && at < t.len && t.data[at] == ':';
}

static const char *hint_of(const char *message)
{
    static const char *const granted[] = {"os", "io", "debug", "jit",
                                          "package"};
    static const char no_yield[] = " (a handler may not yield, nor may a "
                                   "callback of table.sort or string.gsub)";
    static const struct {
        const char *first, *second, *hint;
    } hints[] = {
        {"attempt to yield across C-call boundary", "", no_yield},
        {"attempt to yield from outside a coroutine", "", no_yield},
        {"attempt to index ", "a boolean value",
         " (if it comes from require, end that module with a return "
         "statement)"},
        {"attempt to call ", "a boolean value",
         " (if it comes from require, end that module with a return "
         "statement)"},
        {"attempt to call field 'delete'", "",
         " (write return moontide.delete, without parentheses)"},
        {"attempt to call field 'unpack' (a nil", "",
         " (scripts use Lua 5.1, so write unpack instead of table.unpack)"},
        {"attempt to call field 'pack' (a nil", "",
         " (scripts use Lua 5.1, so write { ... } instead of table.pack)"},
    };
    char index[64];

    for (size_t i = 0; i < sizeof(hints) / sizeof(*hints); i++)
        if (strstr(message, hints[i].first) != NULL &&
            strstr(message, hints[i].second) != NULL)
            return hints[i].hint;
    for (size_t i = 0; i < sizeof(granted) / sizeof(granted[0]); i++) {
        (void)snprintf(index, sizeof(index), "index global '%s' (a nil",
                       granted[i]);
        if (strstr(message, index) != NULL)
            return " (this library is unavailable unless grants in "
                   "moontide.conf.lua lists it)";
    }
    return "";
}

/* Formats "where: why (hint)", sanitized and cut to the size of a reason. */
static void compose(const struct script_state *state,
                    struct lua_failure *failure, const char *where,
                    struct text why)
{
    struct buffer masked = BUFFER_EMPTY;
    char raw[FAILURE_REASON_SIZE];
    size_t used = 0;
    size_t room;
    size_t cut;

    why = secrets_mask(state->inputs.secrets, why, &masked);
    if (where[0] != '\0' && !has_position(why))
        used = (size_t)snprintf(raw, sizeof(raw), "%s: ", where);
    room = sizeof(raw) - used;
    cut = why.len < room ? why.len : room;
    if (cut > 0)
        memcpy(raw + used, why.data, cut);
    used += cut;
    buffer_free(&masked);
    text_clean((struct text){raw, used}, failure->message,
               sizeof(failure->message));
    used = strlen(failure->message);
    if (used < FAILURE_REASON_CHARS / 2) {
        const char *hint = hint_of(failure->message);
        size_t len = strlen(hint);

        memcpy(failure->message + used, hint, len + 1);
        used += len;
    }
    cut = text_utf8_prefix_chars((struct text){failure->message, used},
                                 FAILURE_REASON_CHARS);
    failure->message[cut] = '\0';
}

static void run_raw(lua_State *L, lua_CFunction fn, void *arg)
{
    struct job job = {.fn = fn, .arg = arg};

    lua_rawgeti(L, LUA_REGISTRYINDEX, script_state_of(L)->runner_ref);
    lua_pushlightuserdata(L, &job);
    if (lua_pcall(L, 1, 0, 0) != 0)
        lua_pop(L, 1);
}

/* Pops the error value, and sets the failure's outcome and message from it. */
static void report_error(lua_State *L, struct lua_failure *failure)
{
    struct script_state *state = script_state_of(L);
    struct description description = {.text = TEXT_NONE};
    struct job job = {.fn = describe, .arg = &description};
    char late[LIMITS_TEXT_SIZE];
    int value = lua_gettop(L);

    failure->outcome = LUA_CALL_ERROR;
    if (lua_type(L, value) == LUA_TSTRING) {
        description.text.data = lua_tolstring(L, value, &description.text.len);
    } else if (lua_type(L, value) == LUA_TNIL) {
        description.text = TEXT_LITERAL("error value is nil");
    } else {
        /* no message handler: note_error would overwrite the first error's
         * location */
        lua_rawgeti(L, LUA_REGISTRYINDEX, state->runner_ref);
        lua_pushlightuserdata(L, &job);
        lua_pushvalue(L, value);
        if (lua_pcall(L, 2, 1, 0) != 0)
            description.text = TEXT_LITERAL(
                "error value whose __tostring does not return a string");
        if (state->limits.expired) {
            failure->outcome = LUA_CALL_TIMEOUT;
            limits_time_text(&state->limits, late);
            description.text = text_of(late);
        }
    }
    compose(state, failure, state->error_where, description.text);
    failure->snooze_us = description.snooze_us;
    if (description.permanent)
        failure->outcome = LUA_CALL_PERMANENT;
    lua_settop(L, value - 1);
}

static int collect(lua_State *L)
{
    limits_collect(L);
    return 0;
}

static int enforce_memory(lua_State *L)
{
    limits_enforce_memory(L);
    return 0;
}

/* Reports the most serious cause of the failure. If `raised`, pops the error
 * value from the stack. */
static void classify_error(lua_State *L, bool raised, bool memory,
                           struct lua_failure *failure)
{
    struct script_state *state = script_state_of(L);
    struct limits *limits = &state->limits;
    char text[LIMITS_TEXT_SIZE];

    failure->snooze_us = 0;
    if (state->host_failed) {
        failure->outcome = LUA_CALL_HOST;
        failure->host = state->host_diag;
        compose(state, failure, "", text_of(state->host_diag.message));
    } else if (limits->expired) {
        failure->outcome = LUA_CALL_TIMEOUT;
        limits_time_text(limits, text);
        compose(state, failure, limits->where, text_of(text));
    } else if (memory || limits->refused) {
        failure->outcome = LUA_CALL_MEMORY;
        state->out_of_memory = true;
        limits_memory_text(limits, text);
        compose(state, failure, "", text_of(text));
    } else {
        report_error(L, failure);
        return;
    }
    if (raised)
        lua_pop(L, 1);
}

enum lua_outcome lua_call_protected(lua_State *L, int nargs, int nresults,
                                    struct lua_failure *failure)
{
    struct script_state *state = script_state_of(L);
    struct limits *limits = &state->limits;
    struct script_probe *probe = probe_here(state->inputs.probe);
    int base = lua_gettop(L) - nargs; /* index of the function */
    bool doomed = state->host_failed;
    enum lua_outcome outcome = LUA_CALL_OK;
    bool memory = false;
    bool raised = false;

    if (state->depth == 0) {
        limits_arm(limits);
        state->inner_message[0] = '\0';
        if (state->inputs.probe != NULL)
            limits_watch_lines(limits, probe != NULL && probe->wants_lines
                                           ? probe->line
                                           : NULL);
    }
    state->depth++;
    if (lua_checkstack(L, 8) == 0) { /* includes room to report an error */
        memory = true;
        lua_settop(L, base - 1);
    } else {
        struct job deep = {.fn = raise_deep};
        int code;

        if (state->depth > 1 && limits_is_deep(limits)) {
            lua_settop(L, base - 1);
            lua_rawgeti(L, LUA_REGISTRYINDEX, state->runner_ref);
            lua_pushlightuserdata(L, &deep);
            nargs = 1;
        }
        lua_rawgeti(L, LUA_REGISTRYINDEX, state->error_ref);
        lua_insert(L, base);
        state->error_where[0] = '\0';
        state->error_trace[0] = '\0';
        code = lua_pcall(L, nargs, nresults, base);
        lua_remove(L, base);
        raised = code != 0;
        memory = code == LUA_ERRMEM;
        if (limits->overdrawn && lua_checkstack(L, 2) != 0)
            run_raw(L, enforce_memory, NULL);
    }
    if (raised || memory || state->host_failed || limits->expired ||
        limits->refused) {
        if (!raised)
            lua_settop(L, base - 1);
        classify_error(L, raised, memory, failure);
        stack_trace_take(state, failure->message, failure->trace);
        if (probe != NULL && !limits->suspended)
            probe->failed(probe, failure->message, failure->trace);
        outcome = failure->outcome;
        state->host_failed = doomed;
    }
    state->depth--;
    if (state->depth == 0) {
        limits_disarm(limits);
        if (probe != NULL)
            probe->returned(L);
        if (limits->refused)
            run_raw(L, collect, NULL);
    }
    return outcome;
}

enum lua_outcome lua_call_run(struct script_state *state, lua_CFunction fn,
                              void *arg, struct lua_failure *failure)
{
    struct job job = {.fn = fn, .arg = arg};

    lua_rawgeti(state->L, LUA_REGISTRYINDEX, state->runner_ref);
    lua_pushlightuserdata(state->L, &job);
    return lua_call_protected(state->L, 1, 0, failure);
}

enum lua_outcome lua_call_setup(struct script_state *state, lua_CFunction fn,
                                void *arg, struct lua_failure *failure)
{
    const bool before = state->limits.loads;
    enum lua_outcome outcome;

    state->limits.loads = true;
    outcome = lua_call_run(state, fn, arg, failure);
    state->limits.loads = before;
    return outcome;
}

bool lua_call_succeeds(lua_State *L, lua_CFunction fn, int index)
{
    int code;

    lua_pushcfunction(L, fn);
    lua_pushvalue(L, index);
    code = lua_pcall(L, 1, 0, 0);
    if (code == LUA_ERRMEM)
        (void)lua_error(L);
    if (code != 0)
        lua_pop(L, 1);
    return code == 0;
}

enum status lua_call_foreign(lua_State *L, lua_CFunction fn, void *arg,
                             struct diag *diag)
{
    char text[DIAG_MESSAGE_SIZE];
    const char *message;
    size_t len = 0;

    if (lua_checkstack(L, 4) == 0)
        return diag_set(diag, STATUS_LIMIT, "the Lua stack is full");
    if (lua_cpcall(L, fn, arg) == 0)
        return STATUS_OK;
    message = lua_type(L, -1) == LUA_TSTRING ? lua_tolstring(L, -1, &len) : "";
    text_clean((struct text){message, len}, text, sizeof(text));
    lua_pop(L, 1);
    return diag_set(diag, STATUS_CONFIG, "%s",
                    text[0] != '\0' ? text : "an error that is not a string");
}

/* Returns a hint for the operators of other languages. */
static const char *syntax_hint(const char *message)
{
    static const char *const hints[][2] = {
        {"near '!'", " (Lua has ~= for !=, and not for !)"},
        {"near '&'", " (Lua has and for &&)"},
        {"near '|'", " (Lua has or for ||)"},
        {"'=' expected near '+'", " (Lua has no += or ++; write x = x + 1)"},
        {"'=' expected near '-'", " (Lua has no -=; write x = x - 1)"},
    };

    for (size_t i = 0; i < sizeof(hints) / sizeof(*hints); i++)
        if (strstr(message, hints[i][0]) != NULL)
            return hints[i][1];
    return "";
}

enum status lua_call_load(lua_State *L, struct text source, const char *name,
                          struct diag *diag)
{
    char chunk[LUA_IDSIZE * 8];
    char text[DIAG_MESSAGE_SIZE];
    const char *message;
    size_t len = 0;
    int n = snprintf(chunk, sizeof(chunk), "@%s", name);

    if (n < 0 || (size_t)n >= sizeof(chunk))
        return diag_set(diag, STATUS_CONFIG, "%s: the file's name is too long",
                        name);
    if (source.len > 0 && source.data[0] == LUA_SIGNATURE[0])
        return diag_set(diag, STATUS_CONFIG,
                        "%s: is bytecode; scripts must be Lua source text",
                        name);
    if (lua_checkstack(L, 4) == 0)
        return diag_set(diag, STATUS_CONFIG, "%s: not enough memory", name);
    if (luaL_loadbufferx(L, source.data != NULL ? source.data : "", source.len,
                         chunk, "t") == 0)
        return STATUS_OK;
    message = lua_tolstring(L, -1, &len);
    text_clean((struct text){message, len}, text, sizeof(text));
    lua_pop(L, 1);
    if (!has_position(text_of(text)))
        return diag_set(diag, STATUS_CONFIG, "%s: %s", name, text);
    return diag_set(diag, STATUS_CONFIG, "%s%s", text, syntax_hint(text));
}

const char *lua_call_class(enum lua_outcome outcome)
{
    if (outcome == LUA_CALL_TIMEOUT)
        return "timeout";
    return outcome == LUA_CALL_MEMORY ? "memory" : "error";
}
