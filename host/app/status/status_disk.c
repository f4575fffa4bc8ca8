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

static bool is_this_machine(struct text name)
{
    char own[256] = "";

    return gethostname(own, sizeof(own) - 1) == 0 &&
           text_equal(name, text_of(own));
}

struct check {
    struct status_report *report;
    bool measured;
};

static enum status take_disk(void *arg, struct db_rows *row, struct diag *diag)
{
    struct check *check = arg;
    struct status_report *report = check->report;
    const char *path;
    int64_t left;

    (void)diag;
    if (db_is_null(row, 0) ||
        (!db_is_null(row, 2) && !is_this_machine(db_get_text(row, 2))))
        return STATUS_OK;
    check->measured = true;
    path = arena_string(&report->arena, db_get_text(row, 0));
    left = db_is_null(row, 1) ? free_bytes(path) : db_get_int64(row, 1);
    if (left >= FULL_BYTES)
        return STATUS_OK;
    status_word_say(report, true, CODE_DISK_FULL,
                    "the disk of the database is full: %lld KiB are left for "
                    "%s; free some space, and the hosts continue",
                    (long long)(left >> 10), path);
    status_word_classify(report, NULL, 0, NULL);
    return STATUS_OK;
}

void status_disk_check(const struct status_reading *reading)
{
    static const enum sql_statement ways[] = {SQL_STATUS_DISK,
                                              SQL_STATUS_DISK_PLUGIN};
    struct status_report *report = reading->report;
    struct db *db = reading->app->db;
    struct check check = {.report = report};
    enum status status = STATUS_OK;
    struct diag why;

    for (size_t i = 0; i < sizeof(ways) / sizeof(*ways); i++)
        if (status == STATUS_OK && !check.measured &&
            catalog_raw(db_dialect(db), ways[i]).data != NULL)
            status = db_rows_each(db, DB_BIND(ways[i]), take_disk, &check,
                                  &why);
    if (status != STATUS_UNAVAILABLE)
        return;
    status_word_say(report, true, CODE_DISK_FULL,
                    "the disk of the database is full or failing: %s; free "
                    "some space, and the hosts continue",
                    why.message);
    status_word_classify(report, NULL, 0,
                         arena_string(&report->arena, text_of(why.message)));
}
