#include "script/declare/declare_source.h"

static void take_source(struct declare_build *b, struct source_declaration *d)
{
    const int at = b->at;

    for (int i = 0; i < SOURCE_TEXTS; i++)
        d->text[i] = declare_text(b, source_text_names[i]).data;
    d->line = (int)declare_integer(b, at, "line");
    d->ordered = declare_boolean(b, at, "ordered");
    d->optional_key = declare_boolean(b, at, "optional_key");
    d->settle_us = declare_integer(b, at, "settle");
    d->settle_adds = declare_boolean(b, at, "settle_adds");
    d->first_sequence = declare_integer(b, at, "first_sequence");
    d->map = declare_function(b, "map");
    d->maps = d->map != LUA_NOREF;
    lua_getfield(b->L, at, "required");
    lua_getfield(b->L, at, "columns");
    b->at = at + 2;
    for (int i = 0; i < SOURCE_ROLES; i++) {
        d->columns[i] = declare_text(b, source_role_names[i]).data;
        d->required[i] = declare_boolean(b, at + 1, source_role_names[i]);
    }
    lua_pop(b->L, 2);
}

void declare_sources(struct declare_build *b, int consumers)
{
    struct source_declaration *items;
    size_t count;

    lua_getfield(b->L, consumers, "sources");
    count = lua_objlen(b->L, -1);
    items = arena_alloc_zero(b->set->arena, count * sizeof(*items) + 1);
    for (size_t i = 0; i < count; i++) {
        lua_rawgeti(b->L, -1, (int)i + 1);
        b->at = lua_gettop(b->L);
        take_source(b, &items[i]);
        lua_pop(b->L, 1);
    }
    lua_pop(b->L, 1);
    b->set->sources = (struct source_declarations){items, count};
}
