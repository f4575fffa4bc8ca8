#include "driver/db/db.h"

#include "driver/db/db_core.h"
#include "driver/db/db_on_commit.h"
#include "driver/db/db_queue_query.h"
#include "driver/db/db_yield.h"

enum begin { BEGIN_READ, BEGIN_WRITE, BEGIN_OVERLAPPING, BEGIN_SCHEMA };

static enum status driver_begin(struct db *db, enum begin what,
                                struct diag *diag)
{
    const enum meter_item phase = db_meter_begin(db);
    enum status status = what == BEGIN_SCHEMA &&
                                 db->driver->begin_schema != NULL
                             ? db->driver->begin_schema(db->session, diag)
                             : db->driver->begin(db->session,
                                                 what != BEGIN_READ, diag);

    db_meter_end(db, phase, status, diag);
    return status;
}

static enum status begin(struct db *db, enum begin what, struct diag *diag)
{
    enum status status;

    diag = db_core_diag(db, diag);
    if (db->in_transaction)
        return db_core_record_status(
            db,
            diag_set(diag, STATUS_PERMANENT, "a transaction is already open"),
            diag);
    db->missing[0] = '\0';
    status = what == BEGIN_OVERLAPPING ? db_core_ready(db, diag)
                                       : db_core_clear(db, diag);
    if (status == STATUS_OK)
        status = driver_begin(db, what, diag);
    if (status == STATUS_OK)
        db->in_transaction = true;
    return db_core_record_status(db, status, diag);
}

enum status db_begin(struct db *db, struct diag *diag)
{
    enum status status = begin(db, BEGIN_WRITE, diag);

    if (status != STATUS_OK)
        return status;
    status = db_yield_begin(db, diag);
    if (status != STATUS_OK)
        db_rollback(db);
    return status;
}

enum status db_begin_overlapping(struct db *db, struct diag *diag)
{
    return begin(db, BEGIN_OVERLAPPING, diag);
}

enum status db_begin_read(struct db *db, struct diag *diag)
{
    return begin(db, BEGIN_READ, diag);
}

enum status db_begin_schema(struct db *db, struct diag *diag)
{
    return begin(db, BEGIN_SCHEMA, diag);
}

enum status db_end(struct db *db, enum status status, struct diag *diag)
{
    if (status == STATUS_OK)
        return db_commit(db, NULL, diag);
    db_rollback(db);
    return status;
}

void db_rollback(struct db *db)
{
    if (!db->in_transaction) {
        queue_clear(&db->queue);
        return;
    }
    if (!db->lost) {
        const enum meter_item phase = db_meter_begin(db);
        struct diag why = {0};

        if (!db->driver->rollback(db->session, &why))
            db_core_lost(db, db->doomed ? &db->failure : &why);
        db_meter_end(db, phase, STATUS_OK, NULL);
    }
    db_core_ended(db);
}

enum status db_fail(struct db *db, struct diag *diag)
{
    return db_core_record_status(db, diag->status, diag);
}

bool db_in_transaction(const struct db *db)
{
    return db->in_transaction;
}

/* --- savepoints ---------------------------------------------------------- */

/* The deadline applies to a script's statements and must not interrupt a
 * savepoint command. */
typedef enum status (*savepoint_fn)(struct db_session *session, int depth,
                                    struct diag *diag);

static enum status run_savepoint(struct db *db, savepoint_fn fn, int depth,
                                 struct diag *diag)
{
    const enum meter_item phase = db_meter_begin(db);
    enum status status;

    if (db->deadline != 0)
        db->driver->deadline(db->session, 0);
    status = fn(db->session, depth, diag);
    db_meter_end(db, phase, status, diag);
    if (db->deadline != 0)
        db->driver->deadline(db->session, db->deadline);
    return status;
}

enum status db_savepoint(struct db *db, struct diag *diag)
{
    enum status status;

    diag = db_core_diag(db, diag);
    if (!db->in_transaction && !db->lost)
        return db_core_outside("savepoint", diag);
    status = db_core_prepare(db, diag);
    if (status != STATUS_OK)
        return status;
    status = run_savepoint(db, db->driver->savepoint, db->depth + 1, diag);
    if (status == STATUS_OK)
        db->depth++;
    return db_core_record_status(db, status, diag);
}

