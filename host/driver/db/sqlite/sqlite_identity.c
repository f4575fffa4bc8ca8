#include "driver/db/sqlite/sqlite_identity.h"

#include "base/buffer.h"
#include "base/clock.h"
#include "base/memory.h"
#include "base/system.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#define RETRY_US 2000

#define HEADER_WRITE_VERSION 18 /* offset in the database file */
#define VERSION_WAL          2

static const char *const SUFFIXES[SQLITE_PARTS] = {"", "-wal", "-shm"};

/* --- the known files ----------------------------------------------------- */

static void forget(struct sqlite_known_file *file)
{
    if (file->path != NULL)
        (void)close(file->pin);
    mem_free(file->path);
    *file = (struct sqlite_known_file){0};
}

void sqlite_identity_record(struct sqlite_identity *identity, const char *path)
{
    for (size_t i = 0; i < SQLITE_PARTS; i++) {
        struct buffer name = BUFFER_EMPTY;
        struct stat info;
        int pin;

        forget(&identity->files[i]);
        buffer_printf(&name, "%s%s", path, SUFFIXES[i]);
        /* Use O_PATH, because closing any other kind of descriptor would drop
         * SQLite's locks on the file. */
        pin = open(name.data, O_PATH | O_CLOEXEC);
        if (pin >= 0 && fstat(pin, &info) == 0) {
            identity->files[i] = (struct sqlite_known_file){
                name.data, pin, info.st_dev, info.st_ino};
            continue;
        }
        if (pin >= 0)
            (void)close(pin);
        buffer_free(&name);
    }
}

void sqlite_identity_free(struct sqlite_identity *identity)
{
    for (size_t i = 0; i < SQLITE_PARTS; i++)
        forget(&identity->files[i]);
}

enum place { PLACE_SAME, PLACE_EMPTY, PLACE_OTHER };

/* Determines whether the file's path now has the same file, another file or
 * none. */
static enum place place_of(const struct sqlite_known_file *file)
{
    struct stat info;

    if (file->path == NULL)
        return PLACE_SAME;
    if (stat(file->path, &info) != 0)
        return PLACE_EMPTY;
    return info.st_ino == file->inode && info.st_dev == file->device
               ? PLACE_SAME
               : PLACE_OTHER;
}

static bool is_deleted(const struct sqlite_known_file *file)
{
    struct stat info;

    return file->path != NULL && fstat(file->pin, &info) == 0 &&
           info.st_nlink == 0;
}

static enum status gone(const struct sqlite_known_file *file, struct diag *diag)
{
    return diag_set(diag, STATUS_UNAVAILABLE,
                    "the database file %s was moved, deleted or replaced "
                    "while it was open; put it back where it was (the "
                    "database, its -wal and its -shm are all needed)",
                    file->path);
}

/* Refuses a replaced database file while the old -wal or -shm remains, because
 * SQLite would apply the old log to the new file. */
static enum status check_leftovers(const struct sqlite_identity *identity,
                                   struct diag *diag)
{
    const char *path = identity->files[SQLITE_PART_MAIN].path;

    for (size_t i = SQLITE_PART_WAL; i < SQLITE_PARTS; i++) {
        const struct sqlite_known_file *file = &identity->files[i];

        if (file->path != NULL && place_of(file) == PLACE_SAME)
            return diag_set(diag, STATUS_UNAVAILABLE,
                            "the database file %s was replaced, but its -wal "
                            "and -shm files belong to the previous one; put "
                            "that file back, or remove both to use the new one",
                            path);
    }
    return STATUS_OK;
}

enum status sqlite_identity_check(const struct sqlite_identity *identity,
                                  struct diag *diag)
{
    for (size_t i = 0; i < SQLITE_PARTS; i++) {
        const enum place place = place_of(&identity->files[i]);

        if (i == SQLITE_PART_MAIN && place == PLACE_OTHER &&
            check_leftovers(identity, diag) != STATUS_OK)
            return STATUS_UNAVAILABLE;
        if (place != PLACE_SAME)
            return gone(&identity->files[i], diag);
    }
    return STATUS_OK;
}

enum status sqlite_identity_same(const struct sqlite_identity *identity,
                                 struct diag *diag)
{
    const struct sqlite_known_file *file = &identity->files[SQLITE_PART_MAIN];

    if (place_of(file) != PLACE_OTHER)
        return STATUS_OK;
    return diag_set(diag, STATUS_PERMANENT,
                    "the file %s was replaced after it was opened; restart to "
                    "use the new file",
                    file->path);
}

/* --- a new connection ---------------------------------------------------- */

