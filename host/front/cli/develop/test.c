#include "front/cli/develop/test.h"

#include "app/application.h"
#include "base/memory.h"
#include "driver/db/url.h"
#include "front/cli/develop/test_watch.h"
#include "front/cli/lua_runtime.h"

#include <errno.h>
#include <lauxlib.h>
#include <limits.h>
#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

struct test_run {
    char **arguments;
    const char *scripts;  /* the application's folder of declarations */
    const char *coverage; /* the path of the lcov file, or NULL */
    const char **breaks;  /* the values of --break */
    size_t nbreaks;
    bool debug;
    bool watch;
    const char *config;   /* the value of --config, or NULL */
    const char *scratch;  /* the value of --scratch, or NULL */
    const char *letter;   /* the dead letter to apply, or NULL to run busted */
    struct buffer warned; /* the printed warnings, one per line */
    int exit_code;
};

/* Specs run in their application's folder. */
static enum status enter_folder(const char *config, struct diag *diag)
{
    const char *slash = config != NULL ? strrchr(config, '/') : NULL;
    char folder[PATH_MAX];
    size_t len;

    if (slash == NULL)
        return STATUS_OK;
    len = slash == config ? 1 : (size_t)(slash - config);
    if (len >= sizeof(folder))
        return diag_set(diag, STATUS_USAGE, "the path of --config is too long");
    memcpy(folder, config, len);
    folder[len] = '\0';
    if (chdir(folder) != 0)
        return diag_set(diag, STATUS_CONFIG, "cannot enter %s: %s", folder,
                        strerror(errno));
    return STATUS_OK;
}

/* The testing kit takes its database from DATABASE_URL. */
static enum status pass_database(const char *database, struct diag *diag)
{
    if (database != NULL && setenv("DATABASE_URL", database, 1) != 0)
        return diag_set(diag, STATUS_FAILED, "cannot set DATABASE_URL: %s",
                        strerror(errno));
    return STATUS_OK;
}

/* A spec that passes on SQLite may fail on a server. The URL is not shown,
 * because it may hold a password. */
static void print_database(const struct cli *cli)
{
    const char *url = cli->database != NULL ? cli->database
                                            : getenv("DATABASE_URL");
    const char *kind = db_url_kind(
        url != NULL && *url != '\0' ? url : DB_URL_DEFAULT);

    if (kind != NULL && !cli->quiet)
        fprintf(cli->err, TEST_DATABASE_LINE "%s\n", kind);
}

/* Pushes the options as lua/moontide/specs_probe.lua describes them. */
static void push_options(lua_State *L, const struct test_run *run)
{
    lua_newtable(L);
    lua_pushstring(L, run->scripts);
    lua_setfield(L, -2, "scripts");
    lua_pushstring(L, buffer_text(&run->warned).data);
    lua_setfield(L, -2, "warned");
    lua_pushstring(L, run->config);
    lua_setfield(L, -2, "config");
    lua_pushstring(L, run->scratch);
    lua_setfield(L, -2, "scratch");
    lua_pushstring(L, run->coverage);
    lua_setfield(L, -2, "coverage");
    lua_pushboolean(L, run->debug || run->nbreaks > 0 ||
                           isatty(STDIN_FILENO) == 1);
    lua_setfield(L, -2, "may_stop");
    lua_newtable(L);
    for (size_t i = 0; i < run->nbreaks; i++) {
        lua_pushstring(L, run->breaks[i]);
        lua_rawseti(L, -2, (int)i + 1);
    }
    lua_setfield(L, -2, "breaks");
}

static int run_specs(lua_State *L)
{
    struct test_run *run = lua_touserdata(L, 1);

    lua_runtime_set_arg(L, "busted", run->arguments);
    lua_runtime_search(L, run->scripts);
    lua_getglobal(L, "require");
    lua_pushstring(L, run->letter != NULL ? "moontide.debug_letter"
                                          : "moontide.specs");
    lua_call(L, 1, 1);
    push_options(L, run);
    lua_pushstring(L, run->letter);
    lua_call(L, 2, 1);
    run->exit_code = lua_tointeger(L, -1) & 0xff;
    return 0;
}

static int run_file(lua_State *L)
{
    struct test_run *run = lua_touserdata(L, 1);
    int count = 0;

    lua_runtime_set_arg(L, run->arguments[0], run->arguments + 1);
    if (luaL_loadfile(L, run->arguments[0]) != 0)
        return lua_error(L);
    while (run->arguments[count + 1] != NULL)
        lua_pushstring(L, run->arguments[++count]);
    lua_call(L, count, 0);
    return 0;
}

enum status test_check_break(const char *target, struct diag *diag)
{
    const char *colon = strrchr(target, ':');

    if (strcmp(target, "error") == 0 ||
        (colon != NULL && colon != target && colon[1] != '\0' &&
         colon[1 + strspn(colon + 1, "0123456789")] == '\0'))
        return STATUS_OK;
    return diag_set(diag, STATUS_USAGE,
                    "--break takes FILE:LINE or `error`, not '%.200s'", target);
}

static void add_break(struct test_run *run, const char *target)
{
    run->breaks = mem_grow(run->breaks, run->nbreaks + 1, sizeof(*run->breaks));
    run->breaks[run->nbreaks++] = target;
}

/* Whether argument *at is the option `name`, whose value follows a "=" or is
 * the next argument. A missing value is "". */
