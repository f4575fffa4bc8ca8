#include "script/call/member_watch.h"

#include "base/memory.h"
#include "script/call/mistake.h"
#include "script/value/json_tags.h"
#include "script/vm/guarded.h"
#include "script/vm/source_set.h"

#include <math.h>

#define WATCHES_MAX 1000 /* they count towards limits.memory */

/* The table code->watches lists the watched tables, and maps each to this. */
struct watch {
    const struct declaration_field *fields;
    size_t count;
    const char *owner; /* the event type, command or decision */
    const char *field; /* the nested record, or NULL */
    bool is_payload;
};

/* --- judging a read ------------------------------------------------------- */

static bool declares(const struct declaration_field *fields, size_t count,
                     const char *name, bool deep)
{
    for (size_t i = 0; i < count; i++)
        if ((fields[i].name != NULL && strcmp(fields[i].name, name) == 0) ||
            (deep && declares(fields[i].inner, fields[i].ninner, name, true)))
            return true;
    return false;
}

/* Whether the function that starts at `where` handles exactly one event type or
 * command. */
static bool has_one_input(const struct handler_code *code, const char *where)
{
    int uses = 0;

    for (size_t i = 0; i < code->set->total; i++) {
        const struct declaration *d = &code->set->items[i];
        const char **wheres = code->wheres[i];

        for (size_t t = 0; t < d->ntypes; t++)
            if (strcmp(wheres[t], where) == 0)
                uses += text_equal(d->types[t], DECLARATION_ANY_TYPE) ? 2 : 1;
        for (size_t c = 0; c < d->ncommands; c++)
            uses += strcmp(wheres[d->ntypes + ENTRY_COUNT + c], where) == 0;
    }
    return uses == 1;
}

/* Shared code may read a member that only some of its inputs have. */
static bool other_input_may_have(const struct handler_code *code,
                                 const struct watch *watch, const char *name)
{
    const struct declare_set *set = code->set;
    const struct event_types *types = &set->event_types;
    const struct declaration *d = code->call->declaration;
    bool may = watch->is_payload && d->ntypes == 0;

    for (size_t i = 0; i < types->count; i++)
        may |= declares(types->items[i].fields, types->items[i].nfields, name,
                        true);
    for (size_t i = set->count; i < set->total; i++)
        may |= declares(set->items[i].arguments, set->items[i].ncommands, name,
                        true);
    for (size_t i = 0; watch->is_payload && i < d->ntypes; i++) {
        const struct event_type *type = event_types_find(types, d->types[i]);

        may |= type == NULL || !type->has_fields || type->extra_fields;
    }
    for (size_t i = 0; !watch->is_payload && i < d->ncommands; i++)
        may |= d->arguments[i].name == NULL;
    return may;
}

static void report(struct handler_code *code, const struct watch *watch,
                   const char *where, const char *name)
{
    const char **names = mem_alloc((watch->count + 1) * sizeof(*names));
    const char *near;

    for (size_t i = 0; i < watch->count; i++)
        names[i] = watch->fields[i].name;
    near = text_nearest(name, names);
    mem_free(names);
    mistake_report(
        code,
        "%s: \"%s%s%s\" is not declared in the %s of %s, so it is nil; %s%s%s",
        where, watch->field != NULL ? watch->field : "",
        watch->field != NULL ? "." : "", name,
        watch->is_payload ? "fields" : "args", watch->owner,
        near != NULL ? "did you mean \"" : "declare it, or correct the name",
        near != NULL ? near : "", near != NULL ? "\"?" : "");
}

/* __index(table, key). The host and libraries look for optional members, so
 * only the application's own reads count. */
static int read_absent(lua_State *L)
{
    struct handler_code *code = lua_touserdata(L, lua_upvalueindex(1));
    char where[LIMITS_TEXT_SIZE], function[LIMITS_TEXT_SIZE];
    const struct watch *watch;
    const char *name;
    lua_Debug reader;

    lua_rawgeti(L, LUA_REGISTRYINDEX, code->watches);
    lua_pushvalue(L, 1);
    lua_rawget(L, -2);
    watch = lua_touserdata(L, -1);
    if (watch == NULL || code->call == NULL || lua_type(L, 2) != LUA_TSTRING)
        return 0;
    name = lua_tostring(L, 2);
    if (declares(watch->fields, watch->count, name, false) ||
        lua_getstack(L, 1, &reader) == 0 ||
        !limits_frame_where(L, &reader, where) ||
        source_set_text(code->state->sources, reader.source + 1).data == NULL ||
        lua_getinfo(L, "f", &reader) == 0)
        return 0;
    handler_run_where(L, lua_gettop(L), function, sizeof(function));
    if (has_one_input(code, function) ||
        !other_input_may_have(code, watch, name))
        report(code, watch, where, name);
    return 0;
}

