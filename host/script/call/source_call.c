#include "script/call/source_call.h"

#include "base/json.h"
#include "script/call/returned.h"
#include "script/value/int64.h"
#include "script/value/json_codec.h"
#include "script/value/value.h"
#include "script/vm/lua_call.h"

#include <stdio.h>

#define MAP_RULE                                                               \
    "it must return a table of the fields to change, or false to skip the row"

/* The roles that `map` sees, from SOURCE_POSITION to SOURCE_TENANT. */
static const char *const fields[] = {
    "position",       "id",       "key",         "type",
    "payload",        "metadata", "occurred_at", "revision",
    "aggregate_type", "sequence", "tenant",      NULL};

struct mapping {
    const struct source_declaration *declared;
    struct source_row *row;
    struct arena *arena;
    struct buffer json; /* the caller frees it, because Lua may raise */
    bool keep;
};

static void push_row(lua_State *L, const struct source_row *row)
{
    lua_createtable(L, 0, 8);
    int64_push(L, row->position);
    lua_setfield(L, -2, fields[SOURCE_POSITION]);
    for (int role = SOURCE_POSITION + 1; fields[role] != NULL; role++) {
        if (row->cells[role].data == NULL)
            continue;
        lua_pushlstring(L, row->cells[role].data, row->cells[role].len);
        lua_setfield(L, -2, fields[role]);
    }
}

/* Sets a cell to the value on top of the stack. A string for the payload or
 * metadata is JSON text, so that `map` can return the row unchanged. */
static void take_cell(lua_State *L, struct mapping *m, enum source_role role)
{
    const bool document = role == SOURCE_PAYLOAD || role == SOURCE_METADATA;
    struct text text = TEXT_NONE;
    struct diag diag;
    char digits[24];
    int64_t integer;

    if (lua_type(L, -1) == LUA_TSTRING) {
        text.data = lua_tolstring(L, -1, &text.len);
    } else if (lua_isboolean(L, -1) && !lua_toboolean(L, -1)) {
        text = TEXT_NONE;
    } else if (document) {
        buffer_clear(&m->json);
        if (json_codec_encode(L, lua_gettop(L), fields[role], &m->json,
                              &diag) != STATUS_OK)
            luaL_error(L, "%s", diag.message);
        text = buffer_text(&m->json);
    } else if (int64_read(L, lua_gettop(L), &integer) == INT64_VALUE) {
        (void)snprintf(digits, sizeof(digits), "%lld", (long long)integer);
        text = text_of(digits);
    } else {
        luaL_error(L, "it returned a %s as %s; return text or an integer",
                   value_type_name(L, lua_gettop(L)), fields[role]);
    }
    m->row->cells[role] = arena_copy(m->arena, text);
    m->row->payload_checked &= role != SOURCE_PAYLOAD;
    m->row->metadata_checked &= role != SOURCE_METADATA;
}

static int enter_map(lua_State *L)
{
    enum { RESULT = 2 };
    struct mapping *m = lua_touserdata(L, 1);
    const struct text metadata = m->row->cells[SOURCE_METADATA];
    const char *unknown;
    char shown[128];

    lua_rawgeti(L, LUA_REGISTRYINDEX, m->declared->map);
    push_row(L, m->row);
    lua_call(L, 1, LUA_MULTRET);
    if (!returned_one(L, RESULT, shown, sizeof(shown)))
        return luaL_error(L, MAP_RULE ", not %s", shown);
    m->keep = !lua_isboolean(L, RESULT) || lua_toboolean(L, RESULT);
    if (!m->keep)
        return 0;
    if (!lua_istable(L, RESULT))
        return luaL_error(L, MAP_RULE ", not %s", value_type_name(L, RESULT));
    unknown = returned_stranger(L, RESULT, fields);
    if (unknown != NULL)
        return luaL_error(L, "it returned the unknown field %s", unknown);
    for (enum source_role role = SOURCE_POSITION + 1; fields[role] != NULL;
         role++) {
        lua_pushstring(L, fields[role]);
        lua_rawget(L, RESULT);
        if (!lua_isnil(L, -1))
            take_cell(L, m, role);
        lua_pop(L, 1);
    }
    /* `map` is not required to convert metadata that is in the store's own
     * format. */
    if (metadata.data != NULL &&
        text_equal(metadata, m->row->cells[SOURCE_METADATA]) &&
        json_check(metadata, NULL, NULL) != STATUS_OK)
        m->row->cells[SOURCE_METADATA] = TEXT_NONE;
    return 0;
}

enum status source_call_map(struct handler_code *code, const char *source,
                            struct source_row *row, struct arena *arena,
                            bool *keep, struct diag *diag)
{
    struct mapping m = {
        .declared = source_declaration_find(&code->set->sources, source),
        .row = row,
        .arena = arena,
    };
    struct lua_failure failure;
    enum lua_outcome outcome;

    if (m.declared == NULL || !m.declared->maps)
        return diag_set(diag, STATUS_INVALID,
                        "the scripts no longer declare the source's map");
    script_state_seed(code->state, (uint64_t)row->position);
    outcome = lua_call_run(code->state, enter_map, &m, &failure);
    buffer_free(&m.json);
    *keep = m.keep;
    if (outcome != LUA_CALL_OK)
        return diag_set(diag, STATUS_INVALID, "the source's map failed: %s",
                        failure.message);
    return STATUS_OK;
}
