#include "cli/printer.h"

#include "base/json.h"
#include "cli/lua_runtime.h"
#include "cli/output.h"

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

/* The table at index 1 has the keys of the members that stay JSON text. Nulls
 * become nil, and integers that a double would round become strings. */
static void push_value(lua_State *L, struct buffer *scratch,
                       struct json_value value)
{
    struct json_members members = json_members_of(value);
    struct text key;
    int64_t number;

    luaL_checkstack(L, 4, NULL);
    if (value.kind == JSON_OBJECT) {
        lua_newtable(L);
        while (json_members_next(&members, scratch, &key, &value)) {
            bool is_document;

            push_text(L, key);
            lua_pushvalue(L, -1);
            lua_rawget(L, 1);
            is_document = lua_toboolean(L, -1) != 0 && value.kind != JSON_NULL;
            lua_pop(L, 1);
            if (is_document)
                push_text(L, value.raw);
            else
                push_value(L, scratch, value);
            lua_rawset(L, -3);
        }
    } else if (value.kind == JSON_ARRAY) {
        lua_newtable(L);
        for (int i = 1; json_items_next(&members, &value); i++) {
            push_value(L, scratch, value);
            lua_rawseti(L, -2, i);
        }
    } else if (value.kind == JSON_STRING) {
        buffer_clear(scratch);
        json_decode_string(value, scratch);
        push_text(L, buffer_text(scratch));
    } else if (value.kind == JSON_NULL) {
        lua_pushnil(L);
    } else if (value.kind != JSON_NUMBER) {
        lua_pushboolean(L, value.kind == JSON_TRUE);
    } else if (json_decode_int64(value, &number) &&
               number <= INT64_C(1) << 53 && number >= -(INT64_C(1) << 53)) {
        lua_pushnumber(L, (double)number);
    } else {
        push_text(L, value.raw);
    }
}

/* lua/moontide/print.lua describes the following functions. */

static int native_result(lua_State *L)
{
    struct printer *printer = printer_of(L);

    luaL_checktype(L, 1, LUA_TTABLE);
    push_value(L, &printer->text,
               json_first(buffer_text(&printer->call->json)));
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

static int print_body(lua_State *L)
{
    static const luaL_Reg functions[] = {
        {"result", native_result},     {"argument", native_argument},
        {"write", native_write},       {"table", native_table},
        {"safe", native_safe},         {"grouped", native_grouped},
        {"duration", native_duration}, {"age", native_age},
        {"base64", native_base64},     {NULL, NULL},
    };
    struct printer *printer = lua_touserdata(L, 1);

    lua_getglobal(L, "require");
    lua_pushliteral(L, "moontide.print");
    lua_call(L, 1, 1);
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
    enum status status = lua_runtime_run(
        &(struct lua_runtime){print_body, &printer}, diag);

    output_table_free(&printer.table);
    buffer_free(&printer.text);
    if (status == STATUS_OK)
        return STATUS_OK;
    diag->status = STATUS_FAILED;
    return diag_wrap(diag,
                     "the command succeeded, but its result cannot be printed");
}
