/*
 * The scalar scanner stays within any input. The exported literal is a Lua
 * string that equals the input, unless a secret was masked.
 */
#include "app/ops/letters/spec_text.h"

#include "base/arena.h"
#include "base/buffer.h"

#include <lauxlib.h>
#include <stdint.h>
#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void require(bool condition)
{
    if (!condition)
        abort();
}

static void check_scalars(struct text input)
{
    struct text rest = input, scalar;
    bool is_name;

    for (const char *at = rest.data;
         spec_text_next_scalar(&rest, &scalar, &is_name); at = rest.data) {
        require(scalar.data >= at && scalar.len > 0 && rest.len < input.len);
        require(text_end(scalar) == rest.data);
        require(text_end(rest) == text_end(input));
    }
}

static void check_literal(struct text input)
{
    struct arena arena = ARENA_EMPTY;
    struct spec_text spec = {.arena = &arena};
    struct buffer code = BUFFER_EMPTY;
    lua_State *L = luaL_newstate();
    struct text value;

    require(L != NULL);
    spec_text_member(&spec, &code, "return ({", "v", db_text_value(input),
                     "}).v");
    for (size_t i = 0; i < code.len; i++)
        require((unsigned char)code.data[i] >= ' ');
    require(luaL_loadbufferx(L, code.data, code.len, "=spec", "t") == 0);
    require(lua_pcall(L, 0, 1, 0) == 0 && lua_type(L, -1) == LUA_TSTRING);
    value.data = lua_tolstring(L, -1, &value.len);
    require(spec.masked || text_equal(value, input));
    lua_close(L);
    buffer_free(&code);
    arena_free(&arena);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct text input = {(const char *)data, size};

    check_scalars(input);
    check_literal(input);
    return 0;
}
