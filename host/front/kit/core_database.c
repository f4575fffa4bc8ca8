#include "front/kit/core_database.h"

#include "driver/db/scratch_run.h"
#include "front/kit/core_module.h"
#include "front/kit/test_database.h"

#include <lauxlib.h>

#define RUN_TYPE      "moontide.scratch_run"
#define DATABASE_TYPE "moontide.test_database"

static int finish(lua_State *L, enum status status, const struct diag *diag,
                  int results)
{
    return status == STATUS_OK ? results : luaL_error(L, "%s", diag->message);
}

/* Pushes a userdata that holds a NULL pointer. */
static void *push_box(lua_State *L, const char *type)
{
    void **box = lua_newuserdata(L, sizeof(*box));

    *box = NULL;
    luaL_getmetatable(L, type);
    lua_setmetatable(L, -2);
    return box;
}

/* core.scratch(url) -> URL of an empty database that outlives the process */
static int core_scratch(lua_State *L)
{
    const char *url = luaL_checkstring(L, 1);
    struct buffer *made = core_module_scratch(L);
    struct diag diag;

    return core_module_answer(L, db_scratch(url, made, &diag), made, &diag);
}

/* core.drop_scratch(url): drops a database from core.scratch */
static int core_drop_scratch(lua_State *L)
{
    struct diag diag;

    return finish(L, db_scratch_drop(luaL_checkstring(L, 1), &diag), &diag, 0);
}

/* core.scratch_run(url) -> run, or nothing for a database without runs */
static int core_scratch_run(lua_State *L)
{
    const char *url = luaL_checkstring(L, 1);
    struct diag diag;

    if (!scratch_run_is_possible(url))
        return 0;
    return finish(L, scratch_run_open(url, push_box(L, RUN_TYPE), &diag), &diag,
                  1);
}

static struct scratch_run *run_at(lua_State *L, int arg)
{
    struct scratch_run **box = luaL_checkudata(L, arg, RUN_TYPE);

    luaL_argcheck(L, *box != NULL, arg, "the run is closed");
    return *box;
}

/* run:create() -> database, URL; use it only while the run is open */
static int run_create(lua_State *L)
{
    struct scratch_run *run = run_at(L, 1);
    struct test_database **box = push_box(L, DATABASE_TYPE);
    struct diag diag;
    const enum status status = test_database_create(run, box, &diag);

    if (status == STATUS_OK)
        lua_pushstring(L, test_database_url(*box));
    return finish(L, status, &diag, 2);
}

static int run_hide(lua_State *L)
{
    struct diag diag;

    return finish(L, scratch_run_hide(run_at(L, 1), &diag), &diag, 0);
}

static int run_close(lua_State *L)
{
    struct scratch_run **box = luaL_checkudata(L, 1, RUN_TYPE);

    scratch_run_close(*box);
    *box = NULL;
    return 0;
}

struct test_database *core_database_at(lua_State *L, int arg)
{
    return lua_isnoneornil(L, arg) ? NULL
                                   : *(struct test_database **)luaL_checkudata(
                                         L, arg, DATABASE_TYPE);
}

static struct test_database *self(lua_State *L)
{
    struct test_database *database = core_database_at(L, 1);

    luaL_argcheck(L, database != NULL, 1, "a database expected");
    return database;
}

/* database:reset() -> whether it can be used again */
static int database_reset(lua_State *L)
{
    lua_pushboolean(L, test_database_reset(self(L)));
    return 1;
}

static int database_share(lua_State *L)
{
    struct diag diag;

    return finish(L, test_database_share(self(L), &diag), &diag, 0);
}

static int database_drop(lua_State *L)
{
    struct diag diag;

    return finish(L, test_database_drop(self(L), &diag), &diag, 0);
}

static int database_gc(lua_State *L)
{
    struct test_database **box = luaL_checkudata(L, 1, DATABASE_TYPE);

    test_database_free(*box);
    *box = NULL;
    return 0;
}

static void add_type(lua_State *L, const char *type, lua_CFunction gc,
                     const luaL_Reg *methods)
{
    if (luaL_newmetatable(L, type)) {
        lua_pushcfunction(L, gc);
        lua_setfield(L, -2, "__gc");
        lua_newtable(L);
        luaL_register(L, NULL, methods);
        lua_setfield(L, -2, "__index");
    }
    lua_pop(L, 1);
}

void core_database_register(lua_State *L)
{
    static const luaL_Reg run_methods[] = {
        {"create", run_create},
        {"hide", run_hide},
        {"close", run_close},
        {NULL, NULL},
    };
    static const luaL_Reg database_methods[] = {
        {"reset", database_reset},
        {"share", database_share},
        {"drop", database_drop},
        {NULL, NULL},
    };
    static const luaL_Reg functions[] = {
        {"scratch", core_scratch},
        {"drop_scratch", core_drop_scratch},
        {"scratch_run", core_scratch_run},
        {NULL, NULL},
    };

    add_type(L, RUN_TYPE, run_close, run_methods);
    add_type(L, DATABASE_TYPE, database_gc, database_methods);
    luaL_register(L, NULL, functions);
}