enum status db_flush_statements(struct db *db, struct diag *diag)
{
    return db_queue_has_statements(db) ? db_flush(db, NULL, diag)
                                       : db_core_ready(db, diag);
}

enum status db_savepoint_queue(struct db *db, struct diag *diag)
{
    enum status status;

    if (db->driver->behind == NULL || !db->in_transaction)
        return db_savepoint(db, diag);
    status = db_core_ready(db, diag);
    if (status == STATUS_OK)
        queue_step(&db->queue, DB_STEP_SAVEPOINT, ++db->depth);
    return status;
}

static void leave(struct db *db)
{
    if (db->written_depth == db->depth--)
        db->written_depth--;
    db_on_commit_release(db);
}

/* The index of the innermost savepoint in the queue, or the queue's length. */
static size_t find_unsent(const struct db *db)
{
    for (size_t i = db->queue.count; i > 0; i--)
        if (db->queue.items[i - 1].step == DB_STEP_SAVEPOINT &&
            db->queue.items[i - 1].count == (size_t)db->depth)
            return i - 1;
    return db->queue.count;
}

enum status db_release_queue(struct db *db, struct diag *diag)
{
    enum status status;

    if (db->driver->behind == NULL || db->depth == 0)
        return db_release(db, diag);
    status = db_core_ready(db, diag);
    if (status != STATUS_OK)
        return status;
    if (find_unsent(db) + 1 == db->queue.count)
        db->queue.count--;
    else
        queue_step(&db->queue, DB_STEP_RELEASE, db->depth);
    leave(db);
    return STATUS_OK;
}

bool db_is_beyond_savepoints(const struct db *db)
{
    return db->broken || (db->doomed && db->depth == 0);
}

/* Leaves room for the savepoints of one more message. */
#define WRITTEN_MAX 56

bool db_is_crowded(const struct db *db)
{
    return db->written >= WRITTEN_MAX &&
           (db_abilities(db) & DB_COUNTS_SAVEPOINTS) != 0;
}

static enum status undo(struct db *db, struct diag *diag)
{
    const size_t unsent = find_unsent(db);

    if (unsent < db->queue.count) {
        db->queue.count = unsent;
        return STATUS_OK;
    }
    queue_clear(&db->queue);
    return run_savepoint(db, db->driver->rollback_to, db->depth, diag);
}

enum status db_rollback_to(struct db *db, struct diag *diag)
{
    bool was_doomed = db->doomed;
    enum status status;

    diag = db_core_diag(db, diag);
    if (db->lost)
        return db_core_ready(db, diag);
    if (db->depth == 0)
        return db_core_outside("rollback to a savepoint", diag);
    if (db->broken)
        return db_core_ready(db, diag);
    status = undo(db, diag);
    if (status != STATUS_OK) {
        /* It is now unknown which savepoints remain. */
        db->broken = true;
        /* Keep an earlier failure, which is more useful than "no such
         * savepoint". */
        (void)db_core_record_status(db, status, diag);
        return was_doomed ? db_core_ready(db, diag) : status;
    }
    /* A failed transaction cannot set savepoints, so the failure came after the
     * innermost savepoint and is now undone. */
    db->doomed = false;
    db->failed_tag = -1;
    db->doomed_by_race = false;
    db_on_commit_cancel(db, db->depth);
    leave(db);
    return STATUS_OK;
}

int db_savepoints(const struct db *db)
{
    return db->depth;
}

enum status db_rollback_to_depth(struct db *db, int savepoints,
                                 struct diag *diag)
{
    enum status status = STATUS_OK;

    while (status == STATUS_OK && db->depth > savepoints)
        status = db_rollback_to(db, diag);
    return status;
}

enum status db_release(struct db *db, struct diag *diag)
{
    enum status status;

    diag = db_core_diag(db, diag);
    status = db_core_prepare(db, diag);
    if (status != STATUS_OK)
        return status;
    if (db->depth == 0)
        return db_core_outside("release of a savepoint", diag);
    status = run_savepoint(db, db->driver->release, db->depth, diag);
    if (status == STATUS_OK)
        leave(db);
    else
        db->broken = true;
    return db_core_record_status(db, status, diag);
}

enum status db_release_to_depth(struct db *db, int savepoints,
                                struct diag *diag)
{
    enum status status = STATUS_OK;

    while (status == STATUS_OK && db->depth > savepoints)
        status = db_release(db, diag);
    return status;
}