/* Returns the suffix of the first missing -wal or -shm file, or NULL. */
static const char *missing_suffix(const char *path)
{
    struct buffer name = BUFFER_EMPTY;
    const char *missing = NULL;

    for (size_t i = SQLITE_PART_WAL; i < SQLITE_PARTS && missing == NULL; i++) {
        buffer_clear(&name);
        buffer_printf(&name, "%s%s", path, SUFFIXES[i]);
        if (access(name.data, F_OK) != 0)
            missing = SUFFIXES[i];
    }
    buffer_free(&name);
    return missing;
}

/* In WAL mode, a connection keeps a shared lock on the file until it closes. */
static bool has_other_wal_user(sqlite3 *handle)
{
    sqlite3_file *file = NULL;
    unsigned char version = 0;
    int code;

    (void)sqlite3_file_control(handle, "main", SQLITE_FCNTL_FILE_POINTER,
                               &file);
    if (file == NULL || file->pMethods == NULL ||
        file->pMethods->xRead(file, &version, 1, HEADER_WRITE_VERSION) !=
            SQLITE_OK ||
        version != VERSION_WAL)
        return false;
    code = file->pMethods->xLock(file, SQLITE_LOCK_SHARED);
    if (code == SQLITE_OK)
        code = file->pMethods->xLock(file, SQLITE_LOCK_EXCLUSIVE);
    (void)file->pMethods->xUnlock(file, SQLITE_LOCK_NONE);
    return code == SQLITE_BUSY;
}

/* A connection that is opening or closing briefly holds the lock while the -wal
 * or -shm is missing, so retry until the timeout. */
enum status sqlite_identity_await_complete(sqlite3 *handle, int64_t timeout_us,
                                           struct diag *diag)
{
    const char *path = sqlite3_db_filename(handle, "main");
    const int64_t until = clock_monotonic() + timeout_us;
    const char *missing;

    if (path == NULL || path[0] == '\0')
        return STATUS_OK;
    while ((missing = missing_suffix(path)) != NULL &&
           has_other_wal_user(handle)) {
        if (clock_monotonic() >= until)
            return diag_set(diag, STATUS_BUSY,
                            "%s is locked by another program, and %s%s is "
                            "missing; put that file back if it was moved, or "
                            "stop the other program",
                            path, path, missing);
        system_sleep(RETRY_US);
    }
    return STATUS_OK;
}

/* --- replacing a connection ---------------------------------------------- */

static enum status save_deleted_wal(const struct sqlite_known_file *wal,
                                    sqlite3 *handle, struct diag *diag)
{
    struct stat info;

    if (fstat(wal->pin, &info) == 0 && info.st_size == 0)
        return STATUS_OK; /* another connection has checkpointed the -wal */
    if (stat(wal->path, &info) == 0 && info.st_size > 0)
        return diag_set(diag, STATUS_PERMANENT,
                        "%s was replaced while it was open, so recent commits "
                        "may be lost; run PRAGMA integrity_check, and restore "
                        "a backup if it fails",
                        wal->path);
    if (sqlite3_wal_checkpoint_v2(handle, "main", SQLITE_CHECKPOINT_TRUNCATE,
                                  NULL, NULL) != SQLITE_OK)
        return diag_set(diag, STATUS_UNAVAILABLE,
                        "%s was deleted while it was open, and its commits are "
                        "not saved yet (%s); keep this process running",
                        wal->path, sqlite3_errmsg(handle));
    return STATUS_OK;
}

enum status sqlite_identity_save_wal(const struct sqlite_identity *identity,
                                     sqlite3 *handle, struct diag *diag)
{
    const struct sqlite_known_file *files = identity->files;
    const enum place database = place_of(&files[SQLITE_PART_MAIN]);

    if (database == PLACE_OTHER)
        return check_leftovers(identity, diag);
    if (database == PLACE_EMPTY)
        return gone(&files[SQLITE_PART_MAIN], diag);
    for (size_t i = SQLITE_PART_WAL; i < SQLITE_PARTS; i++)
        if (place_of(&files[i]) != PLACE_SAME && !is_deleted(&files[i]))
            return gone(&files[i], diag);
    if (!is_deleted(&files[SQLITE_PART_WAL]))
        return STATUS_OK;
    return save_deleted_wal(&files[SQLITE_PART_WAL], handle, diag);
}

void sqlite_identity_release(struct sqlite_identity *identity, sqlite3 *handle)
{
    const enum place wal = place_of(&identity->files[SQLITE_PART_WAL]);
    const enum place shm = place_of(&identity->files[SQLITE_PART_SHM]);

    /* Skip the checkpoint on close if the -wal or -shm may be another
     * connection's. If there is no file at the -wal's path, the checkpoint must
     * run to save the log's commits. */
    if (handle != NULL &&
        (wal == PLACE_OTHER || (wal == PLACE_SAME && shm != PLACE_SAME)))
        (void)sqlite3_db_config(handle, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1,
                                NULL);
    forget(&identity->files[SQLITE_PART_WAL]);
    forget(&identity->files[SQLITE_PART_SHM]);
}
