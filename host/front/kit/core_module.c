#include "front/kit/core_module.h"
#include "script/value/job_options.h"
#include "store/input/event_record.h"

#include "base/encoding.h"
#include "driver/db/db.h"
#include "driver/db/url.h"
#include "front/kit/core_command.h"
#include "front/kit/core_database.h"
#include "front/kit/core_declared.h"
#include "front/kit/core_inbox.h"
#include "front/kit/core_operate.h"
#include "front/kit/core_read.h"
#include "front/kit/core_reproduce.h"
#include "front/kit/test_host.h"
#include "front/kit/test_http.h"
#include "front/kit/test_mock.h"
#include "front/kit/test_probe.h"
#include "front/kit/test_trace.h"
#include "run/host/host_live.h"
#include "script/value/native.h"
#include "script/value/value.h"

#include <lauxlib.h>
#include <math.h>

#define HOST_TYPE    "moontide.host"
#define SCRATCH_TYPE "moontide.scratch"
#define SEQUENCE_MAX 9007199254740992.0 /* 2^53, the limit of exact numbers */

/* The userdata of a host. Closing clears the pointer, so that using a closed
 * host raises an error. */
struct box {
    struct test_host *host;
    int database; /* a reference that keeps its test database alive */
};

struct test_host *core_module_host(lua_State *L, int arg)
{
    const struct box *box = luaL_checkudata(L, arg, HOST_TYPE);

    luaL_argcheck(L, box->host != NULL, arg, "the host is closed");
    return box->host;
}

/* Raises the error. The caller must have released its resources. */
static int raise_diag(lua_State *L, const struct diag *diag)
{
    return luaL_error(L, "%s", diag->message);
}

/* --- reading arguments ---------------------------------------------------- */

/* Returns a string member of the table on top of the stack; .data is NULL if
 * the member is nil. The table keeps the string alive. */
static struct text member_text(lua_State *L, const char *name)
{
    struct text text = TEXT_NONE;

    lua_getfield(L, -1, name);
    if (lua_type(L, -1) == LUA_TSTRING)
        text.data = lua_tolstring(L, -1, &text.len);
    else if (!lua_isnil(L, -1))
        luaL_error(L, "event: '%s' must be a string, not a %s", name,
                   value_type_name(L, -1));
    lua_pop(L, 1);
    return text;
}

static void take_revision(lua_State *L, struct append_event *event)
{
    lua_getfield(L, -1, "revision");
    event->has_revision = !lua_isnil(L, -1);
    if (event->has_revision && !value_revision(L, -1, &event->revision))
        luaL_error(L, "event: 'revision' must be a whole number from 0");
    lua_pop(L, 1);
}

static void take_sequence(lua_State *L, struct append_event *event)
{
    lua_Number number = lua_tonumber(L, -1);

    if (lua_type(L, -1) != LUA_TNUMBER || !(number >= -1) ||
        number > SEQUENCE_MAX || number != floor(number))
        luaL_error(L, "event: expected must be \"any\", \"none\" or the "
                      "sequence number of the stream's last event, from 0");
    event->expect = number < 0 ? APPEND_NONE : APPEND_AT;
    event->expected = number < 0 ? 0 : (int64_t)number;
}

static void take_expected(lua_State *L, struct append_event *event)
{
    lua_getfield(L, -1, "expected");
    if (lua_type(L, -1) == LUA_TSTRING) {
        const char *word = lua_tostring(L, -1);

        if (strcmp(word, "none") == 0)
            event->expect = APPEND_NONE;
        else if (strcmp(word, "any") != 0)
            luaL_error(L,
                       "event: expected must be \"any\", \"none\" or a number, "
                       "not '%s'",
                       word);
    } else if (!lua_isnil(L, -1)) {
        take_sequence(L, event);
    }
    lua_pop(L, 1);
}

