#include "front/kit/test_probe.h"

#include "base/memory.h"
#include "base/printable.h"
#include "front/kit/app_files.h"
#include "front/kit/core_module.h"
#include "front/kit/debugger_prompt.h"
#include "front/kit/test_trace.h"
#include "script/call/mistake.h"
#include "script/vm/compiler.h"
#include "script/vm/probe.h"
#include "script/vm/state.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>

#define PROBE     "moontide.probe" /* registry key */
#define PAIRS_MAX 200

/* The last PAIRS_MAX pairs of strings that were added. */
struct recent {
    char *pairs[PAIRS_MAX][2];
    size_t total;
};

struct test_probe {
    struct script_probe base; /* must be first */
    lua_State *specs;
    char folder[PATH_MAX];
    bool counts_lines;
    bool stops_at_errors;
    bool stopped; /* the prompt is running */
    bool warned;  /* an ignored breakpoint was reported */
    struct line_counts lines;
    struct debugger debugger;
    struct recent prints;   /* location and text */
    struct recent failures; /* message and trace */
    struct buffer warnings; /* distinct lines */
    struct test_trace trace;
};

static void recent_add(struct recent *recent, const char *a, const char *b)
{
    char **pair = recent->pairs[recent->total++ % PAIRS_MAX];

    mem_free(pair[0]);
    mem_free(pair[1]);
    pair[0] = mem_copy_text(a, strlen(a));
    pair[1] = mem_copy_text(b, strlen(b));
}

static void recent_clear(struct recent *recent)
{
    for (size_t i = 0; i < PAIRS_MAX; i++) {
        mem_free(recent->pairs[i][0]);
        mem_free(recent->pairs[i][1]);
    }
    *recent = (struct recent){.total = 0};
}

/* Pushes a list of the pairs, with the number of dropped ones as `omitted`. */
static void recent_push(lua_State *L, const struct recent *recent)
{
    size_t first = recent->total > PAIRS_MAX ? recent->total - PAIRS_MAX : 0;

    lua_newtable(L);
    for (size_t i = first; i < recent->total; i++) {
        lua_createtable(L, 2, 0);
        for (int k = 0; k < 2; k++) {
            lua_pushstring(L, recent->pairs[i % PAIRS_MAX][k]);
            lua_rawseti(L, -2, k + 1);
        }
        lua_rawseti(L, -2, (int)(i - first) + 1);
    }
    lua_pushnumber(L, (lua_Number)first);
    lua_setfield(L, -2, "omitted");
}

/* --- observing ------------------------------------------------------------ */

static struct test_probe *probe_of_specs(lua_State *L)
{
    struct test_probe *probe;

    lua_getfield(L, LUA_REGISTRYINDEX, PROBE);
    probe = lua_touserdata(L, -1);
    lua_pop(L, 1);
    return probe;
}

static struct test_probe *probe_of_sandbox(lua_State *L)
{
    return (struct test_probe *)script_state_of(L)->inputs.probe;
}

/* `sandbox` is NULL for the state of the specs. */
static struct debugger_site site_of(struct test_probe *p,
                                    struct script_state *sandbox)
{
    if (sandbox == NULL)
        return (struct debugger_site){&p->debugger, &p->lines, p->folder, NULL,
                                      NULL};
    return (struct debugger_site){&p->debugger, &p->lines,
                                  sandbox->inputs.probe_folder,
                                  &sandbox->limits, sandbox->inputs.secrets};
}

static void spec_line(lua_State *L, lua_Debug *frame);

/* Line hooks are slow, so they are set only while they are needed. Other
 * sandboxes follow at their next call. */
static void set_hooks(struct test_probe *p, struct script_state *sandbox)
{
    bool wanted = p->counts_lines || debugger_wants_lines(&p->debugger);

    if (wanted != p->base.wants_lines) {
        compiler_stop(p->specs);
        lua_sethook(p->specs, spec_line, wanted ? LUA_MASKLINE : 0, 0);
    }
    p->base.wants_lines = wanted;
    if (sandbox != NULL)
        limits_watch_lines(&sandbox->limits, wanted ? p->base.line : NULL);
}

static bool can_stop(const struct test_probe *p)
{
    return p->base.may_stop && !p->base.muted && !p->stopped &&
           p->debugger.mode != DEBUGGER_QUIT;
}

static void stop(struct test_probe *p, struct script_state *sandbox,
                 lua_State *L, int error)
{
    const struct debugger_site site = site_of(p, sandbox);

    p->stopped = true;
    debugger_prompt(&site, L, error);
    p->stopped = false;
    set_hooks(p, sandbox);
}

