#include "script/vm/script_inputs.h"

#include "script/vm/state.h"

#include <string.h>

#define MASK_LEN 3

void script_inputs_push_config(lua_State *L, const struct script_inputs *inputs)
{
    const char *chunk = inputs->config != NULL ? inputs->config : "return {}";

    if (luaL_loadbufferx(L, chunk, strlen(chunk), "=app", "t") != 0)
        (void)lua_error(L);
    lua_call(L, 0, 1);
}

static int call_mock(lua_State *L)
{
    const struct script_inputs *inputs = &script_state_of(L)->inputs;
    struct text text;

    text.data = luaL_checklstring(L, 1, &text.len);
    text = inputs->mock(inputs->mock_arg, text);
    if (text.data == NULL)
        return luaL_error(L, "the spec could not run a mocked module");
    lua_pushlstring(L, text.data, text.len);
    return 1;
}

void script_inputs_register(lua_State *L)
{
    const struct script_inputs *inputs = &script_state_of(L)->inputs;

    script_inputs_push_config(L, inputs);
    lua_setfield(L, -2, "config");
    if (inputs->mock == NULL)
        return;
    lua_pushcfunction(L, call_mock);
    lua_setfield(L, -2, "mock");
}

/* Returns the new length, which is never greater. */
static size_t mask_secret(char *text, size_t len, struct text secret)
{
    const char *from = text, *end = text + len, *at;
    char *to = text;

    while ((at = memmem(from, (size_t)(end - from), secret.data, secret.len)) !=
           NULL) {
        memmove(to, from, (size_t)(at - from));
        to += at - from;
        memset(to, '*', MASK_LEN);
        to += MASK_LEN;
        from = at + secret.len;
    }
    memmove(to, from, (size_t)(end - from));
    return (size_t)(to - text) + (size_t)(end - from);
}

struct text script_inputs_mask(const struct script_inputs *inputs,
                               struct text text, struct buffer *copy)
{
    if (inputs->secrets == NULL || *inputs->secrets == NULL || text.len == 0)
        return text;
    buffer_clear(copy);
    buffer_append_text(copy, text);
    for (char **secret = inputs->secrets; *secret != NULL; secret++)
        copy->len = mask_secret(copy->data, copy->len, text_of(*secret));
    copy->data[copy->len] = '\0';
    return buffer_text(copy);
}

void script_inputs_clean(const struct script_inputs *inputs, struct text text,
                         char *out, size_t size)
{
    struct buffer copy = BUFFER_EMPTY;

    text_clean(script_inputs_mask(inputs, text, &copy), out, size);
    buffer_free(&copy);
}