void core_module_event(lua_State *L, struct append_event *event)
{
    struct text id, occurred_at;
    struct diag diag;

    *event = (struct append_event){.expect = APPEND_ANY};
    event->aggregate_type = member_text(L, "aggregate_type");
    event->aggregate_id = member_text(L, "aggregate_id");
    event->key = member_text(L, "key");
    event->type = member_text(L, "type");
    event->payload = member_text(L, "payload");
    event->metadata = member_text(L, "metadata");
    take_revision(L, event);
    id = member_text(L, "id");
    event->has_id = id.data != NULL;
    if (event->has_id && id.len == 0)
        luaL_error(L, "event: id is empty");
    if (event->has_id)
        event->id = event_record_id(TEXT_NONE, id);
    event->job = job_options_read(L, lua_gettop(L), "event");
    occurred_at = member_text(L, "occurred_at");
    event->has_occurred_at = occurred_at.data != NULL;
    if (event->has_occurred_at &&
        clock_parse(occurred_at, &event->occurred_at, &diag) != STATUS_OK)
        luaL_error(L, "event: occurred_at: %s", diag.message);
    event->occurred_nanos = clock_nanos(occurred_at);
    take_expected(L, event);
}

/* --- host methods --------------------------------------------------------- */

/* core.host(configuration, folder[, late[, database[, bundle]]]) -> host */
static int core_host(lua_State *L)
{
    const char *app_dir = luaL_checkstring(L, 2);
    bool late = lua_toboolean(L, 3) != 0;
    struct test_database *database = core_database_at(L, 4);
    struct text bundle = TEXT_NONE;
    struct diag diag;
    struct box *box;

    bundle.data = luaL_optlstring(L, 5, NULL, &bundle.len);
    luaL_checktype(L, 1, LUA_TTABLE);
    box = lua_newuserdata(L, sizeof(*box));
    *box = (struct box){.database = LUA_NOREF};
    luaL_getmetatable(L, HOST_TYPE);
    lua_setmetatable(L, -2);
    if (database != NULL) {
        lua_pushvalue(L, 4);
        box->database = luaL_ref(L, LUA_REGISTRYINDEX);
    }
    if (test_host_open(L, 1, app_dir, late, database, bundle, &box->host,
                       &diag) != STATUS_OK)
        return raise_diag(L, &diag);
    return 1;
}

/* host:close() */
static int method_close(lua_State *L)
{
    struct box *box = luaL_checkudata(L, 1, HOST_TYPE);

    test_host_close(box->host);
    luaL_unref(L, LUA_REGISTRYINDEX, box->database);
    *box = (struct box){.database = LUA_NOREF};
    return 0;
}

/* The database of a forgotten host is never passed on, so it must not keep a
 * connection. */
static int host_gc(lua_State *L)
{
    const struct box *box = luaL_checkudata(L, 1, HOST_TYPE);
    struct test_database *database = box->host != NULL ? box->host->database
                                                       : NULL;

    (void)method_close(L);
    if (database != NULL)
        test_database_forget(database);
    return 0;
}

typedef enum status (*write_fn)(struct test_host *host,
                                struct append_event *events, size_t count,
                                struct append_result *results,
                                struct diag *diag);

/* Writes the events in argument 2 and returns a list of { id, sequence,
 * position, repeated }. */
static int write_events(lua_State *L, write_fn write)
{
    struct test_host *host = core_module_host(L, 1);
    size_t count;
    struct append_event *events;
    struct append_result *results;
    struct diag diag;

    luaL_checktype(L, 2, LUA_TTABLE);
    count = lua_objlen(L, 2);
    luaL_argcheck(L, count > 0 && count <= 1000000, 2,
                  "a list of 1 to 1000000 events expected");
    events = lua_newuserdata(L, count * sizeof(*events));
    results = lua_newuserdata(L, count * sizeof(*results));
    for (size_t i = 0; i < count; i++) {
        lua_rawgeti(L, 2, (int)i + 1);
        luaL_argcheck(L, lua_istable(L, -1), 2, "an event must be a table");
        core_module_event(L, &events[i]);
        lua_pop(L, 1);
    }
    if (write(host, events, count, results, &diag) != STATUS_OK)
        return raise_diag(L, &diag);
    lua_createtable(L, (int)count, 0);
    for (size_t i = 0; i < count; i++) {
        char id[UUID_TEXT_LEN + 1];

        uuid_format(&results[i].id, id);
        lua_createtable(L, 0, 4);
        lua_pushstring(L, id);
        lua_setfield(L, -2, "id");
        if (results[i].sequence != MESSAGE_NO_SEQUENCE) {
            lua_pushnumber(L, (lua_Number)results[i].sequence);
            lua_setfield(L, -2, "sequence");
        }
        lua_pushnumber(L, (lua_Number)results[i].position);
        lua_setfield(L, -2, "position");
        lua_pushboolean(L, results[i].repeated);
        lua_setfield(L, -2, "repeated");
        lua_rawseti(L, -2, (int)i + 1);
    }
    return 1;
}

