#include "driver/db/db_core.h"

#include "driver/db/db_on_commit.h"
#include "driver/db/db_script_limit.h"
#include "driver/db/db_script_watch.h"

/* --- the end of a call ------------------------------------------------------
 */

#define LOST "the connection to the database is lost"

static enum status say_lost(const struct db *db, struct diag *diag)
{
    const char *why = db->lost_why.message;

    if (why[0] == '\0')
        return diag_set(diag, STATUS_LOST, LOST);
    if (strncmp(why, LOST, strlen(LOST)) == 0)
        return diag_set(diag, STATUS_LOST, "%s", why);
    return diag_set(diag, STATUS_LOST, LOST ": %s", why);
}

enum status db_core_ready(struct db *db, struct diag *diag)
{
    if (db->guard.failed) {
        if (diag != NULL)
            *diag = db->guard.failure;
        return db->guard.failure.status;
    }
    if (db->lost)
        return say_lost(db, diag);
    if (db->doomed) {
        if (diag != NULL)
            *diag = db->failure;
        return db->failure.status;
    }
    return STATUS_OK;
}

void db_core_lost(struct db *db, const struct diag *why)
{
    if (db->lost)
        return;
    db->lost = true;
    db->lost_why = why != NULL ? *why : (struct diag){0};
}

void db_core_blame(enum db_origin origin, enum status status, struct diag *diag)
{
    if (status != STATUS_PERMANENT || diag->blame != BLAME_UNKNOWN)
        return;
    if (origin == DB_SCRIPT || origin == DB_SCRIPT_READ)
        diag->blame = diag->denied ? BLAME_GRANT : BLAME_SCRIPT;
    else if (diag->denied || diag->malformed)
        diag->blame = BLAME_HOST;
}

enum status db_core_record_status(struct db *db, enum status status,
                                  struct diag *diag)
{
    if (status == STATUS_OK)
        return STATUS_OK;
    if (db->race_failed && status == STATUS_UNIQUE) {
        const struct diag clash = *diag;

        status = diag_set(
            diag, STATUS_CONFLICT,
            "another writer appended the same row at the same time "
            "(%s); run the transaction again",
            clash.constraint);
    }
    db->race_failed = false;

    status = db_script_watch_judge(db, status, diag);
    db_core_blame(DB_HOST, status, diag);
    db_patience_record(db, diag);
    if (status == STATUS_LOST)
        db_core_lost(db, diag);
    if (status == STATUS_PERMANENT) /* a table may have been altered */
        traits_expire(db);
    if (status == STATUS_PERMANENT && diag->constraint[0] != '\0')
        memcpy(db->missing, diag->constraint, sizeof(db->missing));
    db->malformed |= status == STATUS_PERMANENT && diag->malformed;
    if (db->in_transaction && !db->doomed) {
        db->doomed = true;
        db->failure = *diag;
        db->failure.status = status;
    }
    return status;
}

struct diag *db_core_diag(struct db *db, struct diag *diag)
{
    return diag != NULL ? diag : &db->unseen;
}

/* Servers do not always name the table of a bulk statement. */
static void item_failed(struct db *db, const struct db_queued *item,
                        enum status status, struct diag *diag)
{
    db_core_blame(item->bulk ? item->table->origin : item->sql.origin, status,
                  diag);
    if (db->in_transaction && !db->doomed) {
        db->failed_tag = item->race != NULL ? -1 : item->tag;
        db->doomed_by_race = item->race != NULL;
    }
    if (item->race != NULL &&
        (status == STATUS_UNIQUE ||
         (status == STATUS_CONFLICT && !db_is_lock_timeout(diag)))) {
        *item->race = db->race_failed = true;
        db->races_lost++;
    }
    if (item->bulk && status == STATUS_PERMANENT &&
        strstr(diag->message, item->table->name) == NULL)
        (void)diag_append(diag, "; table %s", item->table->name);
}

void db_core_sent(struct db *db, size_t failed, enum status status,
                  struct diag *diag)
{
    if (status != STATUS_OK && failed < db->queue.count)
        item_failed(db, &db->queue.items[failed], status, diag);
    /* It is unknown whether the later savepoint commands have run. */
    for (size_t i = failed; status != STATUS_OK && i < db->queue.count; i++)
        db->broken |= db->queue.items[i].step != DB_STEP_NONE;
    queue_clear(&db->queue);
}

enum status db_core_send(struct db *db, enum db_ending end, struct diag *diag)
{
    const struct db_queued *items = db->queue.items;
    size_t count = db->queue.count;
    size_t failed = count;
    enum meter_item phase;
    enum status status;
    bool limited;

    if (count == 0 && end == DB_END_NONE)
        return STATUS_OK;
    phase = db_meter_begin(db);
    limited = db_script_limit_begin(db);
    status = db->driver->run(db->session, items, count, end, &failed, diag);
    db_script_limit_end(db, limited);
    db_meter_end(db, phase, status, diag);
    db_core_sent(db, failed, status, diag);
    return db_core_record_status(db, status, diag);
}

enum status db_core_prepare(struct db *db, struct diag *diag)
{
    enum status status = db_core_clear(db, diag);

    return status == STATUS_OK ? db_core_send(db, DB_END_NONE, diag) : status;
}

void db_core_writes(struct db *db)
{
    if (db->written_depth < db->depth)
        db->written += db->depth - db->written_depth;
    db->written_depth = db->depth;
}

enum status db_core_run(struct db *db, const struct db_sql *sql,
                        const struct db_value *params, size_t nparams,
                        struct db_rows **rows, int64_t *affected,
                        struct diag *diag)
{
    const bool along = db->driver->behind != NULL && db->queue.count > 0 &&
                       !sql->alone;
    struct db_lead lead = {db->queue.items, db->queue.count, db->queue.count};
    enum meter_item phase;
    bool limited;
    enum status status = along ? db_core_clear(db, diag)
                               : db_core_prepare(db, diag);

    if (status != STATUS_OK)
        return status;
    if (db_patience_check(db, sql, diag) != STATUS_OK)
        return db_core_record_status(db, diag->status, diag);
    db_script_watch_show(db, sql->origin, sql->text);
    if (!sql->reads)
        db_core_writes(db);
    phase = db_meter_begin(db);
    limited = db_script_limit_begin(db);
    if (along)
        status = db->driver->behind(db->session, &lead, sql, params, nparams,
                                    rows, affected, diag);
    else if (rows != NULL)
        status = db->driver->query(db->session, sql, params, nparams, rows,
                                   diag);
    else
        status = db->driver->execute(db->session, sql, params, nparams,
                                     affected, diag);
    db_script_limit_end(db, limited);
    db_meter_end(db, phase, status, diag);
    if (along)
        db_core_sent(db, lead.failed, status, diag);
    if (lead.failed == lead.count)
        db_core_blame(sql->origin, status, diag);
    return db_core_record_status(db, status, diag);
}

enum status db_core_outside(const char *what, struct diag *diag)
{
    return diag_set(diag, STATUS_PERMANENT, "%s outside of a transaction",
                    what);
}

void db_core_ended(struct db *db)
{
    db_on_commit_cancel(db, 0);
    db->in_transaction = false;
    db->depth = db->written_depth = db->written = 0;
    db->doomed = false;
    db->broken = false;
    db->failed_tag = -1;
    db->doomed_by_race = false;
    queue_clear(&db->queue);
    if (db->yield == DB_WAIT_USUAL) /* this sends no statement */
        (void)!db_lock_wait(db, DB_WAIT_USUAL, NULL);
}
