/* A checkpoint of the host loses nothing if another writer restarts the log at
 * the worst moment, whatever the version of SQLite. */
#include "db_support.h"

#include "driver/db/db_long_read.h"

#include <sys/stat.h>

#define ROWS 40 /* of a page each */

/* SQLite calls xUnfetch right after a checkpoint has read the log's length, if
 * another connection has written meanwhile. */
static struct {
    sqlite3_io_methods methods;
    const sqlite3_io_methods *inner;
    sqlite3 *writer;
    const char *interruption;
} race;

static void write_sql(const char *sql)
{
    assert_int_equal(sqlite3_exec(race.writer, sql, NULL, NULL, NULL),
                     SQLITE_OK);
}

static int interrupt(sqlite3_file *file, sqlite3_int64 offset, void *page)
{
    const char *sql = race.interruption;

    race.interruption = NULL;
    if (sql != NULL)
        write_sql(sql);
    return race.inner->xUnfetch(file, offset, page);
}

static int watch_file(sqlite3 *handle, char **error, const void *routines)
{
    sqlite3_file *file = NULL;

    (void)error;
    (void)routines;
    sqlite3_file_control(handle, "main", SQLITE_FCNTL_FILE_POINTER, &file);
    race.inner = file->pMethods;
    race.methods = *race.inner;
    race.methods.xUnfetch = interrupt;
    file->pMethods = &race.methods;
    return SQLITE_OK;
}

static void fill(const char *table, int rows)
{
    char sql[96];

    snprintf(sql, sizeof(sql), "INSERT INTO %s VALUES (zeroblob(3000))", table);
    for (int i = 0; i < rows; i++)
        write_sql(sql);
}

/* Leaves a log that is completely copied, so that the next commit restarts it.
 */
static void prepare_race(struct fixture *f)
{
    run(f, "CREATE TABLE filling (a BLOB)");
    run(f, "CREATE TABLE kept (a BLOB)");
    db_close(f->db);
    f->db = NULL;
    sqlite3_auto_extension((void (*)(void))watch_file);
    f->db = fixture_connect(f);
    sqlite3_reset_auto_extension();
    assert_int_equal(sqlite3_open(f->path, &race.writer), SQLITE_OK);
    write_sql("PRAGMA wal_autocheckpoint = 0; PRAGMA synchronous = OFF");
    (void)number(f, "PRAGMA wal_checkpoint(PASSIVE)"); /* prepares it */
    fill("filling", ROWS);
    write_sql("PRAGMA wal_checkpoint(PASSIVE)");
}

static void assert_nothing_is_lost(struct fixture *f)
{
    assert_null(race.interruption);
    fill("filling", 2 * ROWS);
    write_sql("PRAGMA wal_checkpoint(TRUNCATE)");
    assert_int_equal(sqlite3_close(race.writer), SQLITE_OK);
    db_close(f->db);
    f->db = NULL;
    f->db = fixture_connect(f);
    assert_int_equal(number(f, "SELECT count(*) FROM kept"), 1);
    assert_int_equal(number(f, "SELECT count(*) FROM filling"), 3 * ROWS);
}

/* The checkpoint after a commit has this mode. */
static void a_passive_checkpoint_loses_no_commit(void **state)
{
    struct fixture *f = *state;

    prepare_race(f);
    race.interruption = "INSERT INTO kept VALUES (1)";
    (void)number(f, "PRAGMA wal_checkpoint(PASSIVE)");
    assert_nothing_is_lost(f);
}

static void trimming_the_log_beside_a_writer_loses_no_commit(void **state)
{
    struct fixture *f = *state;

    prepare_race(f);
    write_sql("BEGIN IMMEDIATE");
    race.interruption = "INSERT INTO kept VALUES (1); COMMIT";
    (void)db_long_read_log(f->db, true);
    assert_nothing_is_lost(f);
}

static void a_checkpoint_after_a_restart_copies_the_log(void **state)
{
    struct fixture *f = *state;
    struct stat info;
    char log[128];

    prepare_race(f);
    fill("kept", 1);
    (void)db_long_read_log(f->db, true);
    snprintf(log, sizeof(log), "%s-wal", f->path);
    assert_int_equal(stat(log, &info), 0);
    assert_int_equal(info.st_size, 0);
    assert_nothing_is_lost(f);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        with_database(a_passive_checkpoint_loses_no_commit),
        with_database(trimming_the_log_beside_a_writer_loses_no_commit),
        with_database(a_checkpoint_after_a_restart_copies_the_log),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
