#include "script/vm/script_inputs.h"

#include "script/vm/app_merge.h"
#include "script/vm/app_table.h"
#include "script/vm/probe.h"
#include "script/vm/state.h"

#include <string.h>

const char *script_inputs_own_release(const struct script_inputs *inputs)
{
    if (inputs->spelled != NULL)
        return inputs->spelled;
    return inputs->config == NULL || strcmp(inputs->config, "{}") == 0
               ? "{}"
               : APP_TABLE_OWN;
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

/* moontide.breakpoint() */
static int call_breakpoint(lua_State *L)
{
    struct script_state *state = script_state_of(L);
    const struct script_probe *probe = probe_here(state->inputs.probe);
    char where[LIMITS_TEXT_SIZE];

    if (probe != NULL) {
        probe->breakpoint(L);
    } else if (!state->breakpoint_logged && state->log != NULL) {
        state->breakpoint_logged = true;
        limits_where(L, where);
        log_write(state->log, LOG_WARN, NULL,
                  "%s: moontide.breakpoint is ignored outside `moontide test`",
                  where);
    }
    return 0;
}

void script_inputs_register(lua_State *L)
{
    const struct script_inputs *inputs = &script_state_of(L)->inputs;

    app_merge_push(L, inputs);
    lua_setfield(L, -2, "config");
    lua_pushboolean(L, inputs->strict);
    lua_setfield(L, -2, "strict");
    lua_pushcfunction(L, call_breakpoint);
    lua_setfield(L, -2, "breakpoint");
    if (inputs->mock == NULL)
        return;
    lua_pushcfunction(L, call_mock);
    lua_setfield(L, -2, "mock");
}

void script_inputs_clean(const struct script_inputs *inputs, struct text text,
                         char *out, size_t size)
{
    struct buffer copy = BUFFER_EMPTY;

    text_clean(secrets_mask(inputs->secrets, text, &copy), out, size);
    buffer_free(&copy);
}
