#include "script/declare/declare_cycles.h"

#include "base/memory.h"
#include "script/vm/source_set.h"

struct search {
    lua_State *L;
    const struct declare_set *set;
    bool *reached; /* by event type */
};

static const char *line_start(struct text source, int line)
{
    const char *at = source.data;

    while (line > 1 && at < text_end(source))
        line -= *at++ == '\n';
    return at;
}

static struct text source_of(lua_State *L, int function)
{
    const struct source_set *sources = script_state_of(L)->sources;
    struct text source;
    const char *file;
    lua_Debug info;

    lua_rawgeti(L, LUA_REGISTRYINDEX, function);
    lua_getinfo(L, ">S", &info);
    for (size_t i = 0;
         sources != NULL && source_set_declaring(sources, i, &file, &source);
         i++) {
        const char *start = line_start(source, info.linedefined);

        if (strcmp(file, info.source + 1) == 0)
            return (struct text){
                start,
                (size_t)(line_start(source, info.lastlinedefined + 1) - start)};
    }
    return TEXT_LITERAL("");
}

static void visit(struct search *s, const struct declaration *listener,
                  size_t handler);

static void reach(struct search *s, struct text name)
{
    const struct event_types *types = &s->set->event_types;
    const struct event_type *type = event_types_find(types, name);

    if (type == NULL || s->reached[type->index])
        return;
    s->reached[type->index] = true;
    for (size_t i = 0; i < types->nlisteners; i++)
        for (size_t t = 0; t < types->listeners[i].ntypes; t++)
            if (text_equal(types->listeners[i].types[t], name))
                visit(s, &types->listeners[i], t);
}

static void visit(struct search *s, const struct declaration *listener,
                  size_t handler)
{
    const struct text source = source_of(
        s->L, s->set->code[listener->index].handlers[handler]);
    const char *at = source.data, *end = text_end(source), *close;

    while (listener->delivery.mode == DELIVERY_SYNC &&
           (at = memmem(at, (size_t)(end - at), ":emit", 5)) != NULL) {
        for (at += 5; at < end && strchr("( \t\r\n", *at) != NULL;)
            at++;
        if (at < end && (*at == '"' || *at == '\'') &&
            (close = memchr(at + 1, *at, (size_t)(end - at - 1))) != NULL)
            reach(s, (struct text){at + 1, (size_t)(close - at - 1)});
    }
}

bool declare_cycles_has(lua_State *L, const struct declare_set *set,
                        const struct declaration *listener, size_t handler)
{
    struct search s = {L, set, NULL};
    bool found;

    if (listener->delivery.mode != DELIVERY_SYNC)
        return false;
    s.reached = mem_alloc(set->event_types.count * sizeof(bool));
    visit(&s, listener, handler);
    found =
        s.reached[event_types_find(&set->event_types, listener->types[handler])
                      ->index];
    mem_free(s.reached);
    return found;
}
