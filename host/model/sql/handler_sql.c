#include "model/sql/handler_sql.h"

#include "base/memory.h"
#include "driver/db/db_queue_query.h"
#include "driver/db/db_race.h"
#include "driver/db/shape.h"
#include "driver/db/traits.h"
#include "model/sql/sql_words.h"
#include "model/sql/write_list.h"
#include "model/sql/write_order.h"

#include <assert.h>
#include <strings.h>

/* The most that any call so far has done. It only rises. */
enum reach {
    REACH_HOST,    /* it has left all statements to the host */
    REACH_WRITES,  /* it has queued a statement */
    REACH_ALONE,   /* it has asked for a transaction of its own */
    REACH_OUTSIDE, /* it has waited for an effect outside the database */
};

enum transaction {
    TRANSACTION_USABLE,
    TRANSACTION_CALL_FAILED, /* until a rollback to a savepoint */
    TRANSACTION_FAILED,      /* in work for several calls; see `failure` */
};

/* The savepoint of a call. */
enum savepoint {
    SAVEPOINT_NONE,   /* the caller rolls the transaction back */
    SAVEPOINT_WANTED, /* it will be set before the first immediate statement */
    SAVEPOINT_SET,
};

struct batch {
    bool may_write;
    bool queued;    /* a call has used the connection's queue */
    size_t ordered; /* the entries up to here may touch any table */
    enum transaction transaction;
    const struct diag *failure;
};

struct call {
    size_t first; /* index of its first entry */
    enum savepoint savepoint;
    int tries;    /* open savepoints of ctx:try */
    bool carries; /* it has sent the work of earlier calls */
    bool ran;     /* a statement of the call has reached the connection */
    bool wrote;   /* it has sent more than a plain query, or has dispatched */

    bool overflowed; /* it has queued more than its limit */
};

/* The memory of `batch` and `call` is that of `list`. */
struct handler_sql {
    struct db *db;
    struct sql_filter filter;
    struct handler_buffer buffer;
    enum reach reach;
    bool joined;
    bool reorders;    /* a handler has asked to, so upserts are examined */
    int64_t deadline; /* of the connection */
    struct write_list list;
    struct write_order order;
    struct batch batch;
    struct call call;
};

struct handler_sql *handler_sql_new(struct db *db)
{
    struct handler_sql *sql = mem_alloc(sizeof(*sql));

    sql->db = db;
    return sql;
}

void handler_sql_free(struct handler_sql *sql)
{
    if (sql == NULL)
        return;
    write_order_free(&sql->order);
    write_list_free(&sql->list);
    mem_free(sql);
}

void handler_sql_batch_begin(struct handler_sql *sql, bool may_write)
{
    write_list_reset(&sql->list);
    write_order_clear(&sql->order);
    sql->batch = (struct batch){.may_write = may_write};
    sql->call = (struct call){.first = 0};
}

void handler_sql_trim(struct handler_sql *sql)
{
    write_list_trim(&sql->list);
    handler_sql_batch_begin(sql, sql->batch.may_write);
}

struct db *handler_sql_db(const struct handler_sql *sql)
{
    return sql->db;
}

void handler_sql_print_name(const struct handler_sql *sql, const char *name,
                            struct buffer *out)
{
    db_print_name(sql->db, name, out);
}

bool handler_sql_may_write(const struct handler_sql *sql)
{
    return sql->batch.may_write;
}

void handler_sql_deadline(struct handler_sql *sql, int64_t at_us)
{
    if (sql->deadline != 0 || at_us != 0)
        db_deadline(sql->db, at_us);
    sql->deadline = at_us;
}

/* --- calls and their undo ------------------------------------------------- */

static void reach(struct handler_sql *sql, enum reach reach)
{
    if (sql->reach < reach)
        sql->reach = reach;
}

static bool is_usable(const struct handler_sql *sql)
{
    return sql->batch.transaction == TRANSACTION_USABLE;
}

/* A savepoint cannot undo the failure of work for several calls. */
static void set_usable(struct handler_sql *sql, bool usable)
{
    if (sql->batch.transaction != TRANSACTION_FAILED)
        sql->batch.transaction = usable ? TRANSACTION_USABLE
                                        : TRANSACTION_CALL_FAILED;
}

void handler_sql_call_begin(struct handler_sql *sql)
{
    assert(sql->call.tries == 0);
    sql->call = (struct call){.first = sql->list.count};
    sql->filter.refusal = NULL;
    write_order_call_begin(&sql->order);
}