static bool take_value(const struct cli *cli, int *at, const char *name,
                       const char **value)
{
    const char *word = cli->args[*at];
    size_t len = strlen(name);

    if (strncmp(word, name, len) != 0 ||
        (word[len] != '=' && word[len] != '\0'))
        return false;
    if (word[len] == '=')
        *value = word + len + 1;
    else
        *value = *at + 1 < cli->nargs ? cli->args[++*at] : "";
    return true;
}

/* Takes the subcommand's own options, and leaves all others to busted. */
static enum status take_options(struct cli *cli, struct test_run *run,
                                struct diag *diag)
{
    enum status status = STATUS_OK;
    size_t kept = 0;

    for (int i = 0; status == STATUS_OK && i < cli->nargs; i++) {
        const char *word = cli->args[i], *value;

        if (strcmp(word, "--watch") == 0) {
            run->watch = true;
        } else if (strcmp(word, "--debug") == 0) {
            run->debug = true;
        } else if (strcmp(word, "--coverage") == 0) {
            if (run->coverage == NULL)
                run->coverage = "lcov.info";
        } else if (take_value(cli, &i, "--lcov", &run->coverage)) {
            if (run->coverage[0] == '\0')
                status = diag_set(diag, STATUS_USAGE, "--lcov needs a file");
        } else if (take_value(cli, &i, "--database", &cli->database)) {
            if (cli->database[0] == '\0')
                status = diag_set(diag, STATUS_USAGE, "--database needs a URL");
        } else if (take_value(cli, &i, "--break", &value)) {
            status = test_check_break(value, diag);
            add_break(run, value);
        } else {
            run->arguments[kept++] = cli->args[i];
        }
    }
    return status;
}

/* Returns in each child process. The settings are read again there, so that a
 * run sees a changed configuration. */
static enum status watch(struct cli *cli, struct diag *diag)
{
    struct buffer scripts = BUFFER_EMPTY;
    const struct settings *settings;
    enum status status = cli_settings(cli, &settings, diag);

    if (status != STATUS_OK)
        return status;
    if (settings->scripts[0] != '/')
        buffer_printf(&scripts, "%s/", settings->app_dir);
    buffer_append_string(&scripts, settings->scripts);
    status = test_watch(settings->app_dir, scripts.data, diag);
    buffer_free(&scripts);
    settings_free(&cli->settings);
    cli->settings_loaded = false;
    return status;
}

/* Scripts that do not load may need the mocks of a spec, which also reports any
 * error. */
static void print_warnings(const struct cli *cli,
                           const struct settings *settings,
                           struct buffer *warned)
{
    struct settings quiet = *settings;
    struct application app;
    struct diag ignored;

    quiet.log_level = LOG_ERROR;
    if (application_open(&quiet, APPLICATION_SCRIPTS, &app, &ignored) !=
        STATUS_OK)
        return;
    for (const char *const *w = script_warnings(app.script); *w != NULL; w++) {
        char line[DIAG_MESSAGE_SIZE];

        text_clean(text_of(*w), line, sizeof(line));
        fprintf(cli->err, "warning: %s\n", line);
        buffer_printf(warned, "%s\n", line);
    }
    application_close(&app);
}

static enum status start(struct cli *cli, struct test_run *run,
                         const char *database, struct diag *diag)
{
    struct lua_runtime runtime = {.body = run_specs, .arg = run};
    const struct settings *settings;
    enum status status = cli_settings(cli, &settings, diag);

    if (status == STATUS_OK && run->letter == NULL) {
        print_database(cli);
        print_warnings(cli, settings, &run->warned);
    }
    if (status == STATUS_OK)
        status = enter_folder(cli->config, diag);
    if (status == STATUS_OK)
        status = pass_database(database, diag);
    if (status != STATUS_OK)
        return status;
    run->scripts = settings->scripts;
    run->config = cli->config;
    /* Programs started by specs expect the default action for SIGPIPE. */
    signal(SIGPIPE, SIG_DFL);
    status = lua_runtime_run(&runtime, diag);
    if (status == STATUS_OK)
        cli->exit_code = run->exit_code;
    return status;
}

enum status cli_test(struct cli *cli, struct diag *diag)
{
    struct test_run run = {
        .arguments = mem_alloc(((size_t)cli->nargs + 1) * sizeof(char *)),
    };
    enum status status = take_options(cli, &run, diag);

    if (status == STATUS_OK && run.watch)
        status = watch(cli, diag);
    if (status == STATUS_OK)
        status = start(cli, &run, cli->database, diag);
    buffer_free(&run.warned);
    mem_free(run.arguments);
    mem_free(run.breaks);
    return status;
}

enum status test_debug_letter(struct cli *cli, const char *letter,
                              struct diag *diag)
{
    char *none[] = {NULL};
    struct test_run run = {.arguments = none, .debug = true, .letter = letter};
    const char *scratch = cli_value(cli, "scratch"), *target;
    enum status status;

    while ((target = cli_value_at(cli, "break", run.nbreaks)) != NULL)
        add_break(&run, target);
    run.scratch = scratch;
    status = start(cli, &run, scratch, diag);
    mem_free(run.breaks);
    return status;
}

enum status cli_lua(struct cli *cli, struct diag *diag)
{
    struct test_run run = {.arguments = cli->args};
    struct lua_runtime runtime = {.body = run_file, .arg = &run};

    signal(SIGPIPE, SIG_DFL);
    return lua_runtime_run(&runtime, diag);
}
