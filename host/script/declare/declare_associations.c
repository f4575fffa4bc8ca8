#include "script/declare/declare_associations.h"

#include "engine/core/applier.h"

void declare_associations(const struct declare_build *b)
{
    lua_State *L = b->L;
    struct declaration_association *list;
    size_t count;

    lua_getfield(L, b->at, "associations");
    count = lua_objlen(L, -1);
    list = arena_alloc_zero(b->set->arena, count * sizeof(*list) + 1);
    b->code->associations = arena_alloc(b->set->arena, count * sizeof(int) + 1);
    for (size_t i = 0; i < count; i++) {
        struct declare_build item = *b;

        lua_rawgeti(L, -1, (int)i + 1);
        item.at = lua_gettop(L);
        list[i].name = declare_text(&item, "name");
        list[i].stored_as = declare_text(&item, "stored_as");
        lua_pushfstring(L, APPLIER_ALIAS_PREFIX "%s=", list[i].stored_as.data);
        list[i].prefix = declare_pop_text(&item);
        list[i].types = declare_texts(&item, "events", &list[i].ntypes);
        list[i].ignores_unknown = declare_boolean(&item, item.at,
                                                  "ignores_unknown");
        b->code->associations[i] = declare_function(&item, "value");
        lua_pop(L, 1);
    }
    lua_pop(L, 1);
    b->declaration->associations = list;
    b->declaration->nassociations = count;
}