/* host:append(events) -> results */
static int method_append(lua_State *L)
{
    return write_events(L, test_host_append);
}

/* host:emit(events) -> results */
static int method_emit(lua_State *L)
{
    return write_events(L, test_host_emit);
}

/* host:run() -> applied, failed (since the host was opened) */
static int method_run(lua_State *L)
{
    struct test_host *host = core_module_host(L, 1);
    struct host_progress progress = {.applied = 0};
    struct diag diag;

    if (test_host_run(host, &progress, &diag) != STATUS_OK)
        return raise_diag(L, &diag);
    lua_pushnumber(L, (lua_Number)progress.applied);
    lua_pushnumber(L, (lua_Number)progress.failed);
    return 2;
}

static struct host *started_host(lua_State *L)
{
    struct host *host = core_module_host(L, 1)->host;

    luaL_argcheck(L, host != NULL, 1, "the host has not started");
    return host;
}

/* host:live(): see host_live_enable; lasts until a restart */
static int method_live(lua_State *L)
{
    host_live_enable(started_host(L));
    return 0;
}

/* host:counts() -> shared commits, pipelined commits, bytes of cached states */
static int method_counts(lua_State *L)
{
    const struct host_live_counts counts = host_live_counts(started_host(L));

    lua_pushnumber(L, (lua_Number)counts.shared);
    lua_pushnumber(L, (lua_Number)counts.pipelined);
    lua_pushnumber(L, (lua_Number)counts.cached_bytes);
    return 3;
}

/* host:choose([saga, step, runs]): see script_choose; steps count from 1 */
static int method_choose(lua_State *L)
{
    struct test_host *host = core_module_host(L, 1);
    struct handler_choice choice = {.runs = lua_toboolean(L, 4)};
    const struct declaration *d;
    struct diag diag;

    if (!lua_isnoneornil(L, 2)) {
        if (test_host_declaration(host, luaL_checkstring(L, 2), &d, &diag) !=
            STATUS_OK)
            return raise_diag(L, &diag);
        choice.saga = d->name;
        choice.step = (size_t)luaL_checkinteger(L, 3) - 1;
    }
    script_choose(host->app.script, choice);
    return 0;
}

static int method_redeliver(lua_State *L)
{
    struct test_host *host = core_module_host(L, 1);
    struct diag diag;

    if (test_host_redeliver(host, &diag) != STATUS_OK)
        return raise_diag(L, &diag);
    return 0;
}

static int method_restart(lua_State *L)
{
    struct test_host *host = core_module_host(L, 1);
    struct diag diag;

    if (test_host_restart(host, &diag) != STATUS_OK)
        return raise_diag(L, &diag);
    return 0;
}

/* host:reload(accept) -> changed, version, changes; raises an error if the
 * scripts are refused */
static int method_reload(lua_State *L)
{
    struct test_host *host = core_module_host(L, 1);
    bool accept = lua_toboolean(L, 2) != 0;
    struct buffer *changes = core_module_scratch(L);
    struct reload_report report;
    struct diag diag;

    if (test_host_reload(host, accept, &report, &diag) != STATUS_OK)
        return raise_diag(L, &diag);
    *changes = report.changes; /* now owned by Lua's collector */
    lua_pushboolean(L, report.changed);
    lua_pushstring(L, report.version);
    lua_pushlstring(L, buffer_text(changes).data, changes->len);
    return 3;
}

/* host:advance(seconds or "30m") */
static int method_advance(lua_State *L)
{
    struct test_host *host = core_module_host(L, 1);
    struct text text;
    struct diag diag;
    int64_t us;

    text.data = luaL_checklstring(L, 2, &text.len);
    if (clock_parse_duration(text, &us, &diag) != STATUS_OK)
        return raise_diag(L, &diag);
    if (us > CLOCK_MAX - clock_now(&host->app.clock))
        return luaL_error(L, "advance: %s would go past the year 9999",
                          text.data);
    clock_advance(&host->app.clock, us);
    if (us > 0)
        test_trace_clock(host);
    return 0;
}

