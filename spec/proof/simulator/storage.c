#include "storage.h"

#include "chance.h"
#include "database.h"
#include "fault.h"
#include "files.h"
#include "json_functions.h"
#include "node.h"
#include "observer.h"
#include "referee.h"
#include "task.h"
#include "trace.h"

#include <malloc.h>
#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#define JULIAN_1970_MS INT64_C(210866760000000)
#define HEAP_STEP      (64 << 20)

static int current_time(sqlite3_vfs *vfs, sqlite3_int64 *julian_ms)
{
    (void)vfs;
    *julian_ms = JULIAN_1970_MS + clock_now(NULL) / MILLISECOND;
    return SQLITE_OK;
}

static int randomness(sqlite3_vfs *vfs, int size, char *bytes)
{
    (void)vfs;
    chance_fill(bytes, (size_t)size);
    return size;
}

static void current_instance(sqlite3_context *context, int count,
                             sqlite3_value **args)
{
    (void)count, (void)args;
    sqlite3_result_text(context, task_process()->instance, -1, NULL);
}

static void current_transaction(sqlite3_context *context, int count,
                                sqlite3_value **args)
{
    (void)count, (void)args;
    sqlite3_result_int(context, database_transaction());
}

static void running_release(sqlite3_context *context, int count,
                            sqlite3_value **args)
{
    (void)count, (void)args;
    sqlite3_result_int(context, node_running_release(task_process()->worker));
}

static void release_of(sqlite3_context *context, int count,
                       sqlite3_value **args)
{
    (void)count;
    sqlite3_result_int(
        context, files_release_of((const char *)sqlite3_value_text(args[0])));
}

/* offered(release, origin, accepts) */
static void offered(sqlite3_context *context, int count, sqlite3_value **args)
{
    (void)context, (void)count;
    referee_judge_offer(sqlite3_value_int(args[0]),
                        (const char *)sqlite3_value_text(args[1]),
                        sqlite3_value_int(args[2]) != 0);
}

static void deployment_reached(sqlite3_context *context, int count,
                               sqlite3_value **args)
{
    (void)context, (void)count;
    fault_deployment_reached((const char *)sqlite3_value_text(args[0]));
}

static void lease_taken(sqlite3_context *context, int count,
                        sqlite3_value **args)
{
    (void)context, (void)count;
    fault_lease_taken((const char *)sqlite3_value_text(args[0]));
}

static void handling(sqlite3_context *context, int count, sqlite3_value **args)
{
    (void)context, (void)count;
    fault_handling(sqlite3_value_int(args[0]), sqlite3_value_int(args[1]));
}

/* serve(action, n, step, id) adds a request to the ledger of calls.sql. */
static void serve(sqlite3_context *context, int count, sqlite3_value **args)
{
    const char *action = (const char *)sqlite3_value_text(args[0]);

    (void)context, (void)count;
    if (strcmp(action, "call") != 0)
        trace_count(strcmp(action, "undo") == 0 ? "compensated result"
                                                : "compensated unknown call");
    observer_record("INSERT INTO served VALUES (NULL, %Q, %d, %Q, %Q)", action,
                    sqlite3_value_int(args[1]), sqlite3_value_text(args[2]),
                    sqlite3_value_text(args[3]));
}

static void is_calm(sqlite3_context *context, int count, sqlite3_value **args)
{
    (void)count, (void)args;
    sqlite3_result_int(context, fault_is_calm());
}

/* The application and the triggers of the rules call these functions. */
static int add_functions(sqlite3 *db, char **error,
                         const sqlite3_api_routines *api)
{
    static const struct {
        const char *name;
        int count;
        void (*run)(sqlite3_context *, int, sqlite3_value **);
    } functions[] = {{"current_instance", 0, current_instance},
                     {"current_transaction", 0, current_transaction},
                     {"running_release", 0, running_release},
                     {"release_of", 1, release_of},
                     {"offered", 3, offered},
                     {"deployment_reached", 1, deployment_reached},
                     {"lease_taken", 1, lease_taken},
                     {"handling", 2, handling},
                     {"serve", 4, serve},
                     {"is_calm", 0, is_calm}};
    int code = json_functions_add(db) ? SQLITE_OK : SQLITE_ERROR;

    (void)error, (void)api;
    for (size_t i = 0;
         code == SQLITE_OK && i < sizeof(functions) / sizeof(*functions); i++)
        code = sqlite3_create_function(db, functions[i].name,
                                       functions[i].count, SQLITE_UTF8, NULL,
                                       functions[i].run, NULL, NULL);
    return code;
}

void storage_open(void)
{
    static sqlite3_vfs vfs;

    /* One thread has all connections, so it needs no mutex or file lock.
     * SQLite's locks between the connections remain. */
    if (sqlite3_config(SQLITE_CONFIG_SINGLETHREAD) != SQLITE_OK ||
        sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0) != SQLITE_OK)
        abort();
    vfs = *sqlite3_vfs_find("unix-excl");
    vfs.xCurrentTimeInt64 = current_time;
    vfs.xRandomness = randomness;
    if (sqlite3_vfs_register(&vfs, true) != SQLITE_OK ||
        sqlite3_auto_extension((void (*)(void))add_functions) != SQLITE_OK)
        abort();
    /* Each temporary table would otherwise grow and shrink the heap. */
    (void)mallopt(M_TOP_PAD, HEAP_STEP);
}
