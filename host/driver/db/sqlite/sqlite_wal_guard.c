#include "driver/db/sqlite/sqlite_wal_guard.h"

#include "base/memory.h"

#include <stdbool.h>
#include <stdint.h>

#define FIXED_VERSION 3051003

/* The -shm file's format, from https://sqlite.org/walformat.html. Each restart
 * of the log changes the salt. */
#define REGION_SIZE     32768
#define SALT_WORD       8
#define WRITE_LOCK      0
#define CHECKPOINT_LOCK 1
#define FIRST_READ_LOCK 3

struct guard {
    sqlite3_io_methods methods; /* first, so that the file leads to the guard */
    const sqlite3_io_methods *inner;
    bool checkpoints; /* the connection holds CHECKPOINT_LOCK */
    uint64_t salt;    /* from before the checkpoint read the log's length */
};

static uint64_t read_salt(const struct guard *guard, sqlite3_file *file)
{
    volatile void *region = NULL;
    const volatile uint32_t *words;

    guard->inner->xShmBarrier(file);
    (void)guard->inner->xShmMap(file, 0, REGION_SIZE, 0, &region);
    words = region;
    return words != NULL
               ? (uint64_t)words[SALT_WORD] << 32 | words[SALT_WORD + 1]
               : 0;
}

/* A writer restarts the log only while it shares FIRST_READ_LOCK, and a
 * checkpoint holds that lock alone while it copies. If the lock is busy, SQLite
 * ends the checkpoint without copying. */
static int lock_shared_memory(sqlite3_file *file, int lock, int count,
                              int flags)
{
    struct guard *guard = (struct guard *)file->pMethods;
    const int code = guard->inner->xShmLock(file, lock, count, flags);
    const bool taken = (flags & SQLITE_SHM_LOCK) != 0;

    if (code != SQLITE_OK || count != 1 || !(flags & SQLITE_SHM_EXCLUSIVE))
        return code;
    if (lock == CHECKPOINT_LOCK)
        guard->checkpoints = taken;
    if (!guard->checkpoints || !taken)
        return SQLITE_OK;
    if (lock == CHECKPOINT_LOCK || lock == WRITE_LOCK)
        guard->salt = read_salt(guard, file);
    if (lock != FIRST_READ_LOCK || read_salt(guard, file) == guard->salt)
        return SQLITE_OK;
    (void)guard->inner->xShmLock(file, lock, 1,
                                 SQLITE_SHM_UNLOCK | SQLITE_SHM_EXCLUSIVE);
    return SQLITE_BUSY;
}

static int close_file(sqlite3_file *file)
{
    struct guard *guard = (struct guard *)file->pMethods;

    file->pMethods = guard->inner;
    mem_free(guard);
    return file->pMethods->xClose(file);
}

void sqlite_wal_guard_install(sqlite3 *handle)
{
    sqlite3_file *file = NULL;
    struct guard *guard;

    if (sqlite3_libversion_number() >= FIXED_VERSION)
        return;
    (void)sqlite3_file_control(handle, "main", SQLITE_FCNTL_FILE_POINTER,
                               &file);
    /* A database in memory has no methods, and version 1 has no log. */
    if (file == NULL || file->pMethods == NULL ||
        file->pMethods->iVersion < 2 || file->pMethods->xShmMap == NULL)
        return;
    guard = mem_alloc(sizeof(*guard));
    guard->inner = file->pMethods;
    guard->methods = *guard->inner;
    guard->methods.xShmLock = lock_shared_memory;
    guard->methods.xClose = close_file;
    file->pMethods = &guard->methods;
}