/* host:advance_to(RFC 3339 text): the clock never goes back */
static int method_advance_to(lua_State *L)
{
    struct application *app = &core_module_host(L, 1)->app;
    struct text text;
    struct diag diag;
    int64_t time, now;

    text.data = luaL_checklstring(L, 2, &text.len);
    if (clock_parse(text, &time, &diag) != STATUS_OK ||
        application_clock(app, &now, &diag) != STATUS_OK)
        return raise_diag(L, &diag);
    if (time > now) {
        clock_advance(&app->clock, time - now);
        test_trace_clock(core_module_host(L, 1));
    }
    return 0;
}

/* host:stand(frozen): freezes or resumes the clock */
static int method_stand(lua_State *L)
{
    struct test_host *host = core_module_host(L, 1);

    luaL_checktype(L, 2, LUA_TBOOLEAN);
    clock_stand(&host->app.clock, lua_toboolean(L, 2) != 0);
    return 0;
}

/* host:freeze(RFC 3339 text) */
static int method_freeze(lua_State *L)
{
    struct clock *clock = &core_module_host(L, 1)->app.clock;
    struct diag diag;
    int64_t time;

    if (clock_parse(text_of(luaL_checkstring(L, 2)), &time, &diag) != STATUS_OK)
        return raise_diag(L, &diag);
    *clock = (struct clock){
        .offset_us = time - clock_now(NULL), .stands = true, .stands_at = time};
    return 0;
}

/* host:now() -> RFC 3339 text */
static int method_now(lua_State *L)
{
    char text[CLOCK_TEXT_SIZE];

    clock_format(clock_now(&core_module_host(L, 1)->app.clock), text);
    lua_pushstring(L, text);
    return 1;
}

/* host:fail(consumer, type, times) */
static int method_fail(lua_State *L)
{
    struct test_host *host = core_module_host(L, 1);
    const char *consumer = luaL_checkstring(L, 2);
    const char *type = luaL_checkstring(L, 3);
    int times = luaL_optint(L, 4, 1);
    const struct event_types *types = script_event_types(host->app.script);
    const struct declaration *declaration = NULL;
    struct diag diag;

    luaL_argcheck(L, times >= 0, 4, "must not be negative");
    for (size_t i = 0; i < types->nlisteners; i++)
        if (strcmp(types->listeners[i].name, consumer) == 0)
            declaration = &types->listeners[i];
    if (declaration == NULL &&
        test_host_declaration(host, consumer, &declaration, &diag) != STATUS_OK)
        return raise_diag(L, &diag);
    if (declaration_reads(declaration, text_of(type))) {
        script_fail_next(host->app.script, consumer, type, times);
        return 0;
    }
    return luaL_error(L, "'%s' has no handler for '%s'", consumer, type);
}

/* --- results as JSON ------------------------------------------------------ */

/* A buffer that Lua's collector frees, so that raising leaks nothing. */
struct buffer *core_module_scratch(lua_State *L)
{
    struct buffer *buffer = lua_newuserdata(L, sizeof(*buffer));

    *buffer = BUFFER_EMPTY;
    luaL_getmetatable(L, SCRATCH_TYPE);
    lua_setmetatable(L, -2);
    return buffer;
}

static int scratch_gc(lua_State *L)
{
    buffer_free(luaL_checkudata(L, 1, SCRATCH_TYPE));
    return 0;
}

int core_module_answer(lua_State *L, enum status status, struct buffer *out,
                       const struct diag *diag)
{
    if (status != STATUS_OK)
        return raise_diag(L, diag);
    lua_pushlstring(L, out->data, out->len);
    buffer_free(out);
    return 1;
}

/* --- pure checks ------------------------------------------------------ */

static int settings_gc(lua_State *L)
{
    settings_free(lua_touserdata(L, 1));
    return 0;
}

/* Reads the settings from the table at `index`. They stay on the stack for the
 * rest of the call. */
