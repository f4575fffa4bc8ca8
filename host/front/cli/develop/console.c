#include "front/cli/cli.h"
#include "front/cli/lua_runtime.h"
#include "front/cli/streams.h"

#include "base/secrets.h"
#include "driver/db/url.h"
#include "front/cli/scripts.h"
#include "script/vm/app_merge.h"
#include "store/schema/schema.h"

#include <errno.h>
#include <lauxlib.h>
#include <stdlib.h>
#include <unistd.h>

struct console {
    struct cli *cli;
    const struct settings *settings;
    struct buffer database; /* does not depend on the working folder */
    struct buffer bundle;   /* empty if no scripts load */
    struct buffer masked;   /* the last result of console_mask */
    int exit_code;
};

/* --- converting the settings to a table for core.host --------------------- */

static void set_string(lua_State *L, const char *key, const char *value)
{
    lua_pushstring(L, value);
    lua_setfield(L, -2, key);
}

static void set_number(lua_State *L, const char *key, double value)
{
    lua_pushnumber(L, value);
    lua_setfield(L, -2, key);
}

static void set_boolean(lua_State *L, const char *key, bool value)
{
    lua_pushboolean(L, value);
    lua_setfield(L, -2, key);
}

static void set_seconds(lua_State *L, const char *key, int64_t us)
{
    set_number(L, key, (double)us / (double)CLOCK_SECOND);
}

static void push_limits(lua_State *L, const struct settings *settings)
{
    lua_newtable(L);
    set_seconds(L, "time", settings->limit_time_us);
    set_number(L, "memory", (double)settings->limit_memory);
    set_number(L, "payload", (double)settings->limit_payload);
    set_number(L, "cascade", settings->limit_cascade);
    lua_setfield(L, -2, "limits");
}

static void set_list(lua_State *L, const char *key, char **list)
{
    lua_newtable(L);
    for (int i = 0; list[i] != NULL; i++) {
        lua_pushstring(L, list[i]);
        lua_rawseti(L, -2, i + 1);
    }
    lua_setfield(L, -2, key);
}

/* Table names are given in full, so they already include the prefix. */
static void push_schema(lua_State *L, const struct settings *settings)
{
    const struct names *names = &settings->names;

    lua_newtable(L);
    set_boolean(L, "create", settings->schema_create);
    lua_newtable(L);
    for (size_t i = 0; i < TABLE_FIRST_RETIRED; i++) {
        size_t len = strlen(names->fill[i].placeholder) - strlen("_table");

        lua_pushlstring(L, names->fill[i].placeholder, len);
        lua_pushstring(L, names->table[i]);
        lua_rawset(L, -3);
    }
    lua_setfield(L, -2, "tables");
    lua_newtable(L);
    for (size_t i = 0; i < names->naggregates; i++) {
        lua_newtable(L);
        set_string(L, "events", names->aggregates[i].events);
        if (names->aggregates[i].snapshots[0] != '\0')
            set_string(L, "snapshots", names->aggregates[i].snapshots);
        lua_setfield(L, -2, names->aggregates[i].aggregate_type);
    }
    lua_setfield(L, -2, "aggregates");
    lua_newtable(L);
    for (size_t i = 0; i < names->nsagas; i++)
        set_string(L, names->sagas[i].saga_type, names->sagas[i].name);
    lua_setfield(L, -2, "sagas");
    lua_setfield(L, -2, "schema");
}

/* Passes a configured retention period to the console's host. With the default
 * periods, run() would delete rows too early. */
static void set_keep(lua_State *L, const char *group, int64_t us)
{
    lua_newtable(L);
    if (us > 0)
        set_seconds(L, "keep", us);
    else
        set_string(L, "keep", "none");
    lua_setfield(L, -2, group);
}

/* Pushes the list of secrets. The `app` table does not record which values came
 * from `env` or `file`, so without this list a failure in run() could store a
 * secret. */
static void push_secrets(lua_State *L, char *const *secrets)
{
    lua_newtable(L);
    for (int i = 0; secrets != NULL && secrets[i] != NULL; i++) {
        lua_pushfstring(L, "masked %d", i);
        lua_pushstring(L, secrets[i]);
        lua_rawset(L, -3);
    }
    lua_setfield(L, -2, "secrets");
}

static void push_configuration(lua_State *L, const struct console *console)
{
    const struct settings *settings = console->settings;

    lua_newtable(L);
    set_string(L, "database", console->database.data);
    set_string(L, "scripts", settings->scripts);
    set_string(L, "application", settings->application);
    set_number(L, "partitions", settings->partitions);
    set_number(L, "batch", settings->batch);
    set_boolean(L, "jit", settings->jit);
    set_seconds(L, "clock_offset", settings->clock_offset_us);
    set_boolean(L, "prepare", settings->prepare);
    set_keep(L, "commands", settings->commands_keep_us);
    set_keep(L, "sagas", settings->sagas_keep_us);
    set_keep(L, "inbox", settings->inbox_keep_us);
    push_limits(L, settings);
    lua_newtable(L);
    if (settings->deploy_key[0] != '\0')
        set_string(L, "key", settings->deploy_key);
    lua_setfield(L, -2, "deploy");
    set_list(L, "grants", settings->grants);
    set_list(L, "modules", settings->inputs.modules);
    app_merge_push(L, &settings->inputs);
    lua_setfield(L, -2, "app");
    push_secrets(L, settings->inputs.secrets);
    push_schema(L, settings);
}

