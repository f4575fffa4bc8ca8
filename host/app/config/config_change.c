#include "app/config/config_change.h"

#include "app/config/settings_databases.h"
#include "app/config/settings_files.h"
#include "base/path.h"
#include "driver/db/url.h"
#include "script/vm/table_file.h"

#include <sys/stat.h>

/* Whether the file differs from `content`, and then has *now. A missing file
 * counts as unchanged, because a deployment may be replacing it. A pipe also
 * counts as unchanged, because it cannot be read again. */
static bool read_other(const char *path, struct text content,
                       struct buffer *now)
{
    struct stat about;

    buffer_clear(now);
    return stat(path, &about) == 0 && S_ISREG(about.st_mode) &&
           table_file_read(path, now, NULL) == STATUS_OK &&
           !text_equal(buffer_text(now), content);
}

static bool differs(const char *folder, const char *path, struct text content)
{
    struct buffer full = BUFFER_EMPTY, now = BUFFER_EMPTY;
    bool changed;

    path_join(folder, path, &full);
    changed = read_other(full.data, content, &now);
    buffer_free(&now);
    buffer_free(&full);
    return changed;
}

void config_change_log(struct config_change *change, const struct log *log)
{
    struct text rest = buffer_text(&change->settings->files), content;
    const char *path;
    bool changed = false;

    while (!changed && settings_files_next(&rest, &path, &content))
        changed = differs(change->folder, path, content);
    if (changed && !change->logged)
        log_write(log, LOG_WARN, NULL,
                  "%s has changed: a reload covers only scripts, `strict` and "
                  "the `app` values that are spelled out, so restart the host "
                  "to apply other settings; only new credentials and added "
                  "`databases` need no restart",
                  path);
    change->logged = changed;
}

/* Copies the files, with the current content of all but the first, which is the
 * configuration itself. Returns whether any differs. */
static bool read_secrets(const struct settings *settings, struct buffer *files)
{
    struct text rest = buffer_text(&settings->files), content;
    struct buffer now = BUFFER_EMPTY;
    const char *path;
    bool any = false;

    while (settings_files_next(&rest, &path, &content)) {
        const bool changed = files->len > 0 && read_other(path, content, &now);

        settings_files_add(files, path, changed ? buffer_text(&now) : content);
        any |= changed;
    }
    buffer_free(&now);
    return any;
}

static const char *counterpart(const struct settings *then,
                               const struct settings *now, const char *url)
{
    for (size_t i = 0; i < then->ndatabases; i++)
        if (strcmp(url, then->databases[i].value) == 0)
            return settings_databases_url(now, then->databases[i].name);
    if (strcmp(url, then->notify_url) == 0)
        return now->notify_url;
    return strcmp(url, then->database) == 0 ? now->database : NULL;
}

static bool load_current(const struct settings *settings, struct settings *now)
{
    struct stat about;
    struct diag diag;

    return settings->config_path != NULL &&
           stat(settings->config_path, &about) == 0 && S_ISREG(about.st_mode) &&
           settings_load(
               &(struct settings_source){.config_path = settings->config_path},
               now, &diag) == STATUS_OK;
}

enum status config_change_load(const struct settings *settings,
                               struct settings *now, bool *edited,
                               struct diag *diag)
{
    struct text rest = buffer_text(&settings->files), content;
    struct buffer text = BUFFER_EMPTY, files = BUFFER_EMPTY;
    const char *path;
    enum status status = STATUS_OK;

    *edited = settings_files_next(&rest, &path, &content) &&
              read_other(path, content, &text);
    if (*edited) {
        settings_files_add(&files, path, buffer_text(&text));
        buffer_append_text(&files, rest);
        status = settings_load(
            &(struct settings_source){.config_path = path,
                                      .files = buffer_text(&files),
                                      .database = settings->database},
            now, diag);
    }
    buffer_free(&text);
    buffer_free(&files);
    return status;
}

const char *config_change_database(const struct settings *settings,
                                   const char *name, struct arena *arena)
{
    const char *url = settings_databases_url(settings, name);
    struct settings now;

    if (url != NULL || !load_current(settings, &now))
        return url;
    url = settings_databases_url(&now, name);
    if (url != NULL)
        url = arena_string(arena, text_of(url));
    settings_free(&now);
    return url;
}

/* The settings are loaded twice, because an option may have replaced the URL.
 */
static void renew(const void *arg, const char *url, struct buffer *out)
{
    const struct settings *settings = arg;
    struct settings_source source = {.config_path = settings->config_path,
                                     .files = buffer_text(&settings->files)};
    struct buffer files = BUFFER_EMPTY;
    struct settings then, now;
    struct diag diag;

    if (read_secrets(settings, &files) &&
        settings_load(&source, &then, &diag) == STATUS_OK) {
        source.files = buffer_text(&files);
        if (settings_load(&source, &now, &diag) == STATUS_OK) {
            const char *renewed = counterpart(&then, &now, url);

            if (renewed != NULL && db_url_same_place(url, renewed))
                buffer_append_string(out, renewed);
            settings_free(&now);
        }
        settings_free(&then);
    }
    if (out->len == 0)
        buffer_append_string(out, url);
    buffer_free(&files);
}

void config_change_renew_connectors(
    const struct connector_settings *connectors,
    void (*use)(void *arg, const struct connector_settings *now), void *arg)
{
    const struct settings *settings = (const void *)((const char *)connectors -
                                                     offsetof(struct settings,
                                                              connectors));
    struct buffer files = BUFFER_EMPTY;
    struct settings now;
    struct diag diag;

    if (read_secrets(settings, &files) &&
        settings_load(
            &(struct settings_source){.config_path = settings->config_path,
                                      .files = buffer_text(&files)},
            &now, &diag) == STATUS_OK) {
        use(arg, &now.connectors);
        settings_free(&now);
    } else {
        use(arg, connectors);
    }
    buffer_free(&files);
}

struct db_renewal config_change_renewal(const struct settings *settings)
{
    return (struct db_renewal){renew, settings};
}