void handler_sql_call_guard(struct handler_sql *sql)
{
    sql->call.savepoint = SAVEPOINT_WANTED;
}

bool handler_sql_call_is_guarded(const struct handler_sql *sql)
{
    return sql->call.savepoint == SAVEPOINT_SET;
}

bool handler_sql_call_carries(const struct handler_sql *sql)
{
    return sql->call.carries;
}

bool handler_sql_may_lock(const struct handler_sql *sql)
{
    return sql->list.count > 0 || sql->call.wrote;
}

enum applier_sharing handler_sql_sharing(const struct handler_sql *sql)
{
    if (sql->reach >= REACH_ALONE)
        return APPLIER_ALONE;
    return sql->reach == REACH_WRITES &&
                   (db_abilities(sql->db) & DB_CAN_MANY_HOSTS) != 0
               ? APPLIER_APART
               : APPLIER_SHARES;
}

void handler_sql_join(struct handler_sql *sql, bool on)
{
    sql->joined = on;
}

enum status handler_sql_require_own(struct handler_sql *sql, struct diag *diag)
{
    reach(sql, REACH_ALONE);
    if (!sql->joined)
        return STATUS_OK;
    return handler_sql_repeat(
        sql,
        diag_set(diag, STATUS_CONFLICT,
                 "the handler starts again in a transaction of its own"),
        diag);
}

bool handler_sql_call_wrote(const struct handler_sql *sql)
{
    return sql->call.wrote;
}

enum status handler_sql_note_effect(struct handler_sql *sql, struct diag *diag)
{
    reach(sql, REACH_OUTSIDE);
    sql->call.wrote = true;
    return db_lock_wait(sql->db, DB_WAIT_USUAL, diag);
}

bool handler_sql_ever_blocked(const struct handler_sql *sql)
{
    return sql->reach == REACH_OUTSIDE;
}

void handler_sql_note_overflow(struct handler_sql *sql)
{
    sql->call.overflowed = true;
}

bool handler_sql_call_overflowed(const struct handler_sql *sql)
{
    return sql->call.overflowed;
}

bool handler_sql_call_undo(struct handler_sql *sql)
{
    if (!is_usable(sql) || sql->call.ran)
        return false;
    handler_sql_call_forget(sql);
    return true;
}

void handler_sql_call_forget(struct handler_sql *sql)
{
    write_list_cut(&sql->list, sql->call.first);
    write_order_call_undo(&sql->order);
    if (sql->batch.ordered > sql->list.count)
        sql->batch.ordered = sql->list.count;
    set_usable(sql, true);
}

/* --- the order against the buffer ----------------------------------------- */

static enum status queue_before(struct handler_sql *sql, struct diag *diag);

void handler_sql_set_buffer(struct handler_sql *sql,
                            struct handler_buffer buffer)
{
    sql->buffer = buffer;
}

static struct handler_commands commands_of(const struct handler_sql *sql)
{
    return sql->buffer.self != NULL ? sql->buffer.commands(sql->buffer.self)
                                    : (struct handler_commands){0, 0, 0};
}

static bool has_commands(const struct handler_sql *sql)
{
    const struct handler_commands commands = commands_of(sql);

    return commands.written < commands.all;
}

static struct write_point all_writes(const struct handler_sql *sql)
{
    return (struct write_point){sql->list.count, commands_of(sql).all};
}

bool handler_sql_may_reorder(struct handler_sql *sql)
{
    sql->reorders = true;
    return sql->call.savepoint != SAVEPOINT_NONE && is_usable(sql) &&
           db_savepoints(sql->db) == (handler_sql_call_is_guarded(sql) ? 1 : 0);
}

bool handler_sql_call_has_unsent(const struct handler_sql *sql)
{
    return sql->list.count > sql->call.first &&
           sql->list.sent < sql->list.count;
}

void handler_sql_note_command(struct handler_sql *sql, bool buffered)
{
    sql->call.wrote = true;
    if (buffered)
        write_order_add(&sql->order, WRITE_COMMAND, all_writes(sql));
}

enum status handler_sql_repeat(struct handler_sql *sql, enum status status,
                               struct diag *diag)
{
    struct diag *kept;

    if (status == STATUS_OK)
        return status;
    diag->status = status;
    if (sql->batch.transaction != TRANSACTION_FAILED) {
        sql->batch.failure = kept = arena_alloc(&sql->list.arena,
                                                sizeof(*kept));
        *kept = *diag;
    }
    sql->batch.transaction = TRANSACTION_FAILED;
    return db_fail(sql->db, diag);
}

