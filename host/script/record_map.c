#include "script/record_map.h"

#include "base/encoding.h"
#include "base/memory.h"
#include "script/declare/declare.h"
#include "script/value/json_codec.h"
#include "script/value/value.h"
#include "script/vm/lua_call.h"
#include "script/vm/require.h"

struct record_map {
    struct script_state *state;
    int function; /* registry reference */
};

struct loading {
    struct record_map *map;
    const char *path;
    struct buffer source;
};

struct mapping {
    const struct record_map *map;
    struct text record;
    int64_t number;
    struct buffer *events;
};

static int load(lua_State *L)
{
    struct loading *loading = lua_touserdata(L, 1);
    struct diag diag;

    declare_begin(L);
    if (lua_call_load(L, buffer_text(&loading->source), loading->path, &diag) !=
        STATUS_OK)
        return luaL_error(L, "%s", diag.message);
    lua_call(L, 0, 1);
    if (!lua_isfunction(L, -1))
        return luaL_error(L,
                          "%s must return a function, as in `return "
                          "function(record) ... end`",
                          loading->path);
    loading->map->function = luaL_ref(L, LUA_REGISTRYINDEX);
    return 0;
}

enum status record_map_open(const char *path,
                            const struct script_options *options,
                            struct record_map **map, struct diag *diag)
{
    const struct state_options state = {
        .time_us = options->limits.time_us,
        .memory = options->limits.memory,
        .grants = options->grants,
        .inputs = options->inputs,
        .app_dir = options->app_dir,
        .scripts = options->scripts,
        .log = options->log,
    };
    struct loading loading = {.map = mem_alloc(sizeof(**map)), .path = path};
    struct lua_failure failure;
    enum status status = encoding_read_file(&loading.source, path,
                                            REQUIRE_SOURCE_LIMIT, diag);

    if (status == STATUS_OK)
        status = script_state_open(&state, &loading.map->state, diag);
    if (status == STATUS_OK &&
        lua_call_setup(loading.map->state, load, &loading, &failure) !=
            LUA_CALL_OK)
        status = diag_set(diag, STATUS_CONFIG, "%s", failure.message);
    buffer_free(&loading.source);
    if (status != STATUS_OK) {
        record_map_close(loading.map);
        diag->status = STATUS_CONFIG;
        return STATUS_CONFIG;
    }
    *map = loading.map;
    return STATUS_OK;
}

void record_map_close(struct record_map *map)
{
    if (map != NULL)
        script_state_close(map->state);
    mem_free(map);
}

static void write_event(lua_State *L, int index, struct buffer *events)
{
    struct diag diag;
    char shown[128];

    if (!lua_toboolean(L, index))
        return;
    if (!lua_istable(L, index)) {
        value_describe(L, index, shown, sizeof(shown));
        luaL_error(L,
                   "the map function returned %s; return an event, a list of "
                   "events or nothing",
                   shown);
    }
    if (json_codec_encode(L, index, "event", events, &diag) != STATUS_OK)
        luaL_error(L, "%s", diag.message);
    buffer_append_char(events, '\n');
}

static int apply(lua_State *L)
{
    const struct mapping *mapping = lua_touserdata(L, 1);
    struct diag diag;

    lua_rawgeti(L, LUA_REGISTRYINDEX, mapping->map->function);
    if (json_codec_decode(L, mapping->record, "record", &diag) != STATUS_OK)
        return luaL_error(L, "%s", diag.message);
    lua_pushnumber(L, (lua_Number)mapping->number);
    lua_call(L, 2, LUA_MULTRET);
    luaL_checkstack(L, 8, "too many events");
    for (int result = 2; result <= lua_gettop(L); result++) {
        int count = json_codec_list_length(L, result);

        if (count < 0)
            write_event(L, result, mapping->events);
        for (int i = 1; i <= count; i++) {
            lua_rawgeti(L, result, i);
            write_event(L, lua_gettop(L), mapping->events);
            lua_pop(L, 1);
        }
    }
    return 0;
}

enum status record_map_apply(void *map, struct text record, int64_t number,
                             struct buffer *events, struct diag *diag)
{
    struct mapping mapping = {map, record, number, events};
    struct lua_failure failure;

    script_state_seed(mapping.map->state, (uint64_t)number);
    if (lua_call_run(mapping.map->state, apply, &mapping, &failure) !=
        LUA_CALL_OK)
        return diag_set(diag, STATUS_INVALID, "%s", failure.message);
    return STATUS_OK;
}