static void on_line(struct test_probe *p, struct script_state *sandbox,
                    lua_State *L, lua_Debug *frame)
{
    const struct debugger_site site = site_of(p, sandbox);
    struct line_place place = {.line = frame->currentline};

    if (p->stopped || lua_getinfo(L, "S", frame) == 0)
        return;
    place.file = debugger_site_file(&site, frame);
    place.defined = frame->linedefined;
    if (place.file == LINE_NO_FILE)
        return;
    if (p->counts_lines)
        line_counts_add(&p->lines, place);
    if (can_stop(p) && debugger_stops_at(&p->debugger, L, place))
        stop(p, sandbox, L, 0);
}

static void on_breakpoint(struct test_probe *p, struct script_state *sandbox,
                          lua_State *L)
{
    if (can_stop(p)) {
        stop(p, sandbox, L, 0);
    } else if (!p->base.may_stop && !p->warned) {
        p->warned = true;
        fputs("moontide test: moontide.breakpoint is ignored because standard "
              "input is not a terminal; add --debug to stop\n",
              stderr);
    }
}

static void spec_line(lua_State *L, lua_Debug *frame)
{
    on_line(probe_of_specs(L), NULL, L, frame);
}

static void sandbox_line(lua_State *L, lua_Debug *frame)
{
    on_line(probe_of_sandbox(L), script_state_of(L), L, frame);
}

static void sandbox_breakpoint(lua_State *L)
{
    on_breakpoint(probe_of_sandbox(L), script_state_of(L), L);
}

static void sandbox_raised(lua_State *L)
{
    struct test_probe *p = probe_of_sandbox(L);

    if (p->stops_at_errors && can_stop(p))
        stop(p, script_state_of(L), L, 1);
}

static void sandbox_returned(lua_State *L)
{
    debugger_returned(&probe_of_sandbox(L)->debugger, limits_of(L));
}

static void sandbox_failed(struct script_probe *self, const char *message,
                           const char *trace)
{
    if (trace[0] != '\0')
        recent_add(&((struct test_probe *)self)->failures, message, trace);
}

static void sandbox_printed(struct script_probe *self, const char *where,
                            const char *line)
{
    if (!self->muted)
        recent_add(&((struct test_probe *)self)->prints, where, line);
}

static void sandbox_mistaken(struct script_probe *self, const char *warning)
{
    struct buffer *warnings = &((struct test_probe *)self)->warnings;

    if (warnings->len == 0 || strstr(warnings->data, warning) == NULL)
        buffer_printf(warnings, "warning: %s\n", warning);
}

void test_probe_connect(lua_State *L, const char *folder,
                        struct script_inputs *inputs)
{
    struct test_probe *p = probe_of_specs(L);

    inputs->probe = (struct script_probe *)p;
    inputs->probe_folder = folder;
    inputs->observes = p != NULL;
    if (p == NULL)
        return;
    inputs->wrapper = &p->trace.trace.ops;
    trace_book_divide(&p->trace.book, "(another host or fold starts)");
}

/* --- the functions of moontide.core --------------------------------------- */

/* Reads the arguments (file, defined, line). */
static struct line_place check_place(lua_State *L, struct test_probe *p)
{
    return (struct line_place){
        line_counts_file(&p->lines, p->folder, luaL_checkstring(L, 1)),
        luaL_checkint(L, 2), luaL_checkint(L, 3)};
}

/* probe.hits(file, defined, line) -> how often the line has run */
static int probe_hits(lua_State *L)
{
    struct test_probe *p = probe_of_specs(L);

    lua_pushnumber(L,
                   (lua_Number)line_counts_get(&p->lines, check_place(L, p)));
    return 1;
}

/* probe.add_break(file, defined, line) */
static int probe_add_break(lua_State *L)
{
    struct test_probe *p = probe_of_specs(L);

    debugger_add_break(&p->debugger, check_place(L, p));
    set_hooks(p, NULL);
    return 0;
}

/* probe.step(): stops at the next line of the application */
static int probe_step(lua_State *L)
{
    struct test_probe *p = probe_of_specs(L);

    if (p->debugger.mode != DEBUGGER_QUIT)
        p->debugger.mode = DEBUGGER_STEP;
    set_hooks(p, NULL);
    return 0;
}

/* probe.recent() -> prints, failures */
static int probe_recent(lua_State *L)
{
    const struct test_probe *p = probe_of_specs(L);

    recent_push(L, &p->prints);
    recent_push(L, &p->failures);
    return 2;
}

/* probe.trace() -> the trace of the running spec, as lines of text */
static int probe_trace(lua_State *L)
{
    struct buffer *out = core_module_scratch(L);

    test_trace_read(&probe_of_specs(L)->trace, out, false);
    lua_pushlstring(L, buffer_text(out).data, out->len);
    return 1;
}

/* probe.printable(text) -> the text with escapes; see base/printable.h */
static int probe_printable(lua_State *L)
{
    struct buffer *out;
    struct text text;

    text.data = luaL_checklstring(L, 1, &text.len);
    out = core_module_scratch(L);
    printable_append(out, text);
    lua_pushlstring(L, buffer_text(out).data, out->len);
    return 1;
}