const struct diag *handler_sql_shared_failure(const struct handler_sql *sql)
{
    return sql->batch.failure;
}

static enum status write_buffer(struct handler_sql *sql, struct diag *diag)
{
    if (has_commands(sql))
        return queue_before(sql, diag);
    if (sql->buffer.self != NULL)
        sql->buffer.drop(sql->buffer.self);
    return STATUS_OK;
}

enum status handler_sql_flush_buffer(struct handler_sql *sql, struct diag *diag)
{
    enum status status = write_buffer(sql, diag);

    if (status != STATUS_OK)
        return status;
    /* No request may announce a command that then conflicts. */
    return handler_sql_repeat(sql, db_race_flush(sql->db, diag), diag);
}

/* The rows may include the call's own writes, so they cannot be checked after
 * the rollback. Without a savepoint, the batch checks them later. */
void handler_sql_check_failure(struct handler_sql *sql, struct diag *diag)
{
    const struct handler_buffer *buffer = &sql->buffer;

    if (handler_sql_call_is_guarded(sql) && is_usable(sql) &&
        buffer->self != NULL)
        (void)!handler_sql_repeat(sql, buffer->cancel(buffer->self, diag),
                                  diag);
}

/* Call it before adding an entry that may read or write any table. */
static enum status keep_order(struct handler_sql *sql, struct diag *diag)
{
    sql->batch.ordered = sql->list.count + 1;
    return write_buffer(sql, diag);
}

/* An upsert can reach events and read models through triggers and foreign keys.
 * A read model's own table has the key that the host gives it. */
static enum status order_upsert(struct handler_sql *sql, const char *table,
                                struct diag *diag)
{
    const struct traits *traits;
    enum status status;

    if (!sql->reorders)
        return keep_order(sql, diag);
    status = traits_of(sql->db, table, &traits, diag);
    if (status != STATUS_OK)
        return handler_sql_repeat(sql, status, diag);
    for (size_t i = 0; i < traits->ncolumns; i++)
        if (strcasecmp(traits->columns[i].name, "read_model_id") == 0)
            return keep_order(sql, diag);
    return traits->reach >= TRAITS_TABLES ? keep_order(sql, diag) : STATUS_OK;
}

/* --- queueing ------------------------------------------------------------- */

struct sql_filter *handler_sql_filter(struct handler_sql *sql)
{
    return &sql->filter;
}

static const struct db_sql *admit(struct handler_sql *sql,
                                  const struct db_sql *statement,
                                  struct diag *diag)
{

    statement = sql_filter_statement(&sql->filter, statement, &sql->list.arena,
                                     diag);
    if (statement == NULL)
        diag->status = STATUS_INVALID;
    return statement;
}

enum status handler_sql_execute(struct handler_sql *sql,
                                const struct db_sql *statement,
                                const struct db_value *params, size_t nparams,
                                const char *where, struct diag *diag)
{
    enum status status;

    assert(sql->batch.may_write);
    reach(sql, REACH_WRITES);
    statement = admit(sql, statement, diag);
    if (statement == NULL)
        return diag->status;
    status = keep_order(sql, diag);
    if (status == STATUS_OK)
        write_list_add_statement(&sql->list, statement, params, nparams, where);
    return status;
}

enum status handler_sql_upsert(struct handler_sql *sql, const char *table,
                               const struct handler_value *keys, size_t nkeys,
                               const struct handler_value *values,
                               size_t nvalues, handler_where_fn where,
                               void *arg, struct diag *diag)
{
    struct write_upsert upsert = {table,   keys,  values, nkeys,
                                  nvalues, where, arg};
    /* An error is reported only for a call whose statements are sent alone.
     * Upserts of different lines then stay apart, so that it names its line. */
    const bool alone = sql->list.sent >= sql->call.first;
    struct upsert_shape *shape;
    enum status status;

    assert(sql->batch.may_write);
    reach(sql, REACH_WRITES);
    upsert.table = sql_filter_table(&sql->filter, table, &sql->list.arena,
                                    diag);
    if (upsert.table == NULL)
        return STATUS_INVALID;
    status = write_list_shape(&sql->list, &upsert, alone, &shape, diag);
    if (status == STATUS_OK)
        status = order_upsert(sql, upsert.table, diag);
    if (status != STATUS_OK)
        return status;
    write_list_add_upsert(&sql->list, &upsert, shape);
    if (sql->reorders)
        write_order_add(&sql->order, WRITE_ROW, all_writes(sql));
    return STATUS_OK;
}

