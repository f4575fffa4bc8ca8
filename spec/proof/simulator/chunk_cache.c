/* Replaces a function of LuaJIT, so that a run compiles each source text once
 * instead of at every start of a process. */
#include "base/buffer.h"
#include "base/memory.h"
#include "crash.h"

#include <lauxlib.h>

struct chunk {
    struct chunk *next;
    struct buffer name, source, code;
};

static const char *read_text(lua_State *L, void *arg, size_t *size)
{
    struct text *text = arg;

    (void)L;
    *size = text->len;
    text->len = 0;
    return text->data;
}

static int write_code(lua_State *L, const void *bytes, size_t size, void *code)
{
    (void)L;
    buffer_append(code, bytes, size);
    return 0;
}

int luaL_loadbufferx(lua_State *L, const char *buff, size_t sz,
                     const char *name, const char *mode)
{
    static struct chunk *chunks;
    struct text text = {buff, sz};
    struct chunk *chunk;
    int error;

    if (strstr(name, "crash.lua") != NULL) {
        lua_pushcfunction(L, crash_module);
        return 0;
    }
    for (chunk = chunks; chunk != NULL; chunk = chunk->next) {
        if (!text_equal(buffer_text(&chunk->source), text) ||
            strcmp(chunk->name.data, name) != 0)
            continue;
        text = buffer_text(&chunk->code);
        return lua_loadx(L, read_text, &text, name, "b");
    }
    error = lua_loadx(L, read_text, &text, name, mode);
    if (error != 0)
        return error;
    chunk = mem_alloc(sizeof(*chunk));
    buffer_append_string(&chunk->name, name);
    buffer_append(&chunk->source, buff, sz);
    chunk->next = chunks;
    chunks = chunk;
    return lua_dump(L, write_code, &chunk->code);
}
