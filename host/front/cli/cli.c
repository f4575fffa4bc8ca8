#include "front/cli/cli.h"

#include "app/application.h"
#include "front/cli/parse.h"
#include "front/cli/scripts.h"
#include "front/features.h"
#include "run/worker/worker.h"

#include <errno.h>
#include <stdlib.h>

const char *cli_value_at(const struct cli *cli, const char *name, size_t n)
{
    for (size_t i = 0; i < cli->ngiven; i++) {
        if (strcmp(cli->given[i].name, name) == 0 && n-- == 0)
            return cli->given[i].value;
    }
    return NULL;
}

const char *cli_value(const struct cli *cli, const char *name)
{
    const char *value = NULL;

    for (size_t i = 0; i < cli->ngiven; i++) {
        if (strcmp(cli->given[i].name, name) == 0)
            value = cli->given[i].value;
    }
    return value;
}

bool cli_given(const struct cli *cli, const char *name)
{
    for (size_t i = 0; i < cli->ngiven; i++) {
        if (strcmp(cli->given[i].name, name) == 0)
            return true;
    }
    return false;
}

enum status cli_integer(const struct cli *cli, const char *name,
                        int64_t fallback, int64_t min, int64_t max,
                        int64_t *value, struct diag *diag)
{
    const char *text = cli_value(cli, name);
    char *end;
    long long number;

    *value = fallback;
    if (text == NULL)
        return STATUS_OK;
    errno = 0;
    number = strtoll(text, &end, 10);
    if (text[0] == '\0' || strchr(" \t\n\v\f\r", text[0]) != NULL ||
        *end != '\0' || errno != 0 || number < min || number > max)
        return diag_set(diag, STATUS_USAGE,
                        "--%s takes a whole number from %lld to %lld, not "
                        "'%.100s'",
                        name, (long long)min, (long long)max, text);
    *value = number;
    return STATUS_OK;
}

enum status cli_settings(struct cli *cli, const struct settings **settings,
                         struct diag *diag)
{
    if (!cli->settings_loaded) {
        struct settings_source source = {
            .config_path = cli->config,
            .database = cli->database,
        };
        enum status status = settings_load(&source, &cli->settings, diag);

        if (status != STATUS_OK)
            return status;
        cli->settings_loaded = true;
    }
    cli->settings.features = features_all;
    *settings = &cli->settings;
    return STATUS_OK;
}

enum status cli_inherit_settings(struct cli *cli, struct diag *diag)
{
    enum status status = worker_settings(&cli->settings, diag);

    cli->settings_loaded = status == STATUS_OK;
    cli->settings.features = features_all;
    return status;
}

enum status cli_open(struct cli *cli, unsigned needs, struct application *app,
                     struct diag *diag)
{
    const unsigned scripts = APPLICATION_SCRIPTS | APPLICATION_EVENT_TYPES |
                             CLI_OPTIONAL_SCRIPTS;
    const unsigned database = APPLICATION_DATABASE | APPLICATION_ROWS |
                              APPLICATION_READ_ONLY;
    const struct settings *settings;
    enum status status = cli_settings(cli, &settings, diag);

    if (status != STATUS_OK)
        return status;
    if ((needs & scripts) != 0 && (needs & database) != 0 &&
        (needs & CLI_LOCAL_SCRIPTS) == 0 &&
        (cli->subcommand->flags & CLI_LOCAL_FILES) == 0)
        return scripts_open(cli, needs, app, diag);
    return application_open(settings, needs, app, diag);
}

int cli_exit_code(enum status status)
{
    switch (status) {
    case STATUS_OK:
        return 0;
    case STATUS_REFUSED:
        return 3;
    case STATUS_USAGE:
        return 64;
    case STATUS_UNAVAILABLE:
    case STATUS_LOST:
        return 69;
    case STATUS_BUSY:
    case STATUS_CONFLICT:
        return 75;
    case STATUS_CONFIG:
        return 78;
    default:
        return 1;
    }
}

enum status cli_flush(struct cli *cli, struct diag *diag)
{
    errno = 0;
    if (fflush(cli->out) != 0 || ferror(cli->out) != 0)
        return diag_set(diag, STATUS_FAILED,
                        "cannot write to standard output: %s",
                        errno != 0 ? strerror(errno) : "write error");
    return STATUS_OK;
}