static const struct settings *settings_at(lua_State *L, int index)
{
    struct settings *settings;
    struct diag diag;

    luaL_checktype(L, index, LUA_TTABLE);
    settings = lua_newuserdata(L, sizeof(*settings));
    lua_createtable(L, 0, 1);
    lua_pushcfunction(L, settings_gc);
    lua_setfield(L, -2, "__gc");
    if (settings_from_table(L, index, ".", settings, &diag) != STATUS_OK)
        (void)raise_diag(L, &diag);
    lua_setmetatable(L, -2);
    settings->inputs.in_spec = true;
    test_mock_connect(L, &settings->inputs);
    test_probe_connect(L, luaL_checkstring(L, 1), &settings->inputs);
    return settings;
}

struct script_options core_module_options(lua_State *L,
                                          const struct clock *clock,
                                          const struct log *log)
{
    const struct settings *settings = settings_at(L, 5);

    return (struct script_options){
        .app_dir = luaL_checkstring(L, 1),
        .scripts = luaL_checkstring(L, 2),
        .grants = (const char *const *)settings->grants,
        .inputs = settings->inputs,
        .dialect = db_url_dialect(DB_URL_DEFAULT),
        .limits = {.time_us = 5 * CLOCK_SECOND,
                   .memory = INT64_C(256) << 20,
                   .payload = INT64_C(8) << 20},
        .clock = clock,
        .log = log,
    };
}

/* --- the module ------------------------------------------------------- */

/* core.normalize(bytes, name) -> UTF-8 without a byte order mark */
static int core_normalize(lua_State *L)
{
    size_t len;
    const char *bytes = luaL_checklstring(L, 1, &len);
    const char *name = luaL_checkstring(L, 2);
    struct buffer *text = core_module_scratch(L);
    struct diag diag;

    buffer_append(text, bytes, len);
    return core_module_answer(L, encoding_normalize(text, name, &diag), text,
                              &diag);
}

/* host:round_trips() -> those of its connection so far */
static int method_round_trips(lua_State *L)
{
    lua_pushnumber(L,
                   (lua_Number)db_round_trips(core_module_host(L, 1)->app.db));
    return 1;
}

static const luaL_Reg host_methods[] = {
    {"round_trips", method_round_trips},
    {"append", method_append},
    {"emit", method_emit},
    {"run", method_run},
    {"redeliver", method_redeliver},
    {"choose", method_choose},
    {"restart", method_restart},
    {"reload", method_reload},
    {"advance", method_advance},
    {"advance_to", method_advance_to},
    {"stand", method_stand},
    {"freeze", method_freeze},
    {"now", method_now},
    {"fail", method_fail},
    {"live", method_live},
    {"counts", method_counts},
    {"close", method_close},
    {NULL, NULL},
};

int luaopen_moontide_core(lua_State *L)
{
    if (luaL_newmetatable(L, SCRATCH_TYPE)) {
        lua_pushcfunction(L, scratch_gc);
        lua_setfield(L, -2, "__gc");
    }
    lua_pop(L, 1);
    if (luaL_newmetatable(L, HOST_TYPE)) {
        lua_pushcfunction(L, host_gc);
        lua_setfield(L, -2, "__gc");
        lua_newtable(L);
        luaL_register(L, NULL, host_methods);
        core_read_register(L);
        core_reproduce_register(L);
        core_operate_register(L);
        core_inbox_register(L);
        core_command_register(L);
        core_declared_register(L);
        test_publisher_register(L);
        test_http_register(L);
        lua_setfield(L, -2, "__index");
    }
    lua_pop(L, 1);
    lua_newtable(L);
    native_open(L, false);
    test_probe_register(L);
    lua_pushcfunction(L, core_host);
    lua_setfield(L, -2, "host");
    lua_pushcfunction(L, core_read_fold);
    lua_setfield(L, -2, "fold");
    lua_pushcfunction(L, core_read_contracts);
    lua_setfield(L, -2, "contracts");
    lua_pushcfunction(L, core_read_canonical);
    lua_setfield(L, -2, "canonical");
    lua_pushcfunction(L, core_command_decide);
    lua_setfield(L, -2, "decide");
    lua_pushcfunction(L, test_mock_serve);
    lua_setfield(L, -2, "serve_mocks");
    lua_pushcfunction(L, core_normalize);
    lua_setfield(L, -2, "normalize");
    core_database_register(L);
    return 1;
}
