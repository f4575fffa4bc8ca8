/*
 * Copies a trace of MOONTIDE_FAILURE_TRACES. The page has the row's id and
 * reason, and then the trace's reason_hash and text.
 */
#include "store/migration/conversions.h"
#include "store/migration/old_trace.h"

enum status convert_stack_trace(struct migration_page *page,
                                struct db_rows *row, struct diag *diag)
{
    const char *reason = arena_string(migration_arena(page),
                                      db_get_text(row, 1));
    const struct db_value id = db_uuid(db_get_uuid(row, 0));

    (void)diag;
    if (db_get_int64(row, 2) == old_trace_hash(reason))
        migration_write(
            page, "trace",
            (struct db_value[]){id, db_text_value(db_get_text(row, 3))}, 2);
    return STATUS_OK;
}
