#include "driver/db/db.h"

#include "base/memory.h"
#include "driver/db/catalog.h"
#include "driver/db/db_core.h"
#include "driver/db/db_on_commit.h"
#include "driver/db/db_script_limit.h"
#include "driver/db/db_script_watch.h"
#include "driver/db/db_yield.h"
#include "driver/db/url.h"

#include <assert.h>

/* --- connection ---------------------------------------------------------- */

static void renew(struct db_renewal renewal, const char *url,
                  struct buffer *out)
{
    if (renewal.fn != NULL)
        renewal.fn(renewal.arg, url, out);
    else
        buffer_append_string(out, url);
}

enum status db_open(const struct db_options *options, struct db **db,
                    struct diag *diag)
{
    const struct db_driver *driver = NULL;
    struct db_options renewed = *options;
    struct buffer url = BUFFER_EMPTY;
    struct db_session *session;
    enum status status;

    *db = NULL;
    status = db_core_driver(options->url, &driver, diag);
    if (status != STATUS_OK)
        return status;
    assert(driver != NULL);
    renew(options->renewal, options->url, &url);
    renewed.url = url.data;
    status = driver->connect(&renewed, &session, diag);
    buffer_free(&url);
    if (status != STATUS_OK)
        return status;
    *db = mem_alloc(sizeof(**db));
    (*db)->driver = driver;
    (*db)->dialect = driver->dialect(session);
    (*db)->session = session;
    (*db)->busy_timeout = options->busy_timeout;
    (*db)->failed_tag = -1;
    (*db)->renewal = options->renewal;
    buffer_append_string(&(*db)->url, options->url);
    db_url_mask(options->url, &(*db)->url_shown);
    return STATUS_OK;
}

enum status db_scratch(const char *url, struct buffer *scratch,
                       struct diag *diag)
{
    const struct db_driver *driver = NULL;
    enum status status = db_core_driver(url, &driver, diag);

    if (status != STATUS_OK)
        return status;
    assert(driver != NULL);
    if (driver->scratch != NULL)
        return driver->scratch(url, scratch, diag);
    buffer_append_string(scratch, url);
    return STATUS_OK;
}

enum status db_scratch_drop(const char *url, struct diag *diag)
{
    const struct db_driver *driver = NULL;
    enum status status = db_core_driver(url, &driver, diag);

    if (status != STATUS_OK)
        return status;
    assert(driver != NULL);
    return driver->scratch != NULL ? driver->scratch(url, NULL, diag)
                                   : STATUS_OK;
}

void db_close(struct db *db)
{
    if (db == NULL)
        return;
    (void)!db_core_clear(db, NULL);
    db_rollback(db);
    if (db->session != NULL)
        db->driver->disconnect(db->session);
    ddl_wait_free(&db->ddl_wait);
    traits_free(db);
    queue_free(&db->queue);
    db_on_commit_cancel(db, 0);
    mem_free(db->pending_commit.tags);
    buffer_free(&db->url);
    buffer_free(&db->url_shown);
    mem_free(db);
}

void db_use_catalog(struct db *db, const struct catalog *catalog)
{
    db->catalog = catalog;
}

const struct catalog *db_catalog(const struct db *db)
{
    return db->catalog;
}

const struct db_sql *db_sql_of(const struct db *db, enum sql_statement name)
{
    assert(db->catalog != NULL);
    return catalog_sql(db->catalog, name);
}

const struct db_sql *db_resolve(const struct db *db,
                                struct db_statement statement)
{
    return statement.sql != NULL ? statement.sql
                                 : db_sql_of(db, statement.name);
}

void db_check_reopened(struct db *db,
                       enum status (*check)(void *arg, struct diag *diag),
                       void *arg)
{
    db->check = check;
    db->check_arg = arg;
}

enum status db_reopen(struct db *db, struct diag *diag)
{
    struct buffer url = BUFFER_EMPTY;
    struct diag unseen;
    enum status status;

    diag = diag != NULL ? diag : &unseen;
    db_core_ended(db);
    db_core_lose(db);
    renew(db->renewal, db->url.data, &url);
    /* A spec only pretends that the connection is lost. */
    status = db->vouched && db->driver->renew != NULL &&
                     db->driver->renew(db->session, diag) == STATUS_OK
                 ? STATUS_OK
                 : db->driver->reconnect(db->session, url.data, diag);
    buffer_free(&url);
    db->lost = false;
    if (status == STATUS_OK && db->check != NULL &&
        db->check(db->check_arg, diag) != STATUS_OK)
        status = diag->status = STATUS_UNAVAILABLE;
    if (status != STATUS_OK)
        db_core_lost(db, diag);
    return status;
}

