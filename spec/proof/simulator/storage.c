#include "storage.h"

#include "chance.h"
#include "fault.h"
#include "json_functions.h"
#include "node.h"
#include "observer.h"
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

static void declared_version(sqlite3_context *context, int count,
                             sqlite3_value **args)
{
    const char *version = node_declared_version(
        task_process()->worker, (const char *)sqlite3_value_text(args[0]));

    (void)count;
    sqlite3_result_text(context, version, -1, NULL);
}

static void is_reloading(sqlite3_context *context, int count,
                         sqlite3_value **args)
{
    const struct node_worker *worker = task_process()->worker;

    (void)count, (void)args;
    sqlite3_result_int(context, worker != NULL &&
                                    (worker->deploys ||
                                     attempt_slot_is_reloading(&worker->slot)));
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

/* The application and the triggers in rules.sql call these functions. */
static int add_functions(sqlite3 *db, char **error,
                         const sqlite3_api_routines *api)
{
    (void)error, (void)api;
    if (!json_functions_add(db) ||
        sqlite3_create_function(db, "lease_taken", 1, SQLITE_UTF8, NULL,
                                lease_taken, NULL, NULL) != SQLITE_OK ||
        sqlite3_create_function(db, "handling", 2, SQLITE_UTF8, NULL, handling,
                                NULL, NULL) != SQLITE_OK ||
        sqlite3_create_function(db, "serve", 4, SQLITE_UTF8, NULL, serve, NULL,
                                NULL) != SQLITE_OK ||
        sqlite3_create_function(db, "is_calm", 0, SQLITE_UTF8, NULL, is_calm,
                                NULL, NULL) != SQLITE_OK ||
        sqlite3_create_function(db, "is_reloading", 0, SQLITE_UTF8, NULL,
                                is_reloading, NULL, NULL) != SQLITE_OK ||
        sqlite3_create_function(db, "declared_version", 1, SQLITE_UTF8, NULL,
                                declared_version, NULL, NULL) != SQLITE_OK)
        return SQLITE_ERROR;
    return sqlite3_create_function(db, "current_instance", 0, SQLITE_UTF8, NULL,
                                   current_instance, NULL, NULL);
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
