#include "script/declare/declare_personal.h"

#include <lauxlib.h>

/* Pushes item `index` of the list on top of the stack, and returns a reader for
 * that item. */
static struct declare_build push_item(const struct declare_build *b,
                                      size_t index)
{
    struct declare_build item = *b;

    lua_rawgeti(b->L, -1, (int)index + 1);
    item.at = lua_gettop(b->L);
    return item;
}

static struct personal_members take_members(const struct declare_build *b,
                                            const char *key)
{
    struct personal_member *items;
    size_t count;

    lua_getfield(b->L, b->at, key);
    count = lua_objlen(b->L, -1);
    items = arena_alloc(b->set->arena, count * sizeof(*items) + 1);
    for (size_t i = 0; i < count; i++) {
        const struct declare_build item = push_item(b, i);

        items[i].path = declare_text(&item, "path");
        items[i].replacement = declare_text(&item, "replacement");
        lua_pop(b->L, 1);
    }
    lua_pop(b->L, 1);
    return (struct personal_members){items, count};
}

static void take_revisions(const struct declare_build *b,
                           struct event_personal *personal)
{
    struct personal_revision *items;

    lua_getfield(b->L, b->at, "revisions");
    personal->nrevisions = lua_objlen(b->L, -1);
    items = arena_alloc(b->set->arena,
                        personal->nrevisions * sizeof(*items) + 1);
    for (size_t i = 0; i < personal->nrevisions; i++) {
        const struct declare_build item = push_item(b, i);

        items[i].revision = (int)declare_integer(&item, item.at, "revision");
        items[i].erase = take_members(&item, "erase");
        lua_pop(b->L, 1);
    }
    lua_pop(b->L, 1);
    personal->revisions = items;
}

const struct event_personal *declare_personal(const struct declare_build *b)
{
    struct event_personal *personal = NULL;
    struct declare_build option = *b;

    luaL_checkstack(b->L, 8, NULL);
    lua_getfield(b->L, b->at, "personal");
    option.at = lua_gettop(b->L);
    if (lua_istable(b->L, option.at)) {
        personal = arena_alloc_zero(b->set->arena, sizeof(*personal));
        personal->subject = declare_text(&option, "subject");
        personal->member = declare_text(&option, "member");
        personal->stream = declare_boolean(&option, option.at, "stream");
        personal->erase = take_members(&option, "erase");
        personal->metadata = take_members(&option, "metadata");
        take_revisions(&option, personal);
    }
    lua_pop(b->L, 1);
    return personal;
}
