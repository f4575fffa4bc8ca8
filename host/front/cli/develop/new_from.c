#include "front/cli/develop/new_from.h"

#include "driver/db/url.h"
#include "front/cli/lua_runtime.h"
#include "store/source/source_mark.h"
#include "store/source/source_survey.h"

#include <errno.h>
#include <lauxlib.h>
#include <limits.h>
#include <unistd.h>

#define SAMPLE_POSITIONS 10000

struct planning {
    const char *url, *table;
    bool has_password;
    struct arena *arena;
    struct new_plan *plan;
    enum status status; /* status of the failure that ended the Lua code */
    struct diag error;
};

static int raise_error(lua_State *L, struct planning *p, enum status status)
{
    p->status = status;
    return luaL_error(L, "%s", p->error.message);
}

static void set_text(lua_State *L, const char *key, struct text text)
{
    if (text.data == NULL)
        return;
    lua_pushlstring(L, text.data, text.len);
    lua_setfield(L, -2, key);
}

/* The table at `at` keeps the string alive. */
static const char *get_string(lua_State *L, int at, const char *key)
{
    const char *string;

    lua_getfield(L, at, key);
    string = lua_type(L, -1) == LUA_TSTRING ? lua_tostring(L, -1) : NULL;
    lua_pop(L, 1);
    return string;
}

static bool get_boolean(lua_State *L, int at, const char *key)
{
    bool value;

    lua_getfield(L, at, key);
    value = lua_toboolean(L, -1);
    lua_pop(L, 1);
    return value;
}

/* Pushes the table under `key` in the top table, and creates it if needed.
 * Returns true if it is new. */
static bool push_entry(lua_State *L, struct text key)
{
    lua_pushlstring(L, key.data, key.len);
    lua_rawget(L, -2);
    if (!lua_isnil(L, -1))
        return false;
    lua_pop(L, 1);
    lua_newtable(L);
    lua_pushlstring(L, key.data, key.len);
    lua_pushvalue(L, -2);
    lua_rawset(L, -4);
    return true;
}

static void add_one(lua_State *L, const char *key)
{
    lua_getfield(L, -1, key);
    lua_pushnumber(L, lua_tonumber(L, -1) + 1);
    lua_setfield(L, -3, key);
    lua_pop(L, 1);
}

static enum status take_column(void *arg, const struct text *cells,
                               struct diag *diag)
{
    lua_State *L = arg;

    (void)diag;
    (void)push_entry(L, cells[0]);
    (void)push_entry(L, cells[1]);
    set_text(L, "type", cells[3]);
    lua_pop(L, 2);
    return STATUS_OK;
}

static int list_tables(lua_State *L)
{
    struct planning *p = lua_touserdata(L, lua_upvalueindex(1));
    enum status status;

    lua_newtable(L);
    status = source_survey_columns(p->url, take_column, L, &p->error);
    return status == STATUS_OK ? 1 : raise_error(L, p, status);
}

static void take_event(void *arg, const struct message *message)
{
    lua_State *L = arg;

    if (push_entry(L, message->type) || message->flaw.data != NULL) {
        set_text(L, "payload", message->payload);
        set_text(L, "flaw", message->flaw);
    }
    add_one(L, "count");
    if (message->flaw.data != NULL)
        add_one(L, "flawed");
    lua_pop(L, 1);
}

/* Reads only the declaration's fields that select the event rows and define
 * their content. */
static void take_declaration(lua_State *L, struct source_declaration *d)
{
    for (int i = 0; i < SOURCE_TEXTS; i++)
        d->text[i] = get_string(L, 1, source_text_names[i]);
    lua_getfield(L, 1, "columns");
    lua_getfield(L, 1, "required");
    for (int i = 0; i < SOURCE_ROLES; i++) {
        d->columns[i] = get_string(L, -2, source_role_names[i]);
        d->required[i] = get_boolean(L, -1, source_role_names[i]);
    }
    lua_pop(L, 2);
}

/* Pushes an AdoptSample; see lua/moontide/adopt.lua. */
static enum status push_sample(lua_State *L, struct source_table *table,
                               struct diag *diag)
{
    struct buffer omitted = BUFFER_EMPTY;
    struct source_findings findings;
    enum status status = source_inspect(table, &findings, diag);

