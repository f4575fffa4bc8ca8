/*
 * Settings snapshot -- hands the settings of a supervisor to its children. The
 * database URL comes first, because it may be pinned or come from --database.
 */
#include "app/config/settings.h"

#include "app/config/settings_files.h"
#include "base/memory.h"
#include "driver/db/url.h"

#define OBSERVES "observes"

void settings_pin_database(struct settings *settings)
{
    struct buffer url = BUFFER_EMPTY;

    db_url_pin(settings->database, &url);
    mem_free(settings->database);
    settings->database = mem_copy_text(url.data, url.len);
    buffer_free(&url);
}

void settings_snapshot(const struct settings *settings, struct buffer *out)
{
    settings_files_add(out, settings->database, buffer_text(&settings->files));
    if (settings->inputs.observes)
        settings_files_add(out, OBSERVES, TEXT_LITERAL(""));
}

enum status settings_restore(struct text snapshot, struct settings *settings,
                             struct diag *diag)
{
    struct settings_source source = {.config_path = NULL};
    struct text rest, content;
    const char *name;
    enum status status;

    if (!settings_files_next(&snapshot, &source.database, &source.files))
        return diag_set(diag, STATUS_INVALID,
                        "the settings from the supervisor are malformed");
    rest = source.files;
    (void)settings_files_next(&rest, &source.config_path, &content);
    status = settings_load(&source, settings, diag);
    while (status == STATUS_OK &&
           settings_files_next(&snapshot, &name, &content))
        settings->inputs.observes |= strcmp(name, OBSERVES) == 0;
    return status;
}
