#include "app/config/release_link.h"

#include "base/path.h"
#include "driver/db/url.h"

#include <stdlib.h>
#include <sys/stat.h>

#define PROBLEM                                                                \
    "the database file %s is behind the link %s, so a restart after that "     \
    "link has moved would open an empty database; keep the file outside the "  \
    "release folders, and give its absolute path in `database` or "            \
    "DATABASE_URL"

static bool is_within(const char *path, const char *folder)
{
    const size_t len = strlen(folder);

    return path != NULL && strncmp(path, folder, len) == 0 &&
           (path[len] == '/' || path[len] == '\0');
}

/* No deployment moves the home folder, or the one for temporary files. */
static bool is_fixed(const char *link)
{
    return is_within(getenv("HOME"), link) ||
           is_within(getenv("TMPDIR"), link) || is_within("/tmp", link) ||
           is_within("/var/tmp", link);
}

/* Sets `target` if the folder is a link, and the file depends on it. */
static bool moves(const char *folder, const char *logical, const char *real,
                  struct buffer *target)
{
    struct stat about;

    return lstat(folder, &about) == 0 && S_ISLNK(about.st_mode) &&
           !is_fixed(folder) && is_within(logical, folder) &&
           path_resolve(folder, target, NULL, NULL) &&
           is_within(real, target->data);
}

/* A link with its target's name usually stands for another disk. */
static bool names_release(const char *link, const char *target, bool is_app_dir)
{
    const char *name = strrchr(link, '/');

    return strcmp(name, "/current") == 0 ||
           (is_app_dir && strcmp(name, strrchr(target, '/')) != 0);
}

enum status release_link_check(const struct settings *settings,
                               const struct log *log, struct diag *diag)
{
    const char *file = db_url_file(settings->database);
    struct buffer folder = BUFFER_EMPTY, logical = BUFFER_EMPTY;
    struct buffer real = BUFFER_EMPTY, target = BUFFER_EMPTY;
    enum status status = STATUS_OK;

    if (!settings->database_is_relative)
        return STATUS_OK;
    path_logical(settings->app_dir, &folder);
    path_logical(file, &logical);
    (void)path_resolve(file, &real, NULL, NULL);
    for (bool is_app_dir = true; status == STATUS_OK && folder.data[0] == '/';
         is_app_dir = false, *strrchr(folder.data, '/') = '\0') {
        if (!moves(folder.data, logical.data, real.data, &target))
            continue;
        if (names_release(folder.data, target.data, is_app_dir))
            status = diag_set(diag, STATUS_CONFIG, PROBLEM, real.data,
                              folder.data);
        else
            log_write(log, LOG_WARN, NULL, PROBLEM, real.data, folder.data);
    }
    buffer_free(&folder);
    buffer_free(&logical);
    buffer_free(&real);
    buffer_free(&target);
    return status;
}
