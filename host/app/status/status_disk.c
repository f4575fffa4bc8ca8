#include "app/status/status_disk.h"

#include "app/status/status_word.h"
#include "sql_statements.h"

#include <sys/statvfs.h>
#include <unistd.h>

/* Less room than this holds hardly one more transaction. */
#define FULL_BYTES (INT64_C(256) << 10)

static int64_t free_bytes(const char *path)
{
    struct statvfs disk;

    /* Some network and virtual file systems report no size. */
    if (statvfs(path, &disk) != 0 || disk.f_blocks == 0)
        return INT64_MAX;
    return (int64_t)((geteuid() == 0 ? disk.f_bfree : disk.f_bavail) *
                     disk.f_frsize);
}

static enum status take_disk(void *arg, struct db_rows *row, struct diag *diag)
{
    struct status_report *report = arg;
    const char *path;
    int64_t left;

    (void)diag;
    if (db_is_null(row, 0))
        return STATUS_OK;
    path = arena_string(&report->arena, db_get_text(row, 0));
    left = db_is_null(row, 1) ? free_bytes(path) : db_get_int64(row, 1);
    if (left >= FULL_BYTES)
        return STATUS_OK;
    status_word_say(report, true,
                    "the disk of the database is full: %lld KiB are left for "
                    "%s; free some space, and the hosts continue",
                    (long long)(left >> 10), path);
    status_word_classify(report, "disk_full", NULL, 0, NULL);
    return STATUS_OK;
}

void status_disk_check(const struct status_reading *reading)
{
    struct status_report *report = reading->report;
    struct db *db = reading->app->db;
    struct diag why;

    if (catalog_raw(db_dialect(db), SQL_STATUS_DISK).data == NULL ||
        db_rows_each(db, SQL(STATUS_DISK), take_disk, report, &why) !=
            STATUS_UNAVAILABLE)
        return;
    status_word_say(report, true,
                    "the disk of the database is full or failing: %s; free "
                    "some space, and the hosts continue",
                    why.message);
    status_word_classify(report, "disk_full", NULL, 0,
                         arena_string(&report->arena, text_of(why.message)));
}
