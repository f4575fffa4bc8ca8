#include "crash.h"

#include "observer.h"
#include "task.h"
#include "trace.h"

#include <lauxlib.h>

/* Earlier numbers pass, so that the fatal one has neighbours on both sides. */
#define LOWEST_FATAL 4

static struct {
    const char *site;
    int number; /* 0 until the first crash */
} fatal;

void crash_at(const char *site)
{
    fatal.site = site;
}

static int crash(lua_State *L)
{
    const int number = luaL_checkint(L, 2);

    if (strcmp(luaL_checkstring(L, 1), fatal.site) != 0 ||
        (fatal.number == 0 ? number < LOWEST_FATAL : number != fatal.number))
        return 0;
    fatal.number = number;
    trace_count("crash in a script");
    trace_log("FAULT in the %s of number %d", fatal.site, number);
    observer_record("INSERT INTO faults VALUES ('fatal');"
                    "INSERT INTO crashes VALUES (%Q, %d)",
                    fatal.site, number);
    task_kill_process(task_process());
    task_sleep(0);
    return 0;
}

int crash_module(lua_State *L)
{
    lua_pushcfunction(L, crash);
    return 1;
}