/* --- sending -------------------------------------------------------------- */

static enum status write_commands(struct handler_sql *sql, size_t end,
                                  struct diag *diag)
{
    if (sql->buffer.self == NULL)
        return STATUS_OK;
    return handler_sql_repeat(
        sql, sql->buffer.write(sql->buffer.self, end, diag), diag);
}

/* Queues the entries before `end`, and the commands that must precede them. */
static enum status send_rows(struct handler_sql *sql, struct write_point end,
                             struct diag *diag)
{
    enum status status = STATUS_OK;

    while (status == STATUS_OK && sql->list.sent < end.rows) {
        const struct write_point next = write_order_next(
            &sql->order,
            (struct write_point){sql->list.sent, commands_of(sql).written},
            end);

        status = next.rows > sql->list.sent
                     ? write_list_send(&sql->list, sql->db, next.rows, diag)
                     : write_commands(sql, next.commands, diag);
    }
    return status;
}

static enum status send_writes(struct handler_sql *sql, struct write_point end,
                               struct diag *diag)
{
    enum status status = send_rows(sql, end, diag);

    return status == STATUS_OK ? write_commands(sql, end.commands, diag)
                               : status;
}

enum status handler_sql_send(struct handler_sql *sql, struct diag *diag)
{
    return send_rows(sql, all_writes(sql), diag);
}

const char *handler_sql_where(const struct handler_sql *sql, int64_t tag)
{
    return write_list_where(&sql->list, tag);
}

/* Takes the status of a statement that may have sent queued ones, and names the
 * line of one of those that failed. */
static enum status note(struct handler_sql *sql, enum status status,
                        struct diag *diag)
{
    const char *where = handler_sql_where(sql, db_failed_tag(sql->db));

    if (status == STATUS_OK)
        return status;
    if (is_usable(sql) && *where != '\0')
        diag_wrap(diag, "%s", where);
    set_usable(sql, false);
    return status;
}

/* Queues the work of the earlier calls, and then the call's savepoint. */
static enum status set_savepoint(struct handler_sql *sql, struct diag *diag)
{
    enum status status;

    sql->call.carries = sql->joined || sql->list.sent < sql->call.first ||
                        (sql->batch.queued &&
                         db_queue_has_statements(sql->db)) ||
                        has_commands(sql);
    sql->batch.queued = true;
    status = send_writes(
        sql, (struct write_point){sql->call.first, commands_of(sql).earlier},
        diag);
    if (status == STATUS_OK)
        status = db_savepoint_queue(sql->db, diag);
    if (status == STATUS_OK)
        sql->call.savepoint = SAVEPOINT_SET;
    return status;
}

/* Moves all statements and commands to the connection's queue, so that they
 * precede an immediate statement. */
static enum status queue_before(struct handler_sql *sql, struct diag *diag)
{
    enum status status = STATUS_OK;

    if (handler_sql_call_has_unsent(sql))
        sql->call.ran = sql->call.wrote = true;
    if (sql->call.savepoint == SAVEPOINT_WANTED)
        status = set_savepoint(sql, diag);
    if (status == STATUS_OK)
        status = send_writes(sql, all_writes(sql), diag);
    if (status == STATUS_OK && sql->buffer.self != NULL) {
        sql->buffer.drop(sql->buffer.self);
        write_order_clear(&sql->order);
    }
    return note(sql, status, diag);
}

enum status handler_sql_ahead(struct handler_sql *sql, struct diag *diag)
{
    return sql->list.sent < sql->batch.ordered ? queue_before(sql, diag)
                                               : STATUS_OK;
}

enum status handler_sql_ahead_done(struct handler_sql *sql, enum status status,
                                   struct diag *diag)
{
    const int64_t tag = db_failed_tag(sql->db);

    /* The call's savepoint can undo the failure of its own statement. */
    return handler_sql_call_is_guarded(sql) &&
                   tag >= (int64_t)sql->call.first &&
                   tag < (int64_t)sql->list.count
               ? note(sql, status, diag)
               : handler_sql_repeat(sql, status, diag);
}

