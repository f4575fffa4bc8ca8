#include "front/cli/dev/dev_version.h"

#include "base/log_limit.h"
#include "base/memory.h"
#include "base/path.h"
#include "front/features.h"
#include "front/kit/app_files.h"

#include <fnmatch.h>
#include <sys/stat.h>

#define NAMES_SHOWN 3

enum status dev_version_settings(const struct cli *cli, const char *database,
                                 struct settings *settings, struct diag *diag)
{
    /* The first two apply with --listen. No supervisor could end a loop that
     * `jit` has compiled, and retention would delete events. */
    static const char *const ignored[] = {"admin.tls.certificate",
                                          "admin.tls.key",
                                          "database",
                                          "notify_url",
                                          "workers",
                                          "jit",
                                          "schema.create",
                                          "capture.max_age",
                                          "capture.max_rows",
                                          "capture.force",
                                          "recorded.keep",
                                          NULL};
    const struct settings_source source = {
        .config_path = cli->config,
        .database = database,
        .ignored = ignored + (cli_given(cli, "listen") ? 2 : 0),
    };
    enum status status = settings_load(&source, settings, diag);

    if (status != STATUS_OK)
        return status;
    settings_admin_drop_unset(&settings->admin);
    settings->features = features_all;
    /* Handlers come and go with each save, which must cause no dead letters. */
    settings->deploy_keep_missed_us = -1;
    settings->log_format = LOG_JSON; /* for dev_log.h */
    settings->isolated = !cli_given(cli, "connect");
    settings->outbox_relay |= settings->isolated;
    return STATUS_OK;
}

enum status dev_version_load(struct dev_trace *trace, const char *database,
                             struct dev_version **version, struct diag *diag)
{
    struct dev_version *v = mem_alloc(sizeof(*v));
    enum status status = dev_version_settings(trace->screen->cli, database,
                                              &v->settings, diag);

    *version = NULL;
    if (status != STATUS_OK)
        goto free_version;
    v->settings.inputs.observes = true;
    v->settings.inputs.wrapper = &trace->handlers.ops;
    status = application_load(&v->settings, APPLICATION_SCRIPTS, TEXT_NONE,
                              &v->app, diag);
    if (status != STATUS_OK)
        goto free_settings;
    /* Each event shows its own failure, and dev_log.c drops the repeats. */
    log_limit_free(v->app.log.limit);
    v->app.log.limit = NULL;
    if (v->settings.isolated)
        v->app.stand_in = &trace->publisher;
    *version = v;
    return STATUS_OK;

free_settings:
    settings_free(&v->settings);
free_version:
    mem_free(v);
    return status;
}

void dev_version_free(struct dev_version *version)
{
    if (version == NULL)
        return;
    application_close(&version->app);
    settings_free(&version->settings);
    mem_free(version);
}

static void add_name(const char *name, struct buffer *names, size_t *count)
{
    if ((*count)++ < NAMES_SHOWN)
        buffer_printf(names, "%s%s", *count > 1 ? ", " : "", name);
}

void dev_version_compare(const struct dev_version *old,
                         const struct dev_version *next, struct buffer *names)
{
    size_t na, nb, count = 0;
    const struct source_digest *a = script_files(old->app.script, &na);
    const struct source_digest *b = script_files(next->app.script, &nb);

    if (!text_equal(buffer_text(&old->settings.files),
                    buffer_text(&next->settings.files)))
        add_name("the configuration", names, &count);
    for (size_t i = 0, k = 0; i < na || k < nb;) {
        const int order = i == na   ? 1
                          : k == nb ? -1
                                    : strcmp(a[i].file, b[k].file);

        if (order != 0 || strcmp(a[i].digest, b[k].digest) != 0)
            add_name(order < 0 ? a[i].file : b[k].file, names, &count);
        i += order <= 0;
        k += order >= 0;
    }
    if (count > NAMES_SHOWN)
        buffer_printf(names, " and %zu more", count - NAMES_SHOWN);
}

struct unused {
    const struct dev_version *version;
    struct timespec since;
    struct dev_screen *screen;
};

static bool is_loaded(const struct dev_version *version,
                      const struct stat *file)
{
    size_t count;
    const struct source_digest *files = script_files(version->app.script,
                                                     &count);
    struct buffer path = BUFFER_EMPTY;
    struct stat other;
    bool found = false;

    for (size_t i = 0; !found && i < count; i++) {
        buffer_clear(&path);
        path_join(version->settings.app_dir, files[i].file, &path);
        found = stat(path.data, &other) == 0 && other.st_dev == file->st_dev &&
                other.st_ino == file->st_ino;
    }
    buffer_free(&path);
    return found;
}

static void note_unused(void *arg, const char *path)
{
    const struct unused *u = arg;
    const char *name = strrchr(path, '/');
    struct stat file;

    if (name == NULL || fnmatch("/[!.]*.lua", name, 0) != 0 ||
        fnmatch("*_spec.lua", name, 0) == 0 ||
        fnmatch("*.conf.lua", name, 0) == 0 || stat(path, &file) != 0)
        return;
    if ((file.st_ctim.tv_sec != u->since.tv_sec
             ? file.st_ctim.tv_sec > u->since.tv_sec
             : file.st_ctim.tv_nsec > u->since.tv_nsec) &&
        !is_loaded(u->version, &file))
        dev_screen_say(u->screen, DEV_PLAIN,
                       "%s is not loaded; a file in a subfolder runs only if a "
                       "script requires it",
                       path);
}

void dev_version_note_unused(const struct dev_version *version,
                             struct timespec *since, struct dev_screen *screen)
{
    struct unused unused = {version, *since, screen};
    struct buffer folder = BUFFER_EMPTY;

    (void)clock_gettime(CLOCK_REALTIME, since);
    path_join(version->settings.app_dir, version->settings.scripts, &folder);
    app_files_each(folder.data, note_unused, &unused);
    buffer_free(&folder);
}

void dev_version_warn(const struct dev_version *old,
                      const struct dev_version *next, struct dev_screen *screen)
{
    for (const char *const *w = script_warnings(next->app.script); *w != NULL;
         w++) {
        const char *const *known = old != NULL
                                       ? script_warnings(old->app.script)
                                       : NULL;

        while (known != NULL && *known != NULL && strcmp(*known, *w) != 0)
            known++;
        if (known == NULL || *known == NULL)
            dev_screen_say(screen, DEV_WARNING, "warning: %s", *w);
    }
}
