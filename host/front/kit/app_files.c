#include "front/kit/app_files.h"

#include <fts.h>
#include <stdbool.h>
#include <stdint.h>
#include <string.h>

static bool is_foreign(const FTSENT *folder)
{
    const char *name = folder->fts_name;

    return folder->fts_level > FTS_ROOTLEVEL &&
           (name[0] == '.' || strcmp(name, "lua_modules") == 0 ||
            strcmp(name, "node_modules") == 0);
}

void app_files_each(const char *folder, void (*fn)(void *arg, const char *path),
                    void *arg)
{
    char *roots[] = {(char *)(uintptr_t)folder, NULL};
    FTS *walk = fts_open(roots, FTS_LOGICAL | FTS_NOCHDIR, NULL);
    FTSENT *entry;

    if (walk == NULL)
        return;
    while ((entry = fts_read(walk)) != NULL) {
        if (entry->fts_info == FTS_F)
            fn(arg, entry->fts_path);
        else if (entry->fts_info == FTS_D && is_foreign(entry))
            (void)fts_set(walk, entry, FTS_SKIP);
    }
    (void)fts_close(walk);
}
