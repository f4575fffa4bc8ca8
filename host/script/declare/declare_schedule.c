#include "script/declare/declare_schedule.h"

#include "base/clock.h"
#include "script/vm/lua_call.h"

static struct schedule_declaration take_schedule(const struct declare_build *b)
{
    const char *missed = declare_text(b, "missed").data;
    struct schedule_declaration schedule = {
        .name = declare_text(b, "name").data,
        .renamed_from = declare_text(b, "former_name").data,
        .file = declare_text(b, "file").data,
        .line = (int)declare_integer(b, b->at, "line"),
        .timing = declare_text(b, "timing").data,
        .warning = declare_text(b, "warning").data,
        .type = declare_text(b, "emit").data,
        .key = declare_text(b, "event_key").data,
        .payload = declare_text(b, "payload"),
        .missed = SCHEDULE_ONCE,
        .skips_overlap = strcmp(declare_text(b, "overlap").data, "skip") == 0,
        .next = declare_function(b, "next"),
    };
    struct digest digest;

    if (strcmp(missed, "all") == 0)
        schedule.missed = SCHEDULE_ALL;
    else if (strcmp(missed, "skip") == 0)
        schedule.missed = SCHEDULE_SKIP;
    digest_begin(&digest);
    digest_text(&digest, text_of(schedule.name));
    digest_text(&digest, text_of(schedule.timing));
    digest_text(&digest, text_of(schedule.type));
    digest_text(&digest, text_of(schedule.key));
    digest_text(&digest, schedule.payload);
    digest_text(&digest, text_of(missed));
    if (schedule.skips_overlap) /* other schedules keep their stored digests */
        digest_text(&digest, TEXT_LITERAL("overlap"));
    digest_end(&digest, schedule.digest);
    return schedule;
}

void declare_schedules(struct declare_build *b, int at)
{
    struct schedule_declaration *items;
    size_t count;

    lua_getfield(b->L, at, "schedules");
    count = lua_objlen(b->L, -1);
    items = arena_alloc(b->set->arena, count * sizeof(*items) + 1);
    for (size_t i = 0; i < count; i++) {
        lua_rawgeti(b->L, -1, (int)i + 1);
        b->at = lua_gettop(b->L);
        items[i] = take_schedule(b);
        lua_pop(b->L, 1);
    }
    lua_pop(b->L, 1);
    b->set->schedules = (struct schedule_declarations){items, count};
}

struct search {
    int function;
    int64_t time; /* microseconds: the argument, and then the result */
};

static int enter_next(lua_State *L)
{
    struct search *search = lua_touserdata(L, 1);
    int64_t seconds = search->time / CLOCK_SECOND -
                      (search->time % CLOCK_SECOND < 0);

    lua_rawgeti(L, LUA_REGISTRYINDEX, search->function);
    lua_pushnumber(L, (lua_Number)seconds);
    lua_call(L, 1, 1);
    search->time = (int64_t)lua_tonumber(L, -1) * CLOCK_SECOND;
    if (lua_isnil(L, -1) || search->time > CLOCK_MAX)
        search->time = CLOCK_MAX;
    return 0;
}

enum status declare_schedule_next(struct script_state *state,
                                  const struct schedule_declaration *schedule,
                                  int64_t after, int64_t *next,
                                  struct diag *diag)
{
    struct search search = {schedule->next, after};
    struct lua_failure failure;

    if (lua_call_setup(state, enter_next, &search, &failure) != LUA_CALL_OK)
        return diag_set(diag, STATUS_FAILED,
                        "cannot compute the next due time: %s",
                        failure.message);
    *next = search.time;
    return STATUS_OK;
}