enum status db_lose(struct db *db, struct diag *diag)
{
    diag = db_core_diag(db, diag);
    diag->status = STATUS_LOST;
    db_core_lost(db, diag);
    return STATUS_LOST;
}

const char *db_dialect(const struct db *db)
{
    return db->dialect->name;
}

unsigned db_abilities(const struct db *db)
{
    return db->dialect->can;
}

enum status db_backup(struct db *db, const char *suffix, struct buffer *path,
                      struct diag *diag)
{
    return db->driver->backup != NULL
               ? db->driver->backup(db->session, suffix, path, diag)
               : STATUS_OK;
}

void db_wal_growth(struct db *db, struct buffer *out)
{
    if (db->session != NULL && db->driver->wal_growth != NULL)
        db->driver->wal_growth(db->session, out);
}

enum status db_check_writable(struct db *db, struct diag *diag)
{
    enum status status;

    diag = db_core_diag(db, diag);
    status = db_core_prepare(db, diag);
    if (status == STATUS_OK)
        status = db->driver->check_writable(db->session, diag);
    return db_core_record_status(db, status, diag);
}

bool db_is_fenced(const struct db *db)
{
    return db->lost && strncmp(db->lost_why.message, DRIVER_READ_ONLY,
                               strlen(DRIVER_READ_ONLY)) == 0;
}

uint64_t db_server_id(const struct db *db)
{
    return db->driver->server_id != NULL ? db->driver->server_id(db->session)
                                         : 0;
}

const char *db_url_shown(const struct db *db)
{
    return db->url_shown.data;
}

int64_t db_round_trips(const struct db *db)
{
    return db->driver->round_trips(db->session);
}

void db_deadline(struct db *db, int64_t at_us)
{
    db->deadline = at_us;
    db_script_watch_begin(db, at_us);
    db->driver->deadline(db->session, at_us);
}

enum status db_lock_wait(struct db *db, enum db_wait wait, struct diag *diag)
{
    const char *text;
    struct db_sql sql;

    if (db->driver->lock_wait == NULL || wait == db->lock_wait)
        return STATUS_OK;
    db->lock_wait = wait;
    text = db->driver->lock_wait(db->session, wait);
    if (text == NULL || !db->in_transaction)
        return STATUS_OK;
    sql = db_sql_make(text_of(text), DB_HOST);
    return db_write(db, DB_BIND(&sql), diag);
}

bool db_is_lock_timeout(const struct diag *diag)
{
    return diag->status == STATUS_CONFLICT &&
           strcmp(diag->constraint, DB_LOCK_TIMEOUT) == 0;
}

void db_yield(struct db *db, enum db_wait wait)
{
    db->yield = wait;
}

static bool has_sequences(const struct db *db)
{
    return (db_abilities(db) & DB_CAN_SEQUENCE) != 0;
}

enum status db_yield_begin(struct db *db, struct diag *diag)
{
    if (db->yield == DB_WAIT_USUAL || !has_sequences(db))
        return db_yield_counter(db, false, diag);
    db->lock_wait = DB_WAIT_USUAL; /* the default for each transaction */
    return db_lock_wait(db, db->yield, diag);
}

enum status db_yield_counter(struct db *db, bool held, struct diag *diag)
{
    if (db->yield == DB_WAIT_USUAL || has_sequences(db))
        return STATUS_OK;
    return db_lock_wait(db, held ? DB_WAIT_NONE : DB_WAIT_USUAL, diag);
}

bool db_yields(const struct db *db)
{
    return db->yield != DB_WAIT_USUAL &&
           (has_sequences(db) || db->lock_wait == DB_WAIT_NONE);
}

const char *db_missing_table(const struct db *db)
{
    return db->missing;
}

bool db_take_malformed(struct db *db)
{
    bool malformed = db->malformed;

    db->malformed = false;
    return malformed;
}

int64_t db_failed_tag(const struct db *db)
{
    return db->failed_tag;
}

/* --- statements ---------------------------------------------------------- */

enum status db_execute(struct db *db, struct db_statement statement,
                       int64_t *affected, struct diag *diag)
{
    return db_core_run(db, db_resolve(db, statement), statement.params,
                       statement.nparams, NULL, affected,
                       db_core_diag(db, diag));
}

