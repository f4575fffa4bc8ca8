#include "app/status/status_growth.h"

#include "app/application.h"
#include "app/status/status_word.h"
#include "sql_statements.h"

#define LARGE_ROWS 1000000

static enum status take_rows(void *arg, struct db_rows *row, struct diag *diag)
{
    (void)diag;
    *(int64_t *)arg = db_get_int64(row, 0);
    return STATUS_OK;
}

static void note(struct application *app, struct status_report *report,
                 enum table_id table, enum sql_statement size,
                 const char *setting)
{
    const struct names *names = &app->settings->names;
    enum table_id like;
    struct diag ignored;
    int64_t rows = 0;

    if (catalog_raw(db_dialect(app->db), size).data != NULL &&
        db_rows_each(app->db, DB_BIND(size), take_rows, &rows, &ignored) ==
            STATUS_OK &&
        rows >= LARGE_ROWS)
        status_word_say(report, false, CODE_TABLE_GROWTH,
                        "table %s has about %lld rows, and keeps finished ones "
                        "for ever; set %s to limit that",
                        names_table(names, table, &like), (long long)rows,
                        setting);
}

void status_growth_note(struct application *app, struct status_report *report)
{
    const struct settings *settings = app->settings;

    if (settings->outbox_relay && settings->outbox_keep_us == 0)
        note(app, report, TABLE_OUTBOX, SQL_OUTBOX_SIZE, "outbox.keep");
    if (settings->jobs_keep_us == 0)
        note(app, report, TABLE_JOBS, SQL_JOB_SIZE, "jobs.keep");
}
