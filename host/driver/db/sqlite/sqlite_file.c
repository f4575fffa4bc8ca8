#include "driver/db/sqlite/sqlite.h"

#include "base/clock.h"
#include "base/memory.h"
#include "base/system.h"
#include "base/telemetry/meter.h"
#include "driver/db/sqlite/sqlite_decimal.h"
#include "driver/db/sqlite/sqlite_exact.h"
#include "driver/db/sqlite/sqlite_wal_guard.h"

#include <errno.h>
#include <sys/stat.h>

#define LOCK_RETRY_US 5000

/* Pause between attempts to get the write lock. A host under load releases the
 * lock only briefly. SQLite's own pauses grow to 100 ms and can miss those
 * moments for seconds. */
#define BUSY_RETRY_US 1000
/* After this many tries, a long transaction must be holding the lock, so retry
 * less often to save CPU. */
#define BUSY_QUICK_TRIES     100
#define BUSY_LONG_TIMEOUT_US 10000

/*
 * The log may grow to 64 MB before a checkpoint. Compared with SQLite's default
 * of 4 MB, that made appends of 500 events 1.7 times as fast. A checkpoint
 * truncates the log to this size, in case a long reader made it grow. A page
 * cache above 16 MB gained nothing and would cost memory.
 */
#define LOG_LIMIT      67108864
#define AS_TEXT(value) #value
#define TEXT_OF(value) AS_TEXT(value)
static const char settings[] = "PRAGMA synchronous = FULL;"
                               "PRAGMA foreign_keys = ON;"
                               "PRAGMA temp_store = MEMORY;"
                               "PRAGMA cache_size = -16384;"
                               "PRAGMA wal_autocheckpoint = 16000;"
                               "PRAGMA journal_size_limit = " TEXT_OF(
                                   LOG_LIMIT) ";";

/* --- the file ------------------------------------------------------------ */

static bool stat_log(const struct db_session *session, struct stat *info)
{
    struct buffer path = BUFFER_EMPTY;
    bool there;

    buffer_printf(&path, "%s-wal", session->path);
    there = stat(path.data, info) == 0;
    buffer_free(&path);
    return there;
}

/*
 * SQLite keeps using a deleted or moved file and reports success. So each
 * transaction checks the file at its start, and a writing one also at its end.
 */
enum status sqlite_file_check(const struct db_session *session,
                              struct diag *diag)
{
    return sqlite_identity_check(&session->identity, diag);
}

/* Explains the cases that SQLite reports as "unable to open database file". */
static enum status check_path(const char *path, bool create, struct diag *diag)
{
    struct stat info;

    if (stat(path, &info) == 0) {
        if (S_ISREG(info.st_mode))
            return STATUS_OK;
        return diag_set(diag, STATUS_UNAVAILABLE,
                        "the database %s cannot be opened: it is not a file",
                        path);
    }
    if (errno != ENOENT)
        return diag_set(diag, STATUS_UNAVAILABLE,
                        "the database %s cannot be opened: %s", path,
                        strerror(errno));
    if (!create)
        return diag_set(diag, STATUS_UNAVAILABLE,
                        "there is no database file %s", path);
    return STATUS_OK;
}

static enum status check_folder(const char *path, struct diag *diag)
{
    const char *slash = strrchr(path, '/');
    struct stat info;
    char *folder;
    int result;

    if (slash == NULL || slash == path)
        return STATUS_OK;
    folder = mem_copy_text(path, (size_t)(slash - path));
    result = stat(folder, &info);
    if (result != 0)
        (void)diag_set(diag, STATUS_UNAVAILABLE,
                       "the database %s cannot be opened: the folder %s: %s",
                       path, folder, strerror(errno));
    mem_free(folder);
    return result == 0 ? STATUS_OK : STATUS_UNAVAILABLE;
}

/* --- opening ------------------------------------------------------------- */

static enum status run_setting(struct db_session *session, const char *text,
                               struct diag *diag)
{
    int code = sqlite3_exec(session->handle, text, NULL, NULL, NULL);

    return code == SQLITE_OK ? STATUS_OK : sqlite_error(session, code, diag);
}

enum status sqlite_file_open(struct db_session *session, bool create,
                             struct diag *diag)
{
    int flags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_NOMUTEX;
    enum status status = STATUS_OK;
    int code;

    if (!session->memory)
        status = check_folder(session->path, diag);
    if (status == STATUS_OK && !session->memory)
        status = check_path(session->path, create, diag);
    if (status != STATUS_OK)
        return status;
    if (create || session->memory)
        flags |= SQLITE_OPEN_CREATE;
    code = sqlite3_open_v2(session->path, &session->handle, flags, NULL);
    if (code == SQLITE_OK)
        code = sqlite_head_register(session->handle);
    if (code == SQLITE_OK)
        code = sqlite_decimal_register(session->handle);
    if (code == SQLITE_OK)
        code = sqlite_exact_register(session->handle);
    if (code != SQLITE_OK) {
        status = sqlite_error_open(
            session->path, code,
            session->handle != NULL ? sqlite3_system_errno(session->handle) : 0,
            diag);
        (void)sqlite3_close(session->handle);
        session->handle = NULL;
    } else {
        sqlite_wal_guard_install(session->handle);
    }
    return status;
}

static bool answer_is(struct db_session *session, const char *question,
                      const char *wanted)
{
    sqlite3_stmt *handle = NULL;
    bool equal = false;

    if (sqlite3_prepare_v2(session->handle, question, -1, &handle, NULL) ==
            SQLITE_OK &&
        sqlite3_step(handle) == SQLITE_ROW) {
        const char *answer = (const char *)sqlite3_column_text(handle, 0);

        equal = answer != NULL && strcmp(answer, wanted) == 0;
    }
    sqlite3_finalize(handle);
    return equal;
}