    if (status == STATUS_OK)
        status = source_mark_check_positions(table, diag);
    if (status != STATUS_OK)
        return status;
    status = source_mark_check(table, diag);
    if (status != STATUS_OK && status != STATUS_CONFIG)
        return status;
    lua_newtable(L);
    if (status == STATUS_CONFIG)
        set_text(L, "no_rule", text_of(diag->message));
    lua_pushboolean(L, findings.text[SOURCE_FINDING_BLOCKS][0] != '\0');
    lua_setfield(L, -2, "blocks");
    (void)push_entry(L, TEXT_LITERAL("findings"));
    for (int i = 0, count = 0; i < SOURCE_FINDINGS; i++)
        if (findings.text[i][0] != '\0') {
            lua_pushstring(L, findings.text[i]);
            lua_rawseti(L, -2, ++count);
        }
    lua_pop(L, 1);
    status = source_survey_omitted(table, &omitted, diag);
    if (omitted.len > 0)
        set_text(L, "omitted", buffer_text(&omitted));
    buffer_free(&omitted);
    (void)push_entry(L, TEXT_LITERAL("types"));
    if (status == STATUS_OK)
        status = source_survey_events(table, SAMPLE_POSITIONS, take_event, L,
                                      diag);
    lua_pop(L, 1);
    return status;
}

/* Returns nil if the database lacks a table or column of the declaration. */
static int sample(lua_State *L)
{
    struct planning *p = lua_touserdata(L, lua_upvalueindex(1));
    const struct source_place place = {.url = p->url, .no_prepare = true};
    struct source_declaration declared = {.map = LUA_NOREF};
    struct source_table table;
    enum status status;

    take_declaration(L, &declared);
    status = source_table_open(&declared, &place, &table, &p->error);
    if (status == STATUS_OK) {
        status = push_sample(L, &table, &p->error);
    } else if (status == STATUS_CONFIG && table.reader.ops != NULL) {
        lua_pushnil(L);
        status = STATUS_OK;
    }
    source_table_close(&table);
    return status == STATUS_OK ? 1 : raise_error(L, p, status);
}

static void set_function(lua_State *L, const char *key, lua_CFunction fn,
                         struct planning *p)
{
    lua_pushlightuserdata(L, p);
    lua_pushcclosure(L, fn, 1);
    lua_setfield(L, -2, key);
}

static const char *copy_string(lua_State *L, struct planning *p,
                               const char *key)
{
    return arena_string(p->arena, text_of(get_string(L, -1, key)));
}

/* Copies the AdoptPlan on top of the stack. */
static void take_plan(lua_State *L, struct planning *p)
{
    size_t count = lua_objlen(L, -1);
    struct template_file *files = arena_alloc_zero(
        p->arena, (count + 1) * sizeof(*files));

    for (size_t i = 0; i < count; i++) {
        lua_rawgeti(L, -1, (int)i + 1);
        files[i].path = copy_string(L, p, "path");
        files[i].text = copy_string(L, p, "text");
        lua_pop(L, 1);
    }
    *p->plan = (struct new_plan){
        .files = files,
        .summary = copy_string(L, p, "summary"),
        .json = copy_string(L, p, "json"),
        .warnings = copy_string(L, p, "warnings"),
        .next = copy_string(L, p, "next"),
    };
}

static int plan_in_lua(lua_State *L)
{
    struct planning *p = lua_touserdata(L, 1);

    lua_getglobal(L, "require");
    lua_pushliteral(L, "moontide.adopt");
    lua_call(L, 1, 1);
    lua_newtable(L);
    set_text(L, "url", p->has_password ? TEXT_NONE : text_of(p->url));
    set_text(L, "table", text_of(p->table));
    set_function(L, "tables", list_tables, p);
    set_function(L, "sample", sample, p);
    lua_call(L, 1, 2);
    p->plan->suggestions = arena_string(p->arena, text_of(lua_tostring(L, -1)));
    lua_pop(L, 1);
    if (lua_istable(L, -1))
        take_plan(L, p);
    else
        p->status = diag_set(&p->error, STATUS_CONFIG, "%s",
                             lua_tostring(L, -1));
    return 0;
}

enum status new_from_plan(const char *url, const char *table,
                          struct arena *arena, struct new_plan *plan,
                          struct diag *diag)
{
    struct planning p = {.table = table, .arena = arena, .plan = plan};
    const struct lua_runtime runtime = {plan_in_lua, &p};
    struct buffer resolved = BUFFER_EMPTY, masked = BUFFER_EMPTY;
    char folder[PATH_MAX];
    enum status status;

    if (url[0] == '\0')
        return diag_set(diag, STATUS_USAGE, "--from must be a database URL");
    if (getcwd(folder, sizeof(folder)) == NULL)
        return diag_set(diag, STATUS_FAILED,
                        "cannot determine the working folder: %s",
                        strerror(errno));
    /* Resolve the URL, so that it names the same database file from the
     * application's folder. */
    db_url_resolve(url, folder, &resolved);
    db_url_mask(resolved.data, &masked);
    p.url = resolved.data;
    p.has_password = strcmp(resolved.data, masked.data) != 0;
    status = lua_runtime_run(&runtime, diag);
    buffer_free(&masked);
    buffer_free(&resolved);
    if (p.status == STATUS_OK)
        return status;
    *diag = p.error;
    return diag_wrap(diag, "--from");
}
