#include "script/call/event_renamed.h"

#include "script/value/json_codec.h"
#include "script/value/native.h"
#include "script/vm/lua_call.h"

struct trial {
    const char *type;
    struct text payload;
    int step; /* registry reference */
    /* the step replaces the event with events of other types only */
    bool renamed;
};

/* Runs the upcast step to see whether its result keeps the event's type. `into`
 * cannot show this, because it need not list the type itself. */
static int try_step(lua_State *L)
{
    struct trial *trial = lua_touserdata(L, 1);
    struct diag diag;

    lua_rawgeti(L, LUA_REGISTRYINDEX, trial->step);
    if (json_codec_decode(L, trial->payload, "payload", &diag) != STATUS_OK)
        return luaL_error(L, "%s", diag.message);
    lua_call(L, 1, 1);
    if (native_kind(L, 2) != NATIVE_SPLIT)
        return 0;
    native_push_value(L, 2);
    lua_pushstring(L, trial->type);
    for (int i = 1; i <= (int)lua_objlen(L, 3); i++) {
        lua_rawgeti(L, 3, i);
        lua_getfield(L, -1, "type");
        if (lua_rawequal(L, -1, 4))
            return 0;
        lua_pop(L, 2);
    }
    trial->renamed = true;
    return 0;
}

static bool contains(const struct text *list, size_t count, struct text name)
{
    for (size_t i = 0; i < count; i++)
        if (text_equal(list[i], name))
            return true;
    return false;
}

static bool may_be_renamed(const struct event_type *type)
{
    return type->ninto > 0 &&
           !contains(type->into, type->ninto, text_of(type->name));
}

static bool has_handler(const struct declare_set *set, const char *type)
{
    for (size_t i = 0; i < set->total; i++)
        if (contains(set->items[i].types, set->items[i].ntypes, text_of(type)))
            return true;
    return false;
}

enum verdict { KEPT, RENAMED, STEP_FAILED };

static enum verdict try_last_step(struct script_state *state,
                                  const struct declare_set *set,
                                  const struct event_type *type,
                                  struct text payload)
{
    struct trial trial = {
        .type = type->name,
        .payload = payload,
        .step = set->steps[type->index][type->revision - 1 - type->oldest],
    };
    struct lua_failure failure;

    switch (lua_call_run(state, try_step, &trial, &failure)) {
    case LUA_CALL_OK:
        return trial.renamed ? RENAMED : KEPT;
    case LUA_CALL_TIMEOUT:
    case LUA_CALL_MEMORY:
        /* exceeding a limit must fail the message, not skip it */
        return RENAMED;
    default:
        return STEP_FAILED;
    }
}

bool event_renamed(struct script_state *state, const struct declare_set *set,
                   const struct event_type *type, struct text payload)
{
    return may_be_renamed(type) && !has_handler(set, type->name) &&
           try_last_step(state, set, type, payload) == RENAMED;
}

void event_renamed_warn(struct script_state *state,
                        const struct declare_set *set,
                        const struct event_type *type, struct text payload)
{
    if (state->log == NULL || !may_be_renamed(type) ||
        try_last_step(state, set, type, payload) !=
            (has_handler(set, type->name) ? RENAMED : STEP_FAILED))
        return;
    log_write(state->log, LOG_WARN, &(struct log_about){.alike = type->name},
              "event type \"%s\" (%s:%d): an event of revision %d is not "
              "upcast, so handlers of \"%.*s\" will not see it; write revision "
              "%d, or add the type to its own `into` if this is intended",
              type->name, type->file, type->line, type->revision,
              TEXT_ARGS(type->into[0]), type->revision - 1);
}
