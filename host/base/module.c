#include "base/module.h"

#include <dlfcn.h>
#include <link.h>
#include <stdlib.h>
#include <unistd.h>

/* Folders to search for modules, relative to the binary that contains this
 * code. */
static const char *const FOLDERS[] = {
    "lib/moontide/connectors",            /* the program in a build tree */
    MOONTIDE_MODULES_FROM_BIN,            /* the installed program */
    "connectors",                         /* moontide.core in a build tree */
    "../../../moontide/connectors",       /* the installed moontide.core */
    "../lib/lua/5.1/moontide/connectors", /* the program in a LuaRocks tree */
};

bool module_find(const char *name, const char *ending, struct buffer *path)
{
    char self[4096] = "";
    const char *file = self, *slash;
    struct link_map *map = NULL;
    Dl_info info;

    if (dladdr1(FOLDERS, &info, (void **)&map, RTLD_DL_LINKMAP) != 0 &&
        map->l_name[0] != '\0')
        file = map->l_name;
    else if (readlink("/proc/self/exe", self, sizeof(self) - 1) < 0)
        return false;
    slash = strrchr(file, '/');
    for (size_t i = 0; slash != NULL && i < sizeof(FOLDERS) / sizeof(*FOLDERS);
         i++) {
        buffer_clear(path);
        buffer_printf(path, "%.*s/%s/%s%s", (int)(slash - file), file,
                      FOLDERS[i], name, ending);
        if (access(path->data, F_OK) == 0)
            return true;
    }
    return false;
}

const void *module_load(const char *name, const char *package,
                        struct diag *diag)
{
    struct buffer path = BUFFER_EMPTY, symbol = BUFFER_EMPTY;
    const struct module *module;
    const void *table = NULL;
    void *handle;

    buffer_printf(&symbol, "moontide_module_%s", name);
    if (!module_find(name, ".so", &path))
        diag_set(diag, STATUS_CONFIG,
                 "the %s connector is not installed: there is no %s/%s.so "
                 "relative to the program; install the package moontide-%s, or "
                 "build Moontide with the development files of %s "
                 "(scripts/setup build)",
                 name, MOONTIDE_MODULES_FROM_BIN, name, name, package);
    else if ((handle = dlopen(path.data, RTLD_NOW | RTLD_LOCAL)) == NULL)
        diag_set(diag, STATUS_CONFIG,
                 "cannot load the %s connector: %s; install the package %s",
                 name, dlerror(), package);
    else if ((module = dlsym(handle, symbol.data)) == NULL ||
             strcmp(module->version, MOONTIDE_VERSION) != 0)
        diag_set(diag, STATUS_CONFIG,
                 "%s does not belong to Moontide " MOONTIDE_VERSION
                 "; install the matching connector and restart",
                 path.data);
    else
        table = module->table;
    buffer_free(&symbol);
    buffer_free(&path);
    return table;
}
