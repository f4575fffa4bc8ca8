#include "run/supervisor/reload_folders.h"

#include "base/arena.h"
#include "base/map.h"
#include "base/path.h"

#include <dirent.h>
#include <sys/stat.h>

#define DEPTH_MAX   16
#define FOLDERS_MAX 1024

struct targets {
    struct arena arena;
    struct watch_target *items;
    size_t count;
    struct map seen; /* "FOLDER//NAME" of each item */
    size_t folders;
    bool incomplete;
};

static bool ends_as_script(const char *name)
{
    size_t len = strlen(name);

    return len > 4 && strcmp(name + len - 4, ".lua") == 0;
}

static bool is_of_version(const struct checked_files *version, const char *name)
{
    for (size_t i = 0; i < version->nfiles; i++) {
        const char *file = version->files[i].file;
        const char *slash = strrchr(file, '/');

        if (strcmp(slash != NULL ? slash + 1 : file, name) == 0)
            return true;
    }
    return false;
}

/* Returns whether the target is new. */
static bool add(struct targets *targets, const char *folder, const char *name)
{
    struct buffer key = BUFFER_EMPTY;
    struct arena *arena = &targets->arena;
    bool added;

    buffer_printf(&key, "%s//%s", folder, name != NULL ? name : "");
    map_put(&targets->seen, arena_copy(arena, buffer_text(&key)), 0, &added);
    buffer_free(&key);
    if (!added)
        return false;
    targets->items = arena_grow(arena, targets->items, targets->count,
                                sizeof(*targets->items));
    targets->items[targets->count++] = (struct watch_target){
        arena_string(arena, text_of(folder)),
        name != NULL ? arena_string(arena, text_of(name)) : NULL};
    return true;
}

static void add_link(void *targets, const char *folder, const char *name)
{
    (void)add(targets, folder, name);
}

/* Watches the symbolic links in `path`. A release, or the `..data` of a
 * Kubernetes volume, is switched by replacing a link. The target of a link may
 * also be edited in place. */
static void add_links(struct targets *targets, const char *path)
{
    struct buffer real = BUFFER_EMPTY;
    char *slash;

    if (path_resolve(path, &real, add_link, targets) &&
        (slash = strrchr(real.data, '/')) != real.data && slash != NULL) {
        *slash = '\0';
        (void)add(targets, real.data, slash + 1);
    }
    buffer_free(&real);
}

static bool add_folder(struct targets *targets, const char *folder)
{
    if (targets->folders == FOLDERS_MAX) {
        targets->incomplete = true;
        return false;
    }
    if (!add(targets, folder, NULL))
        return false;
    targets->folders++;
    add_links(targets, folder);
    return true;
}

static bool is_folder(const struct dirent *entry, const char *path)
{
    struct stat about;

    if (entry->d_type != DT_UNKNOWN && entry->d_type != DT_LNK)
        return entry->d_type == DT_DIR;
    return stat(path, &about) == 0 && S_ISDIR(about.st_mode);
}

static void add_tree(struct targets *targets, const char *folder, int depth)
{
    DIR *dir = add_folder(targets, folder) && depth < DEPTH_MAX
                   ? opendir(folder)
                   : NULL;
    const struct dirent *entry;
    struct buffer path = BUFFER_EMPTY;

    if (dir == NULL)
        return;
    while ((entry = readdir(dir)) != NULL) {
        if (entry->d_name[0] == '.')
            continue;
        path_join(folder, entry->d_name, &path);
        if (is_folder(entry, path.data))
            add_tree(targets, path.data, depth + 1);
        else if (entry->d_type != DT_REG && ends_as_script(entry->d_name))
            add_links(targets, path.data);
    }
    closedir(dir);
    buffer_free(&path);
}

enum status reload_folders_watch(const struct reload_folders *folders,
                                 struct watch *watch, struct diag *diag)
{
    struct targets targets = {.seen = MAP_EMPTY};
    struct buffer path = BUFFER_EMPTY;
    enum status status;

    (void)add_folder(&targets, folders->app_dir);
    path_join(folders->app_dir, folders->scripts, &path);
    add_tree(&targets, path.data, 0);
    for (size_t i = 0; i < folders->checked->nfiles; i++) {
        path_join(folders->app_dir, folders->checked->files[i].file, &path);
        add_links(&targets, path.data);
        *strrchr(path.data, '/') = '\0';
        (void)add_folder(&targets, path.data);
    }
    status = watch_targets(watch, targets.items, targets.count, diag);
    if (status == STATUS_OK && targets.incomplete)
        status = diag_set(diag, STATUS_FAILED,
                          "cannot watch more than %d folders", FOLDERS_MAX);
    buffer_free(&path);
    map_free(&targets.seen);
    arena_free(&targets.arena);
    return status;
}

bool reload_folders_wanted(const struct reload_folders *folders,
                           const char *folder, const char *name)
{
    /* an empty name means a removed folder; a name without a dot may be a new
     * folder */
    if (*name == '\0')
        return true;
    if (*name == '.')
        return false;
    if (ends_as_script(name) || is_of_version(folders->checked, name))
        return true;
    return strchr(name, '.') == NULL &&
           (strcmp(folder, folders->app_dir) != 0 ||
            strncmp(folders->scripts, name, strlen(name)) == 0);
}