/* --- queue --------------------------------------------------------------- */

static enum status may_queue(struct db *db, struct diag *diag)
{
    enum status status = db_core_ready(db, diag);

    if (status == STATUS_OK && !db->in_transaction)
        return db_core_outside("a statement was queued", diag);
    db_core_writes(db);
    return status;
}

enum status db_queue(struct db *db, struct db_statement statement,
                     int64_t expect, int64_t tag, struct diag *diag)
{
    enum status status = may_queue(db, diag);

    if (status == STATUS_OK)
        queue_statement(&db->queue, db_resolve(db, statement), statement.params,
                        statement.nparams, expect, tag);
    return status;
}

enum status db_write(struct db *db, struct db_statement statement,
                     struct diag *diag)
{
    return db_queue(db, statement, DB_ANY_ROWS, -1, diag);
}

enum status db_queue_bulk(struct db *db, enum db_bulk what,
                          const struct db_table *table,
                          const struct db_value *values, size_t nrows,
                          int64_t tag, struct diag *diag)
{
    enum status status = may_queue(db, diag);

    if (status == STATUS_OK && nrows > 0)
        queue_bulk(&db->queue, what, table, values, nrows, tag);
    return status;
}

enum status db_flush(struct db *db, int64_t *failed_tag, struct diag *diag)
{
    enum status status = db_guard_is_alone(db)
                             ? db_core_clear(db, db_core_diag(db, diag))
                             : db_core_prepare(db, db_core_diag(db, diag));

    if (failed_tag != NULL)
        *failed_tag = db->failed_tag;
    return status;
}

/* --- other operations ----------------------------------------------------- */

/* Separates the callback's failure from the database's. Only the latter fails
 * the transaction. */
struct lookup_call {
    db_lookup_fn fn;
    void *arg;
    struct db *db;
    bool refused;
};

static enum status lookup_row(void *arg, size_t index, struct db_rows *row,
                              struct diag *diag)
{
    struct lookup_call *call = arg;
    enum status status;

    row->db = call->db;
    status = call->fn(call->arg, index, row, diag);
    call->refused = status != STATUS_OK;
    if (status == STATUS_OK && row->mismatch)
        status = db_rows_mismatch_error(row, diag);
    return status;
}

/* Sends the queue and the lookup in one round trip. */
static enum status lookup_behind(struct db *db, const struct db_table *table,
                                 const struct text *keys, size_t nkeys,
                                 struct lookup_call *call, struct diag *diag)
{
    const struct db_queued *items = db->queue.items;
    size_t count = db->queue.count;
    size_t failed = count;
    const bool limited = db_script_limit_begin(db);
    enum status status = db->driver->lookup_behind(db->session, items, count,
                                                   &failed, table, keys, nkeys,
                                                   lookup_row, call, diag);

    db_script_limit_end(db, limited);
    db_core_sent(db, failed, status, diag);
    return status;
}

enum status db_lookup(struct db *db, const struct db_table *table,
                      const struct text *keys, size_t nkeys, db_lookup_fn fn,
                      void *arg, struct diag *diag)
{
    struct lookup_call call = {.fn = fn, .arg = arg, .db = db};
    bool along = db->driver->lookup_behind != NULL && nkeys > 0 &&
                 db->queue.count > 0;
    enum meter_item phase;
    enum status status;

    diag = db_core_diag(db, diag);
    status = along ? db_core_clear(db, diag) : db_core_prepare(db, diag);
    if (status != STATUS_OK || nkeys == 0)
        return status;
    phase = db_meter_begin(db);
    if (along)
        status = lookup_behind(db, table, keys, nkeys, &call, diag);
    else
        status = db->driver->lookup(db->session, table, keys, nkeys, lookup_row,
                                    &call, diag);
    db_meter_end(db, phase, status, diag);
    return call.refused ? status : db_core_record_status(db, status, diag);
}

enum status db_script(struct db *db, struct text script, enum db_origin origin,
                      struct diag *diag)
{
    enum status status;

    diag = db_core_diag(db, diag);
    status = db_core_prepare(db, diag);
    if (status == STATUS_OK)
        status = ddl_wait_begin(db, script, diag);
    if (status != STATUS_OK)
        return status;
    traits_expire(db);
    status = db->driver->script(db->session, script, origin, diag);
    ddl_wait_end(db, script, status, diag);
    db_core_blame(origin, status, diag);
    return db_core_record_status(db, status, diag);
}