/* probe.warnings() -> the mistakes of all scripts so far, as lines of text */
static int probe_warnings(lua_State *L)
{
    const struct text text = buffer_text(&probe_of_specs(L)->warnings);

    lua_pushlstring(L, text.data, text.len);
    return 1;
}

/* probe.repeats(mistake, warning) -> whether the lint's warning reports it */
static int probe_repeats(lua_State *L)
{
    const char *const known[] = {luaL_checkstring(L, 2), NULL};

    lua_pushboolean(L, mistake_is_known(luaL_checkstring(L, 1), known));
    return 1;
}

/* probe.reset(): forgets the prints, failures and trace, and ends stepping */
static int probe_reset(lua_State *L)
{
    struct test_probe *p = probe_of_specs(L);

    recent_clear(&p->prints);
    recent_clear(&p->failures);
    test_trace_read(&p->trace, NULL, true);
    p->debugger.last.thread = NULL;
    if (p->debugger.mode != DEBUGGER_QUIT)
        p->debugger.mode = DEBUGGER_RUN;
    set_hooks(p, NULL);
    return 0;
}

static int probe_gc(lua_State *L)
{
    struct test_probe *p = lua_touserdata(L, 1);

    lua_sethook(L, NULL, 0, 0);
    recent_clear(&p->prints);
    recent_clear(&p->failures);
    buffer_free(&p->warnings);
    test_trace_close(&p->trace);
    line_counts_free(&p->lines);
    debugger_free(&p->debugger);
    return 0;
}

static bool option(lua_State *L, const char *name)
{
    bool value;

    lua_getfield(L, 1, name);
    value = lua_toboolean(L, -1) != 0;
    lua_pop(L, 1);
    return value;
}

/* core.probe { coverage, may_stop, errors } -> the functions above. Call it
 * once, from the main thread and before any host is opened. */
static int core_probe(lua_State *L)
{
    static const luaL_Reg functions[] = {
        {"hits", probe_hits},           {"add_break", probe_add_break},
        {"step", probe_step},           {"reset", probe_reset},
        {"recent", probe_recent},       {"repeats", probe_repeats},
        {"warnings", probe_warnings},   {"trace", probe_trace},
        {"printable", probe_printable}, {NULL, NULL},
    };
    struct test_probe *p;

    luaL_checktype(L, 1, LUA_TTABLE);
    if (probe_of_specs(L) != NULL)
        return luaL_error(L, "this Lua state already has a probe");
    p = lua_newuserdata(L, sizeof(*p));
    *p = (struct test_probe){
        .base = {.thread = pthread_self(),
                 .may_stop = option(L, "may_stop"),
                 .line = sandbox_line,
                 .breakpoint = sandbox_breakpoint,
                 .raised = sandbox_raised,
                 .returned = sandbox_returned,
                 .failed = sandbox_failed,
                 .printed = sandbox_printed,
                 .mistaken = sandbox_mistaken},
        .specs = L,
        .counts_lines = option(L, "coverage"),
        .stops_at_errors = option(L, "errors"),
    };
    if (realpath(".", p->folder) == NULL)
        return luaL_error(L, "cannot determine the working folder");
    test_trace_open(&p->trace);
    lua_createtable(L, 0, 1);
    lua_pushcfunction(L, probe_gc);
    lua_setfield(L, -2, "__gc");
    lua_setmetatable(L, -2);
    lua_setfield(L, LUA_REGISTRYINDEX, PROBE);
    set_hooks(p, NULL);
    lua_newtable(L);
    luaL_register(L, NULL, functions);
    lua_pushstring(L, p->folder);
    lua_setfield(L, -2, "folder");
    return 1;
}

/* moontide.breakpoint() in a spec */
static int core_breakpoint(lua_State *L)
{
    struct test_probe *p = probe_of_specs(L);

    if (p != NULL)
        on_breakpoint(p, NULL, L);
    return 0;
}

static void take_path(void *list, const char *path)
{
    buffer_append(list, path, strlen(path) + 1);
}

/* core.files(folder) -> the paths of an application's files, each followed by a
 * zero byte */
static int core_files(lua_State *L)
{
    struct buffer list = BUFFER_EMPTY;

    app_files_each(luaL_checkstring(L, 1), take_path, &list);
    lua_pushlstring(L, buffer_text(&list).data, list.len);
    buffer_free(&list);
    return 1;
}

void test_probe_register(lua_State *L)
{
    static const luaL_Reg functions[] = {
        {"probe", core_probe},
        {"breakpoint", core_breakpoint},
        {"files", core_files},
        {NULL, NULL},
    };

    luaL_register(L, NULL, functions);
}
