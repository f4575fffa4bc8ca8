#include "run/supervisor/reload_link.h"

#include "base/path.h"

#include <unistd.h>

/* The folder that a link has switched to. */
struct target {
    struct text folder;
    bool passed; /* a path has led through it */
};

void reload_link_root(const struct reload_folders *folders, struct buffer *root)
{
    struct buffer path = BUFFER_EMPTY;
    size_t len;

    path_join(folders->app_dir, folders->scripts, &path);
    len = path.len;
    /* A Kubernetes volume has its link inside the folder. */
    buffer_append_string(&path, "/..data");
    if (access(path.data, F_OK) != 0)
        path.data[len] = '\0';
    (void)path_resolve(path.data, root, NULL, NULL);
    buffer_free(&path);
}

static void pass(void *arg, const char *path, const char *link)
{
    struct target *target = arg;
    const size_t len = target->folder.len;

    (void)link;
    target->passed |= strncmp(path, target->folder.data, len) == 0 &&
                      (path[len] == '/' || path[len] == '\0');
}

static bool leads_through(const char *app_dir, const char *file,
                          struct text folder)
{
    struct target target = {.folder = folder};
    struct buffer path = BUFFER_EMPTY, real = BUFFER_EMPTY;

    path_join(app_dir, file, &path);
    (void)path_resolve(path.data, &real, pass, &target);
    pass(&target, real.data, NULL);
    /* Only a file of a scripts folder outside app_dir has such a name. */
    target.passed |= access(real.data, F_OK) != 0;
    buffer_free(&real);
    buffer_free(&path);
    return target.passed;
}

static bool is_unchanged(const struct checked_files *checked,
                         const struct source_digest *file)
{
    for (size_t i = 0; i < checked->nfiles; i++)
        if (strcmp(checked->files[i].file, file->file) == 0)
            return strcmp(checked->files[i].digest, file->digest) == 0;
    return false;
}

bool reload_link_switched(const struct reload_folders *folders,
                          const char *before, const char *root,
                          const struct checked_files *next)
{
    /* A volume is read-only, and links its new files only after the switch. */
    const char *volume = strstr(root, "/..");
    size_t len = 0;

    if (strcmp(before, root) == 0 &&
        (volume == NULL || strcmp(next->digest, folders->checked->digest) == 0))
        return false;
    if (volume != NULL)
        len = (size_t)(volume - root) + 1;
    while (volume == NULL && root[len] != '\0' && root[len] == before[len])
        len++;
    len += strcspn(root + len, "/");
    for (size_t i = 0; i < next->nfiles; i++)
        if (!is_unchanged(folders->checked, &next->files[i]) &&
            !leads_through(folders->app_dir, next->files[i].file,
                           (struct text){root, len}))
            return false;
    return true;
}
