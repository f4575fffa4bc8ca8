#include "script/call/association_call.h"

#include "engine/core/applier.h"
#include "script/call/handler_parts.h"
#include "script/call/queued.h"
#include "script/value/key_value.h"
#include "script/value/value.h"

#define VALUE_RULE "a value is text of 1 to 200 characters or an integer"

static struct text text_at(lua_State *L, int index)
{
    struct text text;

    text.data = lua_tolstring(L, index, &text.len);
    return text;
}

/* Like key_value_make. A value is shorter, because its alias must fit a key. */
static const char *make_value(lua_State *L, int index)
{
    const char *wrong = key_value_make(L, index);

    if (wrong == NULL &&
        text_utf8_length(text_at(L, index)) > DECLARATION_ASSOCIATION_VALUE_MAX)
        return "too long";
    return wrong;
}

static size_t find_by_type(const struct declaration *d, struct text type)
{
    for (size_t i = 0; i < d->nassociations; i++)
        for (size_t t = 0; t < d->associations[i].ntypes; t++)
            if (text_equal(d->associations[i].types[t], type))
                return i;
    return d->nassociations;
}

bool association_call_push_alias(lua_State *L, struct handler_job *job)
{
    const struct declaration *d = job->call->declaration;
    size_t index = find_by_type(d, job->type);
    int value = lua_gettop(L) + 1;
    char where[LIMITS_TEXT_SIZE];
    const char *wrong;

    if (index == d->nassociations)
        return false;
    luaL_checkstack(L, 8, NULL);
    lua_rawgeti(L, LUA_REGISTRYINDEX,
                handler_run_code(job)->associations[index]);
    handler_parts_push_event(L, job);
    lua_call(L, 1, 2);
    wrong = lua_isnil(L, value + 1) ? NULL : "several values";
    lua_pop(L, 1);
    if (wrong == NULL &&
        (lua_isnil(L, value) ||
         (lua_islightuserdata(L, value) && lua_touserdata(L, value) == NULL))) {
        lua_pop(L, 1);
        return true;
    }
    if (wrong == NULL)
        wrong = make_value(L, value);
    if (wrong == NULL) {
        lua_pushstring(L, d->associations[index].prefix.data);
        lua_insert(L, value);
        lua_concat(L, 2);
        return true;
    }
    lua_rawgeti(L, LUA_REGISTRYINDEX,
                handler_run_code(job)->associations[index]);
    handler_run_where(L, lua_gettop(L), where, sizeof(where));
    failure_set(
        job->failure, false, "key",
        "%s: the result of associations.%s.value is invalid (%s); " VALUE_RULE,
        where, d->associations[index].name.data, wrong);
    handler_run_fail(job);
    return true;
}

bool association_call_is_alias(lua_State *L, const struct handler_job *job,
                               int index)
{
    return job->call->declaration->nassociations > 0 &&
           applier_is_alias(text_at(L, index));
}

bool association_call_check_alone(lua_State *L, struct handler_job *job,
                                  int first)
{
    const struct declaration *d = job->call->declaration;
    bool has_alias = false;
    int count = 0;

    for (int i = first; d->nassociations > 0 && i <= lua_gettop(L); i++) {
        count += !lua_isnil(L, i);
        has_alias |= association_call_is_alias(L, job, i);
    }
    if (!has_alias || count == 1)
        return true;
    failure_set(job->failure, false, "key",
                "%s:%d: the parts of this split event name different sagas, "
                "one of them by an association; all parts must give the same "
                "value, or all must use `id`",
                d->file, d->line);
    handler_run_fail(job);
    return false;
}

static const struct declaration_association *
check_name(const struct declaration *d, lua_State *L, const char *method)
{
    struct text name = TEXT_LITERAL("");

    if (lua_type(L, 2) == LUA_TSTRING)
        name.data = lua_tolstring(L, 2, &name.len);
    for (size_t i = 0; i < d->nassociations; i++)
        if (text_equal(d->associations[i].name, name))
            return &d->associations[i];
    luaL_error(L,
               "saga:%s: no association is called \"%s\"; declare it in the "
               "saga's `associations`",
               method, value_name(L, 2));
    return NULL;
}

int association_call_request(struct handler_code *code, lua_State *L,
                             bool releases)
{
    const char *method = releases ? "dissociate" : "associate";
    struct handler_saga *saga = code->saga;
    struct handler_association asked = {.releases = releases};
    const char *wrong;

    lua_settop(L, 3);
    asked.declared = check_name(code->call->declaration, L, method);
    wrong = make_value(L, 3);
    if (wrong != NULL)
        return luaL_error(L, "saga:%s: the value is invalid (%s); " VALUE_RULE,
                          method, wrong);
    queued_add(code, L, text_at(L, 3).len);
    asked.value = arena_copy(saga->arena, text_at(L, 3));
    saga->associations = arena_grow(saga->arena, saga->associations,
                                    saga->nassociations, sizeof(asked));
    saga->associations[saga->nassociations++] = asked;
    return 0;
}
