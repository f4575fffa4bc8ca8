#include "front/cli/develop/template.h"

#include "base/json.h"
#include "script/vm/tool.h"

#include <stdio.h>
#include <unistd.h>

struct reading {
    struct arena *arena;
    struct buffer annotations;
    struct template_file *files;
};

bool template_annotations(char folder[PATH_MAX])
{
    /* The first is beside a program in a build folder, and the second is under
     * the PREFIX of PREFIX/bin/moontide. */
    static const char *const tails[] = {"/lua/meta", "/share/moontide/meta"};
    char program[PATH_MAX];
    ssize_t len = readlink("/proc/self/exe", program, sizeof(program) - 1);

    if (len <= 0)
        return false;
    program[len] = '\0';
    for (size_t i = 0; i < sizeof(tails) / sizeof(*tails); i++) {
        char *slash = strrchr(program, '/');

        if (slash == NULL)
            return false;
        *slash = '\0';
        len = snprintf(folder, PATH_MAX, "%s%s", program, tails[i]);
        if (len < PATH_MAX && access(folder, R_OK | X_OK) == 0)
            return true;
    }
    return false;
}

static const char *take(lua_State *L, struct arena *arena, const char *key)
{
    const char *copy;

    lua_getfield(L, -1, key);
    copy = arena_string(arena, text_of(lua_tostring(L, -1)));
    lua_pop(L, 1);
    return copy;
}

static int read_files(lua_State *L)
{
    struct reading *r = lua_touserdata(L, 1);
    size_t count;

    tool_require(L, "moontide.template");
    lua_pushstring(L, r->annotations.data);
    lua_call(L, 1, 1);
    count = lua_objlen(L, -1);
    r->files = arena_alloc_zero(r->arena, (count + 1) * sizeof(*r->files));
    for (size_t i = 0; i < count; i++) {
        lua_rawgeti(L, -1, (int)i + 1);
        r->files[i].path = take(L, r->arena, "path");
        r->files[i].text = take(L, r->arena, "text");
        lua_pop(L, 1);
    }
    return 0;
}

enum status template_files(struct arena *arena,
                           const struct template_file **files,
                           struct diag *diag)
{
    struct reading reading = {.arena = arena};
    char folder[PATH_MAX];
    enum status status;

    if (template_annotations(folder))
        json_write_string(&reading.annotations, text_of(folder));
    status = tool_run(read_files, &reading, diag);
    buffer_free(&reading.annotations);
    *files = reading.files;
    return status;
}