enum status handler_sql_update(struct handler_sql *sql,
                               const struct db_sql *statement,
                               const struct db_value *params, size_t nparams,
                               int64_t *affected, struct diag *diag)
{
    enum status status;

    assert(sql->batch.may_write);
    statement = admit(sql, statement, diag);
    if (statement == NULL)
        return diag->status;
    status = handler_sql_require_own(sql, diag);
    if (status == STATUS_OK)
        status = queue_before(sql, diag);
    if (status != STATUS_OK)
        return status;
    sql->call.ran = sql->call.wrote = true;
    return note(sql,
                db_execute(sql->db, DB_BIND_N(statement, params, nparams),
                           affected, diag),
                diag);
}

enum status handler_sql_other(struct handler_sql *sql, struct diag *diag)
{
    enum status status = queue_before(sql, diag);

    if (status == STATUS_OK)
        sql->call.ran = sql->call.wrote = true;
    return status;
}

enum status handler_sql_before_read(struct handler_sql *sql, struct diag *diag)
{
    const enum status status = queue_before(sql, diag);

    sql->call.ran |= sql->batch.may_write;
    return status;
}

enum status handler_sql_other_done(struct handler_sql *sql, enum status status,
                                   struct diag *diag)
{
    return note(sql, status, diag);
}

enum status handler_sql_read(struct handler_sql *sql,
                             const struct db_sql *statement,
                             const struct db_value *params, size_t nparams,
                             struct db_rows **rows, struct diag *diag)
{
    struct db_sql reading;
    enum status status = queue_before(sql, diag);

    if (status != STATUS_OK)
        return status;
    statement = admit(sql, statement, diag);
    if (statement == NULL)
        return diag->status;
    reading = *statement;
    reading.large = true; /* limits.memory counts only rows that reach Lua */
    reading.reads = !sql->batch.may_write ||
                    !sql_words_change_state(statement->text);
    sql->call.wrote |= !reading.reads;
    if (sql->batch.may_write)
        sql->call.ran = true; /* INSERT ... RETURNING is a query, too */
    else
        reading.origin = DB_SCRIPT_READ;
    return note(
        sql,
        db_query(sql->db, DB_BIND_N(&reading, params, nparams), rows, diag),
        diag);
}

enum status handler_sql_query(struct handler_sql *sql,
                              const struct db_sql *statement,
                              const struct db_value *params, size_t nparams,
                              struct db_rows **rows, struct diag *diag)
{
    const enum status status = handler_sql_require_own(sql, diag);

    return status == STATUS_OK
               ? handler_sql_read(sql, statement, params, nparams, rows, diag)
               : status;
}

/* --- ctx:try -------------------------------------------------------------- */

enum status handler_sql_flush(struct handler_sql *sql, struct diag *diag)
{
    enum status status = handler_sql_require_own(sql, diag);

    if (status == STATUS_OK)
        status = queue_before(sql, diag);
    if (status != STATUS_OK)
        return status;
    sql->call.ran = true;
    return note(sql, db_flush_statements(sql->db, diag), diag);
}

enum status handler_sql_try(struct handler_sql *sql, struct diag *diag)
{
    /* The block must not run after a failed statement of its own call. One of
     * an earlier call fails the whole transaction, so its result can wait. */
    const bool is_first = sql->call.savepoint == SAVEPOINT_WANTED &&
                          !sql->call.wrote &&
                          sql->list.count == sql->call.first;
    enum status status = handler_sql_require_own(sql, diag);

    if (status == STATUS_OK)
        status = is_first ? queue_before(sql, diag)
                          : handler_sql_flush(sql, diag);
    if (status != STATUS_OK)
        return status;
    sql->call.ran = true;
    status = db_savepoint_queue(sql->db, diag);
    if (status == STATUS_OK)
        sql->call.tries++;
    return note(sql, status, diag);
}

enum status handler_sql_try_end(struct handler_sql *sql, bool keep,
                                struct diag *diag)
{
    enum status status = STATUS_OK;

    assert(sql->call.tries > 0);
    sql->call.tries--;
    if (keep)
        status = handler_sql_flush(sql, diag);
    if (keep && status == STATUS_OK)
        return note(sql, db_release_queue(sql->db, diag), diag);
    if (keep)
        return status;
    /* drop the unsent statements queued inside the block, then roll back */
    write_list_cut(&sql->list, sql->list.sent);
    write_order_clear(&sql->order);
    status = db_rollback_to(sql->db, diag);
    set_usable(sql, status == STATUS_OK);
    return status;
}
