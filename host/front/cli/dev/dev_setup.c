#include "front/cli/dev/dev_setup.h"

#include "base/hash.h"
#include "driver/db/url.h"
#include "front/cli/dev/dev_database.h"
#include "front/cli/dev/dev_version.h"

#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <stdlib.h>
#include <unistd.h>

static void choose_database(const struct cli *cli, struct buffer *url)
{
    const char *slash = cli->config != NULL ? strrchr(cli->config, '/') : NULL;

    if (cli->database != NULL)
        buffer_append_string(url, cli->database);
    else
        buffer_printf(url, DB_URL_FILE "%.*s" DEV_DATABASE_FOLDER "/dev.db",
                      slash != NULL ? (int)(slash + 1 - cli->config) : 0,
                      slash != NULL ? cli->config : "");
}

static enum status check(const struct cli *cli, struct diag *diag)
{
    const struct settings *settings = &cli->settings;
    const char *seed = cli_value(cli, "seed");

    if (cli->json)
        return diag_set(diag, STATUS_USAGE,
                        "`moontide dev` prints only text; omit --json");
    if (db_url_is_memory(settings->database))
        return diag_set(diag, STATUS_USAGE,
                        "an in-memory database would lose its events at each "
                        "save; use --reset to start empty");
    if (settings->config_path == NULL && access(settings->scripts, F_OK) != 0)
        return diag_set(diag, STATUS_CONFIG,
                        "this folder has no moontide.conf.lua and no %s; "
                        "create an application with `moontide new DIR`",
                        settings->scripts);
    if (seed != NULL && access(seed, R_OK) != 0)
        return diag_set(diag, STATUS_USAGE, "--seed: cannot read %s: %s", seed,
                        strerror(errno));
    return STATUS_OK;
}

static void print_banner(const struct cli *cli, const struct dev_http *http)
{
    struct buffer url = BUFFER_EMPTY;
    const char *quote;

    db_url_mask(cli->settings.database, &url);
    quote = strpbrk(url.data, " ?&;*$()") != NULL ? "'" : "";
    fprintf(
        cli->out,
        "console   %s\n"
        "database  export MOONTIDE_DATABASE=%s%s%s  # for other subcommands\n"
        "network   %s\n"
        "Save a file to apply it. Ctrl-C stops.\n\n",
        http->listener.url.data, quote, url.data, quote,
        cli->settings.isolated
            ? "loopback only; --connect enables brokers, sources and services"
            : "connected to the real brokers, sources and services");
    fflush(cli->out);
    buffer_free(&url);
}

/* With one id per folder, a start need not wait for the leases of a killed
 * process, and recognizes the hosts of other folders. */
static void choose_instance(struct dev_setup *setup, const char *folder)
{
    char path[PATH_MAX];
    const uint64_t hash = hash_fnv1a64(
        text_of(realpath(folder, path) != NULL ? path : folder));

    (void)snprintf(setup->instance, sizeof(setup->instance),
                   "00000000-0000-7000-8000-%012" PRIx64,
                   hash % (UINT64_C(1) << 48));
}

static enum status take_database(struct dev_setup *setup, const struct cli *cli,
                                 struct diag *diag)
{
    enum status status = dev_database_init(&cli->settings, false, diag);

    choose_instance(setup, cli->settings.app_dir);
    /* The folder's lock protects its own file, even in a copy of the folder. */
    if (status == STATUS_OK && !setup->has_own_file)
        status = dev_database_check_unused(&cli->settings, setup->instance,
                                           diag);
    return status == STATUS_OK && cli_given(cli, "reset")
               ? dev_database_init(&cli->settings, true, diag)
               : status;
}

bool dev_setup_is_deleted(const struct dev_setup *setup)
{
    return setup->has_own_file &&
           access(setup->database.data + strlen(DB_URL_FILE), F_OK) != 0;
}

enum status dev_setup_database(struct dev_setup *setup,
                               const struct settings *settings,
                               struct diag *diag)
{
    enum status status = STATUS_OK;

    if (setup->lock < 0 || dev_setup_is_deleted(setup)) {
        if (setup->lock >= 0)
            close(setup->lock);
        status = dev_database_lock(settings->app_dir, &setup->lock, diag);
    }
    return status == STATUS_OK ? dev_database_init(settings, false, diag)
                               : status;
}

enum status dev_setup_open(struct dev_setup *setup, struct cli *cli,
                           struct dev_http *http, struct diag *diag)
{
    enum status status;

    *setup = (struct dev_setup){.lock = -1,
                                .has_own_file = cli->database == NULL};
    choose_database(cli, &setup->database);
    status = dev_version_settings(cli, setup->database.data, &cli->settings,
                                  diag);
    cli->settings_loaded = status == STATUS_OK;
    if (status == STATUS_OK)
        status = check(cli, diag);
    if (status == STATUS_OK)
        status = dev_database_lock(cli->settings.app_dir, &setup->lock, diag);
    if (status == STATUS_OK)
        status = dev_http_listen(http, &cli->settings, cli_value(cli, "listen"),
                                 diag);
    if (status == STATUS_OK)
        status = take_database(setup, cli, diag);
    if (status == STATUS_OK)
        print_banner(cli, http);
    return status;
}

void dev_setup_close(struct dev_setup *setup)
{
    if (setup->lock >= 0)
        close(setup->lock);
    buffer_free(&setup->database);
}

static enum status seed(struct cli *cli, const char *file, struct diag *diag)
{
    char *arguments[] = {(char *)(uintptr_t)file, NULL};
    char **own = cli->args;
    enum status status;

    cli->args = arguments;
    cli->nargs = 1;
    status = cli_append(cli, diag);
    cli->args = own;
    cli->nargs = 0;
    return status == STATUS_OK
               ? status
               : diag_append(diag,
                             "; correct the file, and use --reset with --seed");
}

enum status dev_setup_events(struct cli *cli, struct dev_trace *trace,
                             struct diag *diag)
{
    struct application app;
    enum status status = cli_open(cli, APPLICATION_DATABASE, &app, diag);
    bool seeds = cli_given(cli, "seed");

    if (status == STATUS_REFUSED || status == STATUS_CONFIG)
        return diag_append(diag, "; --reset starts with an empty database");
    if (status != STATUS_OK)
        return status;
    status = dev_trace_follow(trace, &app, true, diag);
    application_close(&app);
    for (size_t i = 0; i < TOPICS_MAX; i++)
        seeds &= trace->after[i] == 0;
    return status == STATUS_OK && seeds
               ? seed(cli, cli_value(cli, "seed"), diag)
               : status;
}
