#include "feature/erasure/copies/erasure_calls.h"

#include "app/call_connection.h"
#include "sql_statements.h"

static enum status warn(struct erasure_work *work, struct db *db,
                        const char *name, struct diag *diag)
{
    struct erasure_entry entry = {
        .place = "call-keys",
        .table = work->app->settings->names.table[TABLE_CALL_KEYS],
        .name = name,
        .reason = "digests of HTTP requests could confirm a guessed request; "
                  "later calls delete them after 30 days"};
    bool found;
    const enum status status = db_query_int64(db, SQL(ERASURE_CALL_KEYS),
                                              &entry.count, &found, diag);

    if (status == STATUS_OK && entry.count > 0)
        erasure_report_add(work->report, &work->report->warnings, &entry,
                           TEXT_NONE);
    return status;
}

static void warn_of_file(struct erasure_work *work)
{
    static const struct erasure_entry unread = {
        .place = "call-keys",
        .name = ".calls.db",
        .reason = "the file cannot be read, and may hold digests of HTTP "
                  "requests; delete it if it is damaged"};
    const struct effects_connection second = call_connection_of(work->app);
    struct db *file = NULL;
    struct diag ignored; /* a damaged file must not prevent the erasure */

    if (second.apart &&
        (second.open(second.arg, false, &file, &ignored) != STATUS_OK ||
         (file != NULL &&
          warn(work, file, unread.name, &ignored) != STATUS_OK)))
        erasure_report_add(work->report, &work->report->warnings, &unread,
                           TEXT_NONE);
    db_close(file);
}

enum status erasure_calls_warn(struct erasure_work *work, struct diag *diag)
{
    if (work->nevent_ids == 0)
        return STATUS_OK;
    warn_of_file(work);
    return warn(work, work->app->db, NULL, diag);
}
