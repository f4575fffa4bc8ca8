#include "front/kit/test_publisher.h"

#include "feature/outbox/host_outbox.h"
#include "feature/outbox/publishing.h"
#include "front/kit/core_module.h"
#include "front/kit/test_host.h"
#include "script/call/publish_call.h"

struct test_sent {
    const char *publisher;
    struct cloudevent event;
};

struct test_fault {
    const char *publisher;
    const char *type; /* type of the messages that fail; NULL: any type */
    int times;
    bool outage;
};

static struct connector_result record(void *self, const char *name,
                                      const struct cloudevent *event,
                                      struct arena *arena)
{
    struct test_publisher *publisher = self;

    (void)arena;
    for (size_t i = 0; i < publisher->nfaults; i++) {
        struct test_fault *fault = &publisher->faults[i];

        if (fault->times <= 0 || strcmp(fault->publisher, name) != 0 ||
            (fault->type != NULL &&
             !text_equal(text_of(fault->type), event->type)))
            continue;
        fault->times--;
        return (struct connector_result){
            .outcome = fault->outage ? CONNECTOR_OUTAGE : CONNECTOR_REJECTED,
            .error = "failure asked for by the test",
        };
    }
    publisher->sent = arena_grow(&publisher->arena, publisher->sent,
                                 publisher->nsent, sizeof(*publisher->sent));
    publisher->sent[publisher->nsent++] = (struct test_sent){
        arena_string(&publisher->arena, text_of(name)),
        sender_copy_event(&publisher->arena, *event),
    };
    return (struct connector_result){.outcome = CONNECTOR_SENT};
}

void test_publisher_init(struct test_publisher *publisher)
{
    *publisher = (struct test_publisher){
        .function = {.send = record, .self = publisher, .immediate = true},
    };
}

void test_publisher_free(struct test_publisher *publisher)
{
    arena_free(&publisher->arena);
}

static const char *check_publisher(lua_State *L, const struct test_host *host)
{
    const char *name = luaL_checkstring(L, 2);

    if (publishers_find(script_publishers(host->app.script), text_of(name)) ==
        NULL)
        luaL_error(L, "no publisher is called \"%s\"", name);
    return name;
}

/* host:sent([publisher]) -> list of messages */
static int method_sent(lua_State *L)
{
    const struct test_host *host = core_module_host(L, 1);
    const char *name = lua_isnoneornil(L, 2) ? NULL : check_publisher(L, host);
    int count = 0;

    lua_newtable(L);
    for (size_t i = 0; i < host->publisher.nsent; i++) {
        const struct test_sent *sent = &host->publisher.sent[i];

        if (name != NULL && strcmp(name, sent->publisher) != 0)
            continue;
        publish_call_push(L, &sent->event);
        lua_pushstring(L, sent->publisher);
        lua_setfield(L, -2, "publisher");
        lua_rawseti(L, -2, ++count);
    }
    return 1;
}

/* host:fail_publisher(publisher, type, times, outage) */
static int method_fail_publisher(lua_State *L)
{
    struct test_host *host = core_module_host(L, 1);
    struct test_publisher *publisher = &host->publisher;
    struct arena *arena = &publisher->arena;
    const struct test_fault fault = {
        arena_string(arena, text_of(check_publisher(L, host))),
        arena_string(arena, text_of(luaL_optstring(L, 3, NULL))),
        luaL_optint(L, 4, 1),
        lua_toboolean(L, 5) != 0,
    };

    publisher->faults = arena_grow(arena, publisher->faults, publisher->nfaults,
                                   sizeof(fault));
    publisher->faults[publisher->nfaults++] = fault;
    return 0;
}

/* host:relaying(on): sets whether later runs relay messages */
static int method_relaying(lua_State *L)
{
    struct test_host *host = core_module_host(L, 1);
    struct application *app = &host->app;
    struct diag diag;

    if (host->host != NULL)
        host_outbox_reopen(host->host);
    app->stages_only = !lua_toboolean(L, 2);
    host->settings.outbox_relay = true;
    app->outbox.hlc = &app->hlc;
    if (!app->stages_only &&
        publishing_inspect(app, app->script, &diag) != STATUS_OK)
        return luaL_error(L, "%s", diag.message);
    return 0;
}

void test_publisher_register(lua_State *L)
{
    static const luaL_Reg methods[] = {
        {"sent", method_sent},
        {"fail_publisher", method_fail_publisher},
        {"relaying", method_relaying},
        {NULL, NULL},
    };

    luaL_register(L, NULL, methods);
}
