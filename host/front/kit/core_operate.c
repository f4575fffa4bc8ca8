#include "front/kit/core_operate.h"

#include "app/ops/ops.h"
#include "base/sizes.h"
#include "front/features.h"
#include "front/kit/core_module.h"
#include "front/kit/test_host.h"
#include "script/value/value.h"
#include "store/topic/models/compaction.h"

#include <lauxlib.h>

/* Sets the call's argument `name` to the value on top of the stack. Never
 * raises an error, because the call owns memory. */
static enum status set_value(lua_State *L, struct op_call *call,
                             const char *name, struct diag *diag)
{
    const struct op_param *param = op_param_find(call->op, name);
    char number[32];
    struct text text;

    if (param == NULL || param->type == OP_FLAG) {
        text = text_of(lua_toboolean(L, -1) ? "true" : "false");
    } else if (lua_type(L, -1) == LUA_TSTRING) {
        text.data = lua_tolstring(L, -1, &text.len);
    } else if (lua_type(L, -1) == LUA_TNUMBER) {
        snprintf(number, sizeof(number),
                 param->type == OP_DURATION ? "%.6f" : "%.17g",
                 lua_tonumber(L, -1));
        text = text_of(number);
    } else {
        return diag_set(diag, STATUS_USAGE,
                        "'%s' must be a string or a number, not a %s", name,
                        value_type_name(L, -1));
    }
    return op_set(call, name, text, diag);
}

/* Whether the value on top of the stack is {}, given for a repeated argument.
 */
static bool is_empty_list(lua_State *L, const struct op_call *call,
                          const char *name)
{
    const struct op_param *param = op_param_find(call->op, name);

    if (param == NULL || !param->repeated || !lua_istable(L, -1))
        return false;
    lua_pushnil(L);
    if (lua_next(L, -2) == 0)
        return true;
    lua_pop(L, 2);
    return false;
}

static enum status set_arguments(lua_State *L, int table, struct op_call *call,
                                 struct diag *diag)
{
    enum status status = STATUS_OK;

    for (lua_pushnil(L); status == STATUS_OK && lua_next(L, table) != 0;
         lua_pop(L, 1)) {
        const char *name;
        int count = lua_istable(L, -1) ? (int)lua_objlen(L, -1) : 0;

        if (lua_type(L, -2) != LUA_TSTRING)
            return diag_set(diag, STATUS_USAGE,
                            "the arguments of %s must have names",
                            call->op->name);
        name = lua_tostring(L, -2);
        if (count == 0 && is_empty_list(L, call, name))
            status = op_set_list(call, name, diag);
        else if (count == 0)
            status = set_value(L, call, name, diag);
        for (int i = 1; status == STATUS_OK && i <= count; i++) {
            lua_rawgeti(L, -1, i);
            status = set_value(L, call, name, diag);
            lua_pop(L, 1);
        }
    }
    return status;
}

/* host:call(name, arguments[, optional]) -> JSON; with `optional`, nothing if
 * the subject does not exist */
static int method_call(lua_State *L)
{
    const struct op_context context = {.app = &core_module_host(L, 1)->app};
    const struct op *op = features_op_find(luaL_checkstring(L, 2));
    bool optional = lua_toboolean(L, 4) != 0;
    struct buffer *out;
    struct op_call call;
    struct diag diag;
    enum status status;

    if (op == NULL)
        return luaL_error(L, "there is no operation '%s'", lua_tostring(L, 2));
    luaL_checktype(L, 3, LUA_TTABLE);
    out = core_module_scratch(L);
    op_begin(&call, op);
    status = set_arguments(L, 3, &call, &diag);
    if (status == STATUS_OK)
        status = op_check(&call, &diag);
    if (status == STATUS_OK)
        status = op_run(&call, &context, &diag);
    *out = call.json;
    call.json = BUFFER_EMPTY;
    op_end(&call);
    return optional && call.missing ? 0
                                    : core_module_answer(L, status, out, &diag);
}

/* host:fill(sql) -> the statement with the configured table names */
static int method_fill(lua_State *L)
{
    const struct names *names = &core_module_host(L, 1)->settings.names;
    struct text sql = text_of(luaL_checkstring(L, 2));
    struct buffer *out = core_module_scratch(L);
    struct diag diag;

    return core_module_answer(L, catalog_fill(sql, names->fill, out, &diag),
                              out, &diag);
}

static enum status compact_topics(struct application *app, struct diag *diag)
{
    const struct compaction_policy policy = {
        .before_us = INT64_MAX,
        .tombstones_us = INT64_MIN,
        .messages = SIZE(COMPACTION_BATCH_FIRST)};
    struct compaction topic = {.through = 0};
    bool found = true;
    enum status status = STATUS_OK;

    while (status == STATUS_OK && found) {
        struct compaction_report report = {.more = true};

        status = compaction_next(app->db, &topic, &found, diag);
        while (status == STATUS_OK && found && report.more)
            status = compaction_step(app->db, &policy, &topic, &report, diag);
    }
    compaction_free(&topic);
    return status;
}

/* host:compact() deletes the superseded messages of all read model topics. */
static int method_compact(lua_State *L)
{
    struct diag diag;

    if (compact_topics(&core_module_host(L, 1)->app, &diag) != STATUS_OK)
        return luaL_error(L, "%s", diag.message);
    return 0;
}

static const luaL_Reg methods[] = {
    {"call", method_call},
    {"compact", method_compact},
    {"fill", method_fill},
    {NULL, NULL},
};

void core_operate_register(lua_State *L)
{
    luaL_register(L, NULL, methods);
}