/* __newindex(table, key, value). The declaration no longer describes a table to
 * which the script adds a member. */
static int write_absent(lua_State *L)
{
    /* The errors of lua_rawset would lack the script's line. */
    if (lua_isnil(L, 2))
        return luaL_error(L, "table index is nil");
    if (lua_type(L, 2) == LUA_TNUMBER && isnan(lua_tonumber(L, 2)))
        return luaL_error(L, "table index is NaN");
    lua_rawset(L, 1);
    lua_pushnil(L);
    lua_setmetatable(L, 1);
    return 0;
}

/* --- starting and ending watches ------------------------------------------ */

void member_watch_register(struct handler_code *code, lua_State *L)
{
    if (!script_state_of(L)->inputs.observes)
        return;
    lua_newtable(L);
    code->watches = luaL_ref(L, LUA_REGISTRYINDEX);
    luaL_getmetatable(L, GUARDED_HIDDEN);
    json_tags_get(L)->hidden = lua_topointer(L, -1);
    lua_pushlightuserdata(L, code);
    lua_pushcclosure(L, read_absent, 1);
    lua_setfield(L, -2, "__index");
    lua_pushcfunction(L, write_absent);
    lua_setfield(L, -2, "__newindex");
    lua_pop(L, 1);
}

static void add(struct handler_code *code, lua_State *L, struct watch watch)
{
    if (lua_getmetatable(L, -1) == 0) {
        lua_rawgeti(L, LUA_REGISTRYINDEX, code->watches);
        lua_pushvalue(L, -2);
        *(struct watch *)lua_newuserdata(L, sizeof(watch)) = watch;
        lua_rawset(L, -3);
        lua_pushvalue(L, -2);
        lua_rawseti(L, -2, code->nwatches + 1);
        code->nwatches++;
        luaL_getmetatable(L, GUARDED_HIDDEN);
        lua_setmetatable(L, -3);
    }
    lua_pop(L, 1);
}

static void add_all(struct handler_code *code, lua_State *L,
                    const struct declaration_field *field, struct watch watch)
{
    if (!lua_istable(L, -1) || code->nwatches >= WATCHES_MAX ||
        lua_checkstack(L, 8) == 0)
        return;
    if (field->type == FIELD_LIST || field->type == FIELD_SET) {
        for (int i = 1, count = (int)lua_objlen(L, -1); i <= count; i++) {
            lua_rawgeti(L, -1, i);
            add_all(code, L, field->inner, watch);
            lua_pop(L, 1);
        }
    } else if (field->type == FIELD_RECORD) {
        watch.fields = field->inner;
        watch.count = field->ninner;
        if (!field->extra_fields)
            add(code, L, watch);
        for (size_t i = 0; i < field->ninner; i++) {
            watch.field = field->inner[i].name;
            lua_pushstring(L, watch.field);
            lua_rawget(L, -2);
            add_all(code, L, &field->inner[i], watch);
            lua_pop(L, 1);
        }
    }
}

void member_watch_payload(struct handler_code *code, lua_State *L,
                          struct text type)
{
    const struct event_type *found;

    if (!code->state->inputs.observes)
        return;
    found = event_types_find(&code->set->event_types, type);
    if (found != NULL && found->has_fields)
        add_all(code, L,
                &(struct declaration_field){.type = FIELD_RECORD,
                                            .extra_fields = found->extra_fields,
                                            .inner = found->fields,
                                            .ninner = found->nfields},
                (struct watch){.owner = found->name, .is_payload = true});
}

void member_watch_arguments(struct handler_code *code, lua_State *L,
                            size_t command)
{
    const struct declaration *d = code->call->declaration;

    if (code->state->inputs.observes && d->arguments[command].name != NULL)
        add_all(code, L, &d->arguments[command],
                (struct watch){
                    .owner = d->by_tags ? d->name : d->commands[command].data});
}

void member_watch_end(struct handler_code *code, lua_State *L, int keep)
{
    const int top = lua_gettop(L), watches = top + 1, table = top + 2;

    for (; code->nwatches > keep; code->nwatches--) {
        lua_rawgeti(L, LUA_REGISTRYINDEX, code->watches);
        lua_rawgeti(L, watches, code->nwatches);
        if (lua_getmetatable(L, table) != 0 &&
            lua_topointer(L, -1) == json_tags_get(L)->hidden) {
            lua_pushnil(L);
            lua_setmetatable(L, table);
        }
        lua_settop(L, table);
        lua_pushnil(L);
        lua_rawset(L, watches);
        lua_pushnil(L);
        lua_rawseti(L, watches, code->nwatches);
        lua_settop(L, top);
    }
}