/* Retries, because SQLite does not wait when two hosts create the same file at
 * once. */
static enum status switch_to_log(struct db_session *session, struct diag *diag)
{
    int64_t until = clock_monotonic() + session->busy_timeout;
    enum status status;

    do {
        status = run_setting(session, "PRAGMA journal_mode = WAL", diag);
        if (status != STATUS_CONFLICT || clock_monotonic() >= until)
            return status;
        system_sleep(LOCK_RETRY_US);
    } while (true);
}

static enum status use_log(struct db_session *session, struct diag *diag)
{
    enum status status;

    if (session->memory || session->read_only ||
        answer_is(session, "PRAGMA journal_mode", "wal"))
        return STATUS_OK;
    status = switch_to_log(session, diag);
    if (status != STATUS_OK)
        return status;
    if (!answer_is(session, "PRAGMA journal_mode", "wal"))
        return diag_set(diag, STATUS_PERMANENT,
                        "%s: a write-ahead log cannot be used there (a network "
                        "file system?); put the file on a local disk",
                        session->path);
    return STATUS_OK;
}

static int wait_for_lock(void *arg, int tries)
{
    struct db_session *session = arg;
    int64_t now = clock_monotonic();
    enum meter_item phase;

    if (tries == 0)
        session->busy_until = now + session->busy_timeout;
    if (now >= session->busy_until)
        return 0;
    phase = meter_enter(session->meter, METER_LOCKS);
    system_sleep(tries < BUSY_QUICK_TRIES ? BUSY_RETRY_US
                                          : BUSY_LONG_TIMEOUT_US);
    meter_enter(session->meter, phase);
    return 1;
}

/* --- the log's size ------------------------------------------------------ */

/* Whether the write-ahead log exceeds twice its limit. One long host
 * transaction may briefly exceed the limit itself. */
static bool log_is_long(const struct db_session *session, struct stat *info)
{
    return !session->memory && stat_log(session, info) &&
           info->st_size >= 2 * (off_t)LOG_LIMIT;
}

/* Truncates the log, because other programs' writers set no size limit. It does
 * not wait for readers or writers. */
static void cut_log(struct db_session *session)
{
    (void)sqlite3_busy_handler(session->handle, NULL, NULL);
    (void)sqlite3_wal_checkpoint_v2(session->handle, "main",
                                    SQLITE_CHECKPOINT_TRUNCATE, NULL, NULL);
    (void)sqlite3_busy_handler(session->handle, wait_for_lock, session);
}

int64_t sqlite_file_wal_percent(struct db_session *session, bool trim)
{
    struct stat info;

    if (session->memory || session->handle == NULL)
        return 0;
    if (trim && !session->read_only &&
        sqlite_file_check(session, &(struct diag){0}) == STATUS_OK)
        cut_log(session);
    return stat_log(session, &info) ? info.st_size * 100 / LOG_LIMIT : 0;
}

void sqlite_file_wal_growth(struct db_session *session, struct buffer *out)
{
    struct stat info;

    if (!log_is_long(session, &info))
        return;
    if (!session->in_transaction && !session->read_only)
        cut_log(session);
    if (!log_is_long(session, &info))
        return;
    buffer_printf(out,
                  "%s-wal has grown to %lld MiB (the limit is %d MiB): another "
                  "program has a long read transaction open, which keeps all "
                  "new writes in that file; end that transaction (`fuser %s` "
                  "lists the processes that have the database open). A slow "
                  "declared query has the same effect until it ends",
                  session->path, (long long)info.st_size >> 20, LOG_LIMIT >> 20,
                  session->path);
}

/* --- settings ------------------------------------------------------------ */

/* Reads the schema first, which detects a file that is not a database. */
enum status sqlite_file_configure(struct db_session *session, struct diag *diag)
{
    enum status status;

    (void)sqlite3_extended_result_codes(session->handle, 1);
    (void)sqlite3_busy_handler(session->handle, wait_for_lock, session);
    (void)sqlite3_db_config(session->handle,
                            SQLITE_DBCONFIG_ENABLE_LOAD_EXTENSION, 0, NULL);
    (void)sqlite3_db_config(session->handle, SQLITE_DBCONFIG_DEFENSIVE, 1,
                            NULL);
    status = run_setting(session, "SELECT count(*) FROM sqlite_schema", diag);
    if (status == STATUS_OK)
        status = use_log(session, diag);
    if (status == STATUS_OK)
        status = run_setting(session, settings, diag);
    if (status == STATUS_OK && session->read_only)
        status = run_setting(session, "PRAGMA query_only = ON", diag);
    /* Read again, because the journal mode may just have changed. */
    if (status == STATUS_OK)
        status = run_setting(session, "SELECT count(*) FROM sqlite_schema",
                             diag);
    if (status != STATUS_OK)
        return status;
    if (!session->read_only &&
        sqlite3_db_readonly(session->handle, "main") == 1)
        return sqlite_error(session, SQLITE_READONLY, diag);
    (void)sqlite3_set_authorizer(session->handle, sqlite_cache_authorize,
                                 session);
    /* Another file may have taken the path since the previous connection. */
    status = sqlite_identity_same(&session->identity, diag);
    if (status == STATUS_OK && !session->memory)
        sqlite_identity_record(&session->identity, session->path);
    return status;
}
