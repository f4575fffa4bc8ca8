#include "base/clock.h"
#include "base/memory.h"
#include "driver/db/db_chain.h"
#include "driver/db/db_core.h"
#include "driver/db/db_on_commit.h"

enum status db_commit(struct db *db, int64_t *failed_tag, struct diag *diag)
{
    enum status status = db_core_clear(db, db_core_diag(db, diag));

    diag = db_core_diag(db, diag);
    if (status == STATUS_OK && !db->in_transaction)
        status = db_core_outside("commit", diag);
    if (status == STATUS_OK)
        status = db_guard_settle(db, diag);
    if (status == STATUS_OK)
        status = db_core_send(db, DB_END_COMMIT, diag);
    /* The server reports only a wrong count of rows. */
    if (status == STATUS_CONFLICT && db->guard.failed)
        status = db_core_ready(db, diag);
    if (failed_tag != NULL)
        *failed_tag = db->failed_tag;
    if (status == STATUS_OK) {
        ddl_wait_committed(&db->ddl_wait);
        db_on_commit_run(db);
        db_core_ended(db);
    } else {
        db_rollback(db);
    }
    return status;
}

/* --- committing without waiting ------------------------------------------- */

/* Saves the tags of the queued statements, because sending empties the
 * queue. */
static void keep_tags(struct db *db)
{
    struct db_pending_commit *pending_commit = &db->pending_commit;

    if (db->queue.count > pending_commit->capacity) {
        pending_commit->capacity = 2 * db->queue.count;
        pending_commit->tags = mem_grow(pending_commit->tags,
                                        pending_commit->capacity,
                                        sizeof(*pending_commit->tags));
    }
    pending_commit->ntags = db->queue.count;
    for (size_t i = 0; i < pending_commit->ntags; i++)
        pending_commit->tags[i] = db->queue.items[i].tag;
}

static void set_out(struct db *db, bool answered)
{
    int64_t left = db->deadline - clock_monotonic();

    db->pending_commit.active = true;
    db->pending_commit.answered = answered;
    db->pending_commit.status = STATUS_OK;
    db->pending_commit.failed_tag = -1;
    db->pending_commit.time = db->deadline == 0 ? 0 : left > 0 ? left : 1;
}

static bool may_leave(const struct db *db)
{
    for (size_t i = 0; i < db->queue.count; i++)
        if (db->queue.items[i].reader.fn != NULL)
            return false;
    return db->guard.open.judge == NULL && db->driver->leaves != NULL &&
           db->driver->leaves(db->session);
}

static enum status queue_text(struct db *db, const char *text,
                              struct diag *diag)
{
    const struct db_sql sql = db_sql_make(text_of(text), DB_HOST);

    return db_write(db, DB_BIND(&sql), diag);
}

/* Where a commit need not be awaited, the server stops at the first error. */
enum status db_chain(struct db *db, struct diag *diag)
{
    enum status status;

    if (!may_leave(db) || db->yield != DB_WAIT_USUAL)
        return db_commit(db, NULL, diag);
    status = queue_text(db, "COMMIT", diag);
    if (status == STATUS_OK)
        status = queue_text(
            db, "START TRANSACTION ISOLATION LEVEL READ COMMITTED", diag);
    if (status != STATUS_OK)
        db_rollback(db);
    return status;
}

enum status db_commit_begin(struct db *db, struct diag *diag)
{
    const bool leave = may_leave(db);
    enum status status;

    diag = db_core_diag(db, diag);
    if (db->pending_commit.active)
        return diag_set(diag, STATUS_PERMANENT,
                        "the result of an earlier commit was never read");
    db->pending_commit.sent_at = clock_monotonic();
    db->pending_commit.ended_at = 0;
    db->pending_commit.account = db->meter != NULL ? db->meter->account : NULL;
    if (!leave || !db->in_transaction) {
        status = db_commit(db, NULL, diag);
        if (status == STATUS_OK)
            set_out(db, true);
        return status;
    }
    status = db_core_ready(db, diag);
    if (status == STATUS_OK) {
        keep_tags(db);
        status = db_core_send(db, DB_END_LEAVE, diag);
    }
    if (status != STATUS_OK) {
        db_rollback(db);
        return status;
    }
    set_out(db, false);
    db_on_commit_hold(db);
    db_core_ended(db);
    return STATUS_OK;
}

/* The pending commit failed, so the transaction that began after it must fail
 * too. */
static void doom_follower(struct db *db)
{
    if (!db->in_transaction || db->doomed)
        return;
    db->doomed = true;
    (void)diag_set(&db->failure, STATUS_CONFLICT,
                   "the previous transaction was not committed");
}

static void wait_for_answer(struct db *db)
{
    struct db_pending_commit *pending_commit = &db->pending_commit;
    size_t failed = pending_commit->ntags;
    struct meter_account *current = meter_switch(db->meter,
                                                 pending_commit->account);
    const enum meter_item phase = db_meter_begin(db);

    /* Use the commit's own time limit, not that of a script that started
     * since. */
    db->driver->deadline(db->session,
                         pending_commit->time == 0
                             ? 0
                             : clock_monotonic() + pending_commit->time);
    pending_commit->status = db->driver->answer(db->session, &failed,
                                                &pending_commit->diag);
    db_meter_end(db, phase, pending_commit->status, &pending_commit->diag);
    meter_switch(db->meter, current);
    db->driver->deadline(db->session, db->deadline);
    pending_commit->answered = true;
    db_on_commit_settle(db, pending_commit->status == STATUS_OK);
    if (pending_commit->status == STATUS_OK)
        return;
    if (failed < pending_commit->ntags)
        pending_commit->failed_tag = pending_commit->tags[failed];
    if (pending_commit->status == STATUS_LOST ||
        !db->driver->rollback(db->session, NULL))
        db_core_lost(db, &pending_commit->diag);
    doom_follower(db);
}

static void note_end(struct db_pending_commit *pending_commit)
{
    if (pending_commit->active && pending_commit->ended_at == 0)
        pending_commit->ended_at = clock_monotonic();
}

int64_t db_commit_duration(const struct db *db)
{
    return db->pending_commit.ended_at - db->pending_commit.sent_at;
}

enum status db_core_clear(struct db *db, struct diag *diag)
{
    if (db->pending_commit.active && !db->pending_commit.answered && !db->lost)
        wait_for_answer(db);
    if (db->lost)
        db_on_commit_settle(db, false);
    if (!db->in_transaction)
        note_end(&db->pending_commit);
    db_patience_apply(db);
    return db_core_ready(db, diag);
}

void db_core_lose(struct db *db)
{
    struct db_pending_commit *pending_commit = &db->pending_commit;

    if (!pending_commit->active || pending_commit->answered)
        return;
    pending_commit->answered = true;
    db_on_commit_settle(db, false);
    pending_commit->status = diag_set(&pending_commit->diag, STATUS_LOST,
                                      "the connection to the database is lost");
}

enum status db_commit_end(struct db *db, int64_t *failed_tag, struct diag *diag)
{
    struct db_pending_commit *pending_commit = &db->pending_commit;

    diag = db_core_diag(db, diag);
    if (!pending_commit->active)
        return db_core_outside("the end of a commit", diag);
    if (!pending_commit->answered && db->lost)
        db_core_lose(db);
    if (!pending_commit->answered)
        wait_for_answer(db);
    note_end(pending_commit);
    pending_commit->active = false;
    if (failed_tag != NULL)
        *failed_tag = pending_commit->failed_tag;
    if (pending_commit->status != STATUS_OK)
        *diag = pending_commit->diag;
    return pending_commit->status;
}