/* --- the prompt ---------------------------------------------------------- */

/* status([consumer]): prints the same as `moontide status` */
static int console_status(lua_State *L)
{
    struct cli *cli = lua_touserdata(L, lua_upvalueindex(1));
    const char *consumer = luaL_optstring(L, 1, NULL);
    char *args[] = {(char *)consumer, NULL};
    char **args_before = cli->args;
    int nargs_before = cli->nargs;
    struct diag diag;
    enum status status;

    cli->args = args;
    cli->nargs = consumer != NULL ? 1 : 0;
    status = cli_status(cli, &diag);
    cli->args = args_before;
    cli->nargs = nargs_before;
    if (status != STATUS_OK)
        return luaL_error(L, "%s", diag.message);
    return 0;
}

/* mask(text): the text without the application's secrets */
static int console_mask(lua_State *L)
{
    struct console *console = lua_touserdata(L, lua_upvalueindex(1));
    struct text text;

    text.data = luaL_checklstring(L, 1, &text.len);
    text = secrets_mask(console->settings->inputs.secrets, text,
                        &console->masked);
    lua_pushlstring(L, text.data, text.len);
    return 1;
}

static int run_console(lua_State *L)
{
    struct console *console = lua_touserdata(L, 1);

    lua_getglobal(L, "require");
    lua_pushstring(L, "moontide.console");
    lua_call(L, 1, 1);

    lua_getglobal(L, "require");
    lua_pushstring(L, "moontide.core");
    lua_call(L, 1, 1);
    app_merge_push(L, &console->settings->inputs);
    lua_setfield(L, -2, "config");
    lua_getfield(L, -1, "host");
    push_configuration(L, console);
    lua_pushstring(L, console->settings->app_dir);
    /* open the host lazily, so that inspecting a halted consumer does not
     * restart it */
    lua_pushboolean(L, 1);
    lua_pushnil(L);
    if (console->bundle.len > 0)
        lua_pushlstring(L, console->bundle.data, console->bundle.len);
    else
        lua_pushnil(L);
    lua_call(L, 5, 1);
    lua_remove(L, -2);

    lua_pushlightuserdata(L, console->cli);
    lua_pushcclosure(L, console_status, 1);
    lua_pushboolean(L, isatty(STDIN_FILENO) == 1 && isatty(STDOUT_FILENO) == 1);
    lua_pushlightuserdata(L, console);
    lua_pushcclosure(L, console_mask, 1);
    lua_call(L, 4, 1);
    console->exit_code = (int)lua_tointeger(L, -1);
    return 0;
}

/* The console's own host creates a missing database, and reports bad scripts.
 */
static enum status choose_scripts(struct console *console, struct diag *diag)
{
    struct application app;
    enum status status = cli_open(
        console->cli, APPLICATION_ROWS | CLI_OPTIONAL_SCRIPTS, &app, diag);

    if (status == STATUS_UNAVAILABLE ||
        (status != STATUS_OK &&
         (schema_is_absent(diag) || schema_is_unseeded(diag))))
        status = scripts_load(console->cli, &app, diag);
    if (status != STATUS_OK)
        return status;
    if (app.script != NULL)
        script_bundle(app.script, &console->bundle);
    application_close(&app);
    return STATUS_OK;
}

static enum status open_console(struct cli *cli, struct diag *diag)
{
    struct console console = {.cli = cli, .settings = &cli->settings};
    struct lua_runtime runtime = {.body = run_console, .arg = &console};
    char *here = getcwd(NULL, 0);
    enum status status;

    if (here == NULL)
        return diag_set(diag, STATUS_FAILED,
                        "cannot determine the working folder: %s",
                        strerror(errno));
    db_url_resolve(console.settings->database, here, &console.database);
    free(here);
    status = choose_scripts(&console, diag);
    if (status == STATUS_OK)
        status = lua_runtime_run(&runtime, diag);
    if (status == STATUS_OK)
        cli->exit_code = console.exit_code;
    buffer_free(&console.bundle);
    buffer_free(&console.masked);
    buffer_free(&console.database);
    return status;
}

enum status cli_console(struct cli *cli, struct diag *diag)
{
    const struct settings *settings;
    enum status status = cli_settings(cli, &settings, diag);

    if (status != STATUS_OK)
        return status;
    status = streams_mask(cli, settings->inputs.secrets, open_console, diag);
    if (status != STATUS_OK) {
        const struct diag raw = *diag;

        script_inputs_clean(&settings->inputs, text_of(raw.message),
                            diag->message, sizeof(diag->message));
    }
    return status;
}
