#include "front/cli/printer.h"

#include "front/cli/output.h"
#include "front/codes/codes.h"
#include "script/vm/tool.h"

#include <lauxlib.h>
#include <sodium.h>

/* Owns the resources of the functions below, because they can raise errors. */
struct printer {
    struct cli *cli;
    const struct op_call *call;
    struct buffer text;
    struct output_table table;
};

static struct printer *printer_of(lua_State *L)
{
    struct printer *printer = lua_touserdata(L, lua_upvalueindex(1));

    buffer_clear(&printer->text);
    return printer;
}

static struct text text_at(lua_State *L, int index)
{
    struct text text;

    text.data = luaL_checklstring(L, index, &text.len);
    return text;
}

static int push_text(lua_State *L, struct text text)
{
    lua_pushlstring(L, text.data, text.len);
    return 1;
}

/* lua/moontide/print.lua describes the following functions. */

static int native_result(lua_State *L)
{
    struct printer *printer = printer_of(L);

    luaL_checktype(L, 1, LUA_TTABLE);
    tool_push_json(L, buffer_text(&printer->call->json), 1, &printer->text);
    return 1;
}

static int native_argument(lua_State *L)
{
    lua_pushstring(L, op_text(printer_of(L)->call, luaL_checkstring(L, 1)));
    return 1;
}

static int native_write(lua_State *L)
{
    const struct cli *cli = printer_of(L)->cli;
    const struct text text = text_at(L, 1);

    fwrite(text.data, 1, text.len, lua_toboolean(L, 2) ? cli->err : cli->out);
    return 0;
}

static int native_table(lua_State *L)
{
    struct printer *printer = printer_of(L);
    const char *headings[16] = {NULL};
    const int columns = lua_gettop(L) - 1;

    luaL_argcheck(L, columns > 0 && columns < 16, 2, "1 to 15 headings");
    for (int i = 0; i < columns; i++)
        headings[i] = luaL_checkstring(L, i + 2);
    output_table_begin(&printer->table, headings, printer->cli->color_out);
    for (int i = 1, count = (int)lua_objlen(L, 1); i <= count; i++) {
        lua_rawgeti(L, 1, i);
        output_cell(&printer->table, text_at(L, -1));
        lua_pop(L, 1);
    }
    output_table_end(&printer->table, printer->cli->out);
    return 0;
}

static int native_safe(lua_State *L)
{
    struct buffer *out = &printer_of(L)->text;

    output_safe(out, text_at(L, 1));
    return push_text(L, buffer_text(out));
}

static int native_grouped(lua_State *L)
{
    struct buffer *out = &printer_of(L)->text;

    output_grouped(out, (int64_t)luaL_checknumber(L, 1));
    return push_text(L, buffer_text(out));
}

static int native_duration(lua_State *L)
{
    struct buffer *out = &printer_of(L)->text;

    output_duration(out, (int64_t)luaL_checknumber(L, 1));
    return push_text(L, buffer_text(out));
}

static int native_age(lua_State *L)
{
    const struct op_call *call = printer_of(L)->call;
    int64_t time = 0;

    if (!lua_isnoneornil(L, 1) &&
        clock_parse(text_at(L, 1), &time, NULL) != STATUS_OK)
        return luaL_argerror(L, 1, "not a time");
    lua_pushnumber(
        L, (double)((call->now != 0 ? call->now : clock_now(call->env.clock)) -
                    time));
    return 1;
}

static int native_base64(lua_State *L)
{
    const struct text text = text_at(L, 1);
    unsigned char *bytes = lua_newuserdata(L, text.len + 1);
    size_t len = 0;

    if (sodium_base642bin(bytes, text.len + 1, text.data, text.len, NULL, &len,
                          NULL, sodium_base64_VARIANT_ORIGINAL) != 0)
        return luaL_argerror(L, 1, "not Base64");
    return push_text(L, (struct text){(const char *)bytes, len});
}

static int native_failure_code(lua_State *L)
{
    const struct code *code = codes_of_failure(text_at(L, 1));

    lua_pushstring(L, code != NULL ? code->name : NULL);
    return 1;
}

static int native_hint(lua_State *L)
{
    cli_hint(printer_of(L)->cli, luaL_checkstring(L, 1));
    return 0;
}

static int print_body(lua_State *L)
{
    static const luaL_Reg functions[] = {
        {"result", native_result},     {"argument", native_argument},
        {"write", native_write},       {"table", native_table},
        {"safe", native_safe},         {"grouped", native_grouped},
        {"duration", native_duration}, {"age", native_age},
        {"base64", native_base64},     {"failure_code", native_failure_code},
        {"hint", native_hint},         {NULL, NULL},
    };
    struct printer *printer = lua_touserdata(L, 1);

    tool_require(L, "moontide.print");
    lua_getfield(L, -1, "run");
    lua_newtable(L);
    lua_pushlightuserdata(L, printer);
    luaL_setfuncs(L, functions, 1);
    lua_pushstring(L, printer->call->op->name);
    lua_pushboolean(L, printer->cli->quiet);
    lua_call(L, 3, 0);
    return 0;
}

enum status printer_print(struct cli *cli, const struct op_call *call,
                          struct diag *diag)
{
    struct printer printer = {.cli = cli, .call = call};
    enum status status = tool_run(print_body, &printer, diag);

    output_table_free(&printer.table);
    buffer_free(&printer.text);
    if (status == STATUS_OK)
        return STATUS_OK;
    diag->status = STATUS_FAILED;
    return diag_wrap(diag,
                     "the command succeeded, but its result cannot be printed");
}
