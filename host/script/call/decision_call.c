#include "script/call/decision_call.h"

#include "model/tags/tag_values.h"
#include "script/call/aggregate_call.h"
#include "script/call/tag_call.h"
#include "script/value/value.h"

static struct text copy_text(lua_State *L, int index, struct arena *arena)
{
    struct text text;

    text.data = lua_tolstring(L, index, &text.len);
    return arena_copy(arena, text);
}

/* Pops a table of tags, whose names declare_decision.lua has checked. */
static void take_tags(lua_State *L, struct handler_job *job,
                      struct tag_item *item)
{
    const struct declaration *d = job->call->declaration;
    const int table = lua_gettop(L);
    struct tag *tags = NULL;

    for (lua_pushnil(L); lua_next(L, table) != 0; lua_pop(L, 1)) {
        struct tag tag = {
            .name = copy_text(L, table + 1, job->arena),
            .value = tag_call_value(job->code, L, table + 2, job->arena)};

        if (tag.value.data == NULL)
            luaL_error(L,
                       "%s:%d: decision \"%s\": query: the value of tag \"%s\" "
                       "is a %s; it must be a string, a number or a boolean",
                       d->file, d->line, d->name, lua_tostring(L, table + 1),
                       value_type_name(L, table + 2));
        tag_values_fill(&job->code->set->event_types, &tag, job->arena);
        tags = arena_grow(job->arena, tags, item->ntags, sizeof(tag));
        tags[item->ntags++] = tag;
    }
    item->tags = tags;
    lua_pop(L, 1);
}

/* Pops a list of types, or nil. */
static void take_types(lua_State *L, struct arena *arena, struct tag_item *item)
{
    struct text *types;

    item->ntypes = lua_istable(L, -1) ? lua_objlen(L, -1) : 0;
    types = arena_alloc(arena, item->ntypes * sizeof(*types) + 1);
    for (size_t i = 0; i < item->ntypes; i++) {
        lua_rawgeti(L, -1, (int)i + 1);
        types[i] = copy_text(L, -1, arena);
        lua_pop(L, 1);
    }
    item->types = types;
    lua_pop(L, 1);
}

void decision_call_query(lua_State *L, struct handler_job *job)
{
    struct tag_item *items;
    size_t count;

    lua_rawgeti(L, LUA_REGISTRYINDEX, handler_run_code(job)->query);
    lua_insert(L, -2);
    lua_call(L, 1, 1);
    count = lua_objlen(L, -1);
    items = arena_alloc_zero(job->arena, count * sizeof(*items));
    for (size_t i = 0; i < count; i++) {
        lua_rawgeti(L, -1, (int)i + 1);
        lua_pushliteral(L, "tags");
        lua_rawget(L, -2);
        if (!lua_istable(L, -1))
            luaL_error(L, "query: an item must be a plain table");
        take_tags(L, job, &items[i]);
        lua_getfield(L, -1, "types");
        take_types(L, job->arena, &items[i]);
        lua_pop(L, 1);
    }
    job->decision->query = (struct tag_query){items, count, job->command->args};
}

/* The arguments are decoded once per decision, and kept in the registry. */
#define ARGS_KEY "moontide.decision_args"

void decision_call_keep_args(lua_State *L, struct handler_job *job)
{
    const struct handler_command command = {
        .name = job->call->declaration->commands[0],
        .args = job->call->query->args};

    job->command = &command;
    if (aggregate_call_push_arguments(L, job))
        lua_setfield(L, LUA_REGISTRYINDEX, ARGS_KEY);
    job->command = NULL;
}

void decision_call_push_args(lua_State *L)
{
    lua_getfield(L, LUA_REGISTRYINDEX, ARGS_KEY);
}

static bool admits_type(const struct tag_item *item, struct text type)
{
    for (size_t i = 0; i < item->ntypes; i++)
        if (text_equal(item->types[i], type))
            return true;
    return item->ntypes == 0;
}

bool decision_call_matches(lua_State *L, struct handler_job *job)
{
    const struct tag_query *query = job->call->query;
    struct tag_list list = {.arena = job->arena};
    const int event = lua_gettop(L);

    lua_getfield(L, event, "payload");
    tag_call_add(job->code, L, job->type, &list);
    lua_settop(L, event);
    for (size_t i = 0; i < query->count; i++)
        if (admits_type(&query->items[i], job->type) &&
            tag_item_is_in(&query->items[i], list.items, list.count))
            return true;
    return false;
}
