#include "front/cli/develop/types_file.h"

#include "base/path.h"
#include "driver/db/url.h"
#include "front/features.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

static bool holds(const char *path, struct text text)
{
    struct buffer stored = BUFFER_EMPTY;
    struct diag ignored;
    const bool same = buffer_read_file(&stored, path, text.len, &ignored) ==
                          STATUS_OK &&
                      text_equal(buffer_text(&stored), text);

    buffer_free(&stored);
    return same;
}

static enum status write_file(const char *path, struct text text,
                              struct diag *diag)
{
    FILE *file = fopen(path, "we");
    bool good = file != NULL &&
                fwrite(text.data, 1, text.len, file) == text.len;

    if (file != NULL)
        good = fclose(file) == 0 && good;
    if (!good)
        return diag_set(diag, STATUS_FAILED, "cannot write %s: %s", path,
                        strerror(errno));
    return STATUS_OK;
}

enum status types_file_update(const struct application *app,
                              enum types_file_mode mode, bool *stale,
                              struct diag *diag)
{
    struct buffer path = BUFFER_EMPTY, text = BUFFER_EMPTY;
    enum status status = STATUS_OK;

    *stale = true;
    path_join(app->settings->app_dir, TYPES_FILE, &path);
    if (mode != TYPES_FILE_REFRESH || access(path.data, F_OK) == 0) {
        status = script_annotations(app->script, &text, diag);
        *stale = status != STATUS_OK || !holds(path.data, buffer_text(&text));
        if (status == STATUS_OK && *stale && mode != TYPES_FILE_COMPARE)
            status = write_file(path.data, buffer_text(&text), diag);
    }
    buffer_free(&text);
    buffer_free(&path);
    return status;
}

enum status types_file_create(const char *folder, struct diag *diag)
{
    /* The environment may describe another application. */
    static const char *const ignored[] = {"database", "scripts", NULL};
    struct settings_source source = {.database = DB_URL_TEMPORARY,
                                     .ignored = ignored};
    struct buffer config = BUFFER_EMPTY;
    struct settings settings;
    struct application app;
    enum status status;
    bool stale;

    path_join(folder, "moontide.conf.lua", &config);
    source.config_path = config.data;
    status = settings_load(&source, &settings, diag);
    if (status != STATUS_OK)
        goto free_config;
    settings.features = features_all;
    status = application_load(&settings, APPLICATION_SCRIPTS, TEXT_NONE, &app,
                              diag);
    if (status != STATUS_OK)
        goto free_settings;
    status = types_file_update(&app, TYPES_FILE_CREATE, &stale, diag);
    application_close(&app);
free_settings:
    settings_free(&settings);
free_config:
    buffer_free(&config);
    return status;
}
