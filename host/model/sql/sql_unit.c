#include "model/sql/sql_unit.h"

#include "base/backoff.h"
#include "driver/db/db_race.h"

static enum status undo(struct handler_sql *sql, struct db *db, int outside,
                        enum apply_verdict *verdict, struct diag *diag)
{
    enum status status;

    /* Dropped effects keep their memory until the batch ends, and the next
     * message may overflow too. Units that run alone free it each time. */
    *verdict = handler_sql_call_overflowed(sql) ? APPLY_STUCK : APPLY_FAILED;
    if (!handler_sql_call_is_guarded(sql)) {
        if (!handler_sql_call_undo(sql))
            *verdict = APPLY_STUCK;
        return STATUS_OK;
    }
    handler_sql_call_forget(sql);
    status = db_rollback_to_depth(db, outside, diag);
    if (!applier_is_fault(status))
        return status;
    *verdict = APPLY_STUCK; /* a failed statement aborted the transaction */
    return STATUS_OK;
}

enum status sql_unit_run(struct handler_sql *sql, struct db *db,
                         sql_unit_fn call, void *arg,
                         enum apply_verdict *verdict, struct failure *failure,
                         struct diag *diag)
{
    const int outside = db_savepoints(db);
    enum status status;

    handler_sql_call_begin(sql);
    handler_sql_call_guard(sql);
    status = call(arg, failure, diag);
    *verdict = APPLY_DONE;
    if (status == STATUS_FAILED)
        handler_sql_check_failure(sql, diag);
    if (handler_sql_shared_failure(sql) != NULL) {
        *diag = *handler_sql_shared_failure(sql);
        return applier_is_fault(diag->status) || backoff_helps(diag->status)
                   ? diag->status
                   : (diag->status = STATUS_FAILED);
    }
    if (status == STATUS_OK && db_savepoints(db) > outside + 1)
        status = db_release_to_depth(db, outside + 1, diag);
    if (status == STATUS_OK && handler_sql_call_is_guarded(sql))
        return db_release_queue(db, diag);
    if (status != STATUS_FAILED)
        return status;
    /* If an earlier call may be the cause, the units are repeated alone. */
    if (handler_sql_call_carries(sql) &&
        (db_is_beyond_savepoints(db) ||
         failure_class_is(failure->class, "timeout")))
        return diag_set(diag, STATUS_FAILED, "%s", failure->reason);
    /* Only an immediate append fails at the line of its dispatch. */
    if (db_race_has_failed(db))
        return diag_set(diag, STATUS_FAILED, "%s", failure->reason);
    return undo(sql, db, outside, verdict, diag);
}
