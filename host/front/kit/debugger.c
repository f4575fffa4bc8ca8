#include "front/kit/debugger.h"

#include "base/memory.h"

void debugger_add_break(struct debugger *d, struct line_place place)
{
    d->breaks = mem_grow(d->breaks, d->nbreaks + 1, sizeof(*d->breaks));
    d->breaks[d->nbreaks++] = place;
}

bool debugger_remove_break(struct debugger *d, struct line_place place)
{
    size_t before = d->nbreaks;

    d->nbreaks = 0;
    for (size_t i = 0; i < before; i++)
        if (d->breaks[i].file != place.file || d->breaks[i].line != place.line)
            d->breaks[d->nbreaks++] = d->breaks[i];
    return d->nbreaks < before;
}

bool debugger_wants_lines(const struct debugger *d)
{
    return d->mode != DEBUGGER_QUIT &&
           (d->mode != DEBUGGER_RUN || d->nbreaks > 0);
}

static bool has_break(const struct debugger *d, struct line_place place)
{
    for (size_t i = 0; i < d->nbreaks; i++) {
        const struct line_place *b = &d->breaks[i];

        if (b->file == place.file && b->line == place.line &&
            (b->defined == DEBUGGER_ANY_FUNCTION ||
             b->defined == place.defined))
            return true;
    }
    return false;
}

static bool is_deeper(lua_State *L, int depth)
{
    lua_Debug frame;

    return lua_getstack(L, depth, &frame) != 0;
}

static bool is_main_thread(lua_State *L)
{
    bool is_main = lua_pushthread(L) == 1;

    lua_pop(L, 1);
    return is_main;
}

bool debugger_stops_at(struct debugger *d, lua_State *L,
                       struct line_place place)
{
    struct debugger_frame *last = &d->last;

    if (last->thread == L && !is_deeper(L, last->depth)) {
        bool same = is_deeper(L, last->depth - 1);

        /* LuaJIT reports a line again after each call that it makes. */
        if (same && place.line == last->line)
            return false;
        last->line = 0;
        if (d->mode == DEBUGGER_NEXT || (d->mode == DEBUGGER_FINISH && !same))
            return true;
        if (d->mode == DEBUGGER_RUN)
            last->thread = NULL;
    }
    /* The coroutine has yielded or ended. */
    if ((d->mode == DEBUGGER_NEXT || d->mode == DEBUGGER_FINISH) &&
        last->in_coroutine && is_main_thread(L))
        return true;
    return d->mode == DEBUGGER_STEP || has_break(d, place);
}

void debugger_returned(struct debugger *d, const void *sandbox)
{
    if (d->last.sandbox != sandbox)
        return;
    d->last.thread = NULL;
    if (d->mode == DEBUGGER_NEXT || d->mode == DEBUGGER_FINISH)
        d->mode = DEBUGGER_STEP;
}

void debugger_free(struct debugger *d)
{
    mem_free(d->breaks);
}
