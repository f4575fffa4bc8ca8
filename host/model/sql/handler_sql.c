#include "model/sql/handler_sql.h"

#include "base/map.h"
#include "base/memory.h"
#include "driver/db/db_queue_query.h"
#include "driver/db/db_race.h"
#include "driver/db/shape.h"
#include "driver/db/traits.h"
#include "model/sql/sql_redirect.h"
#include "model/sql/upsert_plan.h"
#include "model/sql/upsert_shape.h"

#include <assert.h>
#include <ctype.h>
#include <strings.h>

#define WHERE_SIZE 256

/* A statement or an upsert that the batch will send. */
struct entry {
    const struct db_table *upsert; /* NULL for a plain statement */
    size_t statement;              /* index in `statements` */
    struct db_value *params;
    size_t nparams;
    const char *where;
};

struct handler_sql {
    struct db *db;
    bool may_write;
    handler_guard_fn guard;
    void *guard_arg;
    struct sql_redirect *redirect;
    struct arena arena;        /* the entries' data; reset for each batch */
    struct db_sql *statements; /* each distinct one, in `arena` */
    struct map by_text;        /* text -> index in `statements` */
    struct entry *entries;
    size_t count, capacity;
    size_t sent;                 /* entries handed to the connection */
    struct upsert_shape *shapes; /* of upserts since the last statement */
    bool needs_own;              /* see handler_sql_needs_own */
    bool joined;
    bool ever_blocked;
    bool queued; /* a call of the batch has used the connection's queue */
    struct handler_buffer buffer;
    bool reorders;  /* some handler has asked to, so upserts are worth examining
                     */
    size_t ordered; /* the entries up to here may touch any table */
    const struct diag *shared_failure; /* in `arena` */
    /* the current call */
    size_t call_first;   /* index of its first entry */
    bool guards;         /* see handler_sql_call_guard */
    bool guarded;        /* the call's savepoint is set */
    bool carries;        /* the call has sent the statements of earlier ones */
    bool call_ran;       /* the call ran a statement immediately */
    bool call_wrote;     /* the call ran more than a plain query */
    bool doomed;         /* the transaction has failed */
    bool timed;          /* the connection has a deadline */
    const char *refusal; /* in `arena` */
    bool overflowed;
    int tries; /* open savepoints of ctx:try */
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
    mem_free(sql->entries);
    map_free(&sql->by_text);
    arena_free(&sql->arena);
    mem_free(sql);
}

void handler_sql_batch_begin(struct handler_sql *sql, bool may_write)
{
    sql->shapes = NULL;
    sql->statements = NULL;
    map_clear(&sql->by_text);
    arena_reset(&sql->arena);
    sql->may_write = may_write;
    sql->count = sql->sent = sql->call_first = sql->ordered = 0;
    sql->shared_failure = NULL;
    sql->call_ran = sql->doomed = sql->queued = false;
    sql->tries = 0;
}

void handler_sql_trim(struct handler_sql *sql)
{
    map_free(&sql->by_text);
    arena_free(&sql->arena);
    handler_sql_batch_begin(sql, sql->may_write);
}

void handler_sql_print_name(const struct handler_sql *sql, const char *name,
                            struct buffer *out)
{
    db_print_name(sql->db, name, out);
}

bool handler_sql_may_write(const struct handler_sql *sql)
{
    return sql->may_write;
}

void handler_sql_deadline(struct handler_sql *sql, int64_t at_us)
{
    if (!sql->timed && at_us == 0)
        return;
    db_deadline(sql->db, at_us);
    sql->timed = at_us != 0;
}

/* --- calls and their undo ---------------------------------------------------
 */

void handler_sql_call_begin(struct handler_sql *sql)
{
    assert(sql->tries == 0);
    sql->call_first = sql->count;
    sql->call_ran = sql->call_wrote = sql->overflowed = false;
    sql->guards = sql->guarded = sql->carries = false;
    sql->refusal = NULL;
}

void handler_sql_call_guard(struct handler_sql *sql)
{
    sql->guards = true;
}

bool handler_sql_call_is_guarded(const struct handler_sql *sql)
{
    return sql->guarded;
}

bool handler_sql_call_carries(const struct handler_sql *sql)
{
    return sql->carries;
}

bool handler_sql_may_lock(const struct handler_sql *sql)
{
    return sql->count > 0 || sql->call_wrote;
}

bool handler_sql_needs_own(const struct handler_sql *sql)
{
    return sql->needs_own;
}

void handler_sql_join(struct handler_sql *sql, bool on)
{
    sql->joined = on;
}

enum status handler_sql_require_own(struct handler_sql *sql, struct diag *diag)
{
    sql->needs_own = true;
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
    return sql->call_wrote;
}

enum status handler_sql_note_effect(struct handler_sql *sql, struct diag *diag)
{
    sql->ever_blocked = sql->call_wrote = true;
    return db_lock_wait(sql->db, DB_WAIT_USUAL, diag);
}

bool handler_sql_ever_blocked(const struct handler_sql *sql)
{
    return sql->ever_blocked;
}

void handler_sql_note_overflow(struct handler_sql *sql)
{
    sql->overflowed = true;
}

bool handler_sql_call_overflowed(const struct handler_sql *sql)
{
    return sql->overflowed;
}

bool handler_sql_call_undo(struct handler_sql *sql)
{
    if (sql->doomed || sql->call_ran)
        return false;
    handler_sql_call_forget(sql);
    return true;
}

void handler_sql_call_forget(struct handler_sql *sql)
{
    sql->count = sql->call_first;
    if (sql->sent > sql->count)
        sql->sent = sql->count;
    if (sql->ordered > sql->count)
        sql->ordered = sql->count;
    sql->doomed = false;
}

/* --- the order against the buffer ----------------------------------------- */

static enum status queue_before(struct handler_sql *sql, struct diag *diag);

void handler_sql_set_buffer(struct handler_sql *sql,
                            struct handler_buffer buffer)
{
    sql->buffer = buffer;
}

bool handler_sql_may_reorder(struct handler_sql *sql)
{
    sql->reorders = true;
    return sql->guards && !sql->doomed &&
           db_savepoints(sql->db) == (sql->guarded ? 1 : 0);
}

void handler_sql_note_command(struct handler_sql *sql)
{
    sql->call_wrote = true;
}

enum status handler_sql_repeat(struct handler_sql *sql, enum status status,
                               struct diag *diag)
{
    struct diag *kept;

    if (status == STATUS_OK)
        return status;
    if (sql->shared_failure == NULL) {
        sql->shared_failure = kept = arena_alloc(&sql->arena, sizeof(*kept));
        *kept = *diag;
        kept->status = status;
    }
    sql->doomed = true;
    diag->status = status;
    return db_fail(sql->db, diag);
}

const struct diag *handler_sql_shared_failure(const struct handler_sql *sql)
{
    return sql->shared_failure;
}

static enum status write_buffer(struct handler_sql *sql, struct diag *diag)
{
    if (sql->buffer.self == NULL)
        return STATUS_OK;
    return sql->buffer.has_writes(sql->buffer.self)
               ? queue_before(sql, diag)
               : sql->buffer.write_all(sql->buffer.self, diag);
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

    if (sql->guarded && !sql->doomed && buffer->self != NULL)
        sql->doomed = handler_sql_repeat(sql,
                                         buffer->cancel(buffer->self, diag),
                                         diag) != STATUS_OK;
}

/* Call it before adding an entry that may read or write any table. */
static enum status keep_order(struct handler_sql *sql, struct diag *diag)
{
    sql->ordered = sql->count + 1;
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

/* --- queueing
 * ----------------------------------------------------------------- */

static struct entry *entry_add(struct handler_sql *sql, const char *where)
{
    struct entry *entry;

    if (sql->count == sql->capacity) {
        sql->capacity = sql->capacity == 0 ? 64 : 2 * sql->capacity;
        sql->entries = mem_grow(sql->entries, sql->capacity,
                                sizeof(*sql->entries));
    }
    entry = &sql->entries[sql->count++];
    *entry = (struct entry){.where = where};
    return entry;
}

static struct db_value keep_value(struct arena *arena,
                                  const struct db_value *value)
{
    struct db_value kept = *value;

    if (value->type == DB_TEXT || value->type == DB_BYTES ||
        value->type == DB_DECIMAL)
        kept.as.text = arena_copy(arena, value->as.text);
    return kept;
}

/* The script may free its text when the batch ends, which in a shared or
 * pipelined transaction is before the queue is sent. */
static size_t keep_statement(struct handler_sql *sql, struct db_sql statement)
{
    const size_t count = sql->by_text.count;
    const int64_t at = map_get(&sql->by_text, statement.text);
    bool added;

    if (at != MAP_ABSENT)
        return (size_t)at;
    statement.text = arena_copy(&sql->arena, statement.text);
    sql->statements = arena_grow(&sql->arena, sql->statements, count,
                                 sizeof(statement));
    sql->statements[count] = statement;
    map_put(&sql->by_text, statement.text, (int64_t)count, &added);
    return count;
}

void handler_sql_guard(struct handler_sql *sql, handler_guard_fn guard,
                       void *arg)
{
    sql->guard = guard;
    sql->guard_arg = arg;
}

void handler_sql_redirect(struct handler_sql *sql,
                          struct sql_redirect *redirect)
{
    sql->redirect = redirect;
}

const char *handler_sql_call_refusal(const struct handler_sql *sql)
{
    return sql->refusal;
}

/* Takes the output of a redirect. Returns NULL if it was refused. */
static const char *redirected(struct handler_sql *sql, enum status status,
                              struct buffer *out, const struct diag *diag)
{
    const char *text = arena_string(&sql->arena, status == STATUS_OK
                                                     ? buffer_text(out)
                                                     : text_of(diag->message));

    buffer_free(out);
    if (status == STATUS_OK)
        return text;
    sql->refusal = text;
    return NULL;
}

/* Returns the statement to run, or NULL if it is refused. */
static const struct db_sql *admit(struct handler_sql *sql,
                                  const struct db_sql *statement,
                                  struct diag *diag)
{
    struct buffer out = BUFFER_EMPTY;
    struct db_sql *changed;
    const char *text;

    if (sql->guard != NULL &&
        sql->guard(sql->guard_arg, statement->text, diag) != STATUS_OK)
        return NULL;
    if (sql->redirect == NULL)
        return statement;
    text = redirected(
        sql, sql_redirect_statement(sql->redirect, statement->text, &out, diag),
        &out, diag);
    if (text == NULL)
        return NULL;
    changed = arena_alloc(&sql->arena, sizeof(*changed));
    *changed = db_sql_make(text_of(text), statement->origin);
    return changed;
}

enum status handler_sql_execute(struct handler_sql *sql,
                                const struct db_sql *statement,
                                const struct db_value *params, size_t nparams,
                                const char *where, struct diag *diag)
{
    struct entry *entry;
    enum status status;

    assert(sql->may_write);
    statement = admit(sql, statement, diag);
    if (statement == NULL)
        return STATUS_INVALID;
    status = keep_order(sql, diag);
    if (status != STATUS_OK)
        return status;
    entry = entry_add(sql, arena_string(&sql->arena, text_of(where)));
    entry->statement = keep_statement(sql, *statement);
    entry->nparams = nparams;
    entry->params = arena_alloc(&sql->arena,
                                nparams * sizeof(*entry->params) + 1);
    for (size_t i = 0; i < nparams; i++)
        entry->params[i] = keep_value(&sql->arena, &params[i]);
    sql->shapes = NULL;
    return STATUS_OK;
}

enum status handler_sql_upsert(struct handler_sql *sql, const char *table,
                               const struct handler_value *keys, size_t nkeys,
                               const struct handler_value *values,
                               size_t nvalues, handler_where_fn where,
                               void *arg, struct diag *diag)
{
    struct buffer out = BUFFER_EMPTY;
    /* An error is reported only for a call whose statements are sent alone.
     * Upserts of different lines then stay apart, so that it names its line. */
    const bool alone = sql->sent >= sql->call_first;
    char line[WHERE_SIZE];
    struct upsert_shape *shape;
    struct entry *entry;
    enum status status;

    assert(sql->may_write);
    if (sql->redirect != NULL)
        table = redirected(
            sql, sql_redirect_table(sql->redirect, text_of(table), &out, diag),
            &out, diag);
    if (table == NULL)
        return STATUS_INVALID;
    if (alone)
        where(arg, line, sizeof(line));
    status = upsert_shape_of(&sql->shapes, &sql->arena, table, keys, nkeys,
                             values, nvalues, alone ? line : NULL, &shape,
                             diag);
    if (status != STATUS_OK)
        return status;
    for (size_t i = 0; i < nkeys; i++)
        if (keys[i].value.type == DB_NULL)
            return diag_set(diag, STATUS_INVALID,
                            "key column '%s' of an upsert may not be nil",
                            keys[i].column);
    status = order_upsert(sql, table, diag);
    if (status != STATUS_OK)
        return status;
    if (shape->where == NULL) {
        where(arg, line, sizeof(line));
        shape->where = arena_string(&sql->arena, text_of(line));
    }
    entry = entry_add(sql, shape->where);
    entry->upsert = &shape->table;
    entry->params = arena_alloc(&sql->arena,
                                (nkeys + nvalues) * sizeof(*entry->params));
    for (size_t i = 0; i < nkeys; i++)
        entry->params[i] = keep_value(&sql->arena, &keys[i].value);
    for (size_t i = 0; i < nvalues; i++)
        entry->params[nkeys + i] = keep_value(&sql->arena, &values[i].value);
    return STATUS_OK;
}

/* --- sending
 * -------------------------------------------------------------------- */

/* Queues the upserts up to the next statement. */
static enum status send_upserts(struct handler_sql *sql, size_t end,
                                struct diag *diag)
{
    struct upsert_plan *plan = upsert_plan_new(sql->db, &sql->arena);
    enum status status = STATUS_OK;

    while (status == STATUS_OK && sql->sent < end &&
           sql->entries[sql->sent].upsert != NULL) {
        const struct entry *e = &sql->entries[sql->sent];

        status = upsert_plan_add(plan, e->upsert, e->params,
                                 (int64_t)sql->sent++, diag);
    }
    if (status == STATUS_OK)
        status = upsert_plan_queue(plan, diag);
    upsert_plan_free(plan);
    return status;
}

static enum status send_to(struct handler_sql *sql, size_t end,
                           struct diag *diag)
{
    enum status status = STATUS_OK;

    sql->shapes = NULL;
    while (status == STATUS_OK && sql->sent < end) {
        const struct entry *e = &sql->entries[sql->sent];

        if (e->upsert != NULL)
            status = send_upserts(sql, end, diag);
        else
            status = db_queue(sql->db,
                              DB_BIND_N(&sql->statements[e->statement],
                                        e->params, e->nparams),
                              DB_ANY_ROWS, (int64_t)sql->sent++, diag);
    }
    return status;
}

enum status handler_sql_send(struct handler_sql *sql, struct diag *diag)
{
    return send_to(sql, sql->count, diag);
}

const char *handler_sql_where(const struct handler_sql *sql, int64_t tag)
{
    if (tag < 0 || (size_t)tag >= sql->count)
        return "";
    return sql->entries[tag].where;
}

/* Takes the status of a statement that may have sent queued ones, and names the
 * line of one of those that failed. */
static enum status note(struct handler_sql *sql, enum status status,
                        struct diag *diag)
{
    const char *where = handler_sql_where(sql, db_failed_tag(sql->db));

    if (status != STATUS_OK && !sql->doomed && *where != '\0')
        diag_wrap(diag, "%s", where);
    sql->doomed |= status != STATUS_OK; /* until a rollback to a savepoint */
    return status;
}

/* Moves all statements to the connection's queue, so that they precede an
 * immediate one. The call's savepoint separates them from those of earlier
 * calls. */
static enum status queue_before(struct handler_sql *sql, struct diag *diag)
{
    const struct handler_buffer *buffer = &sql->buffer;
    enum status status = STATUS_OK;

    if (sql->count > sql->call_first && sql->sent < sql->count)
        sql->call_ran = sql->call_wrote = true;
    if (sql->guards && !sql->guarded) {
        sql->carries = sql->joined || sql->sent < sql->call_first ||
                       (sql->queued && db_queue_has_statements(sql->db)) ||
                       (buffer->self != NULL &&
                        buffer->has_writes(buffer->self));
        sql->queued = true;
        status = send_to(sql, sql->call_first, diag);
        if (status == STATUS_OK && buffer->self != NULL)
            status = handler_sql_repeat(
                sql, buffer->write_earlier(buffer->self, diag), diag);
        if (status == STATUS_OK)
            status = db_savepoint_queue(sql->db, diag);
        sql->guarded = status == STATUS_OK;
    }
    if (status == STATUS_OK)
        status = handler_sql_send(sql, diag);
    if (status == STATUS_OK && buffer->self != NULL)
        status = handler_sql_repeat(sql, buffer->write_all(buffer->self, diag),
                                    diag);
    return note(sql, status, diag);
}

enum status handler_sql_ahead(struct handler_sql *sql, struct diag *diag)
{
    return sql->sent < sql->ordered ? queue_before(sql, diag) : STATUS_OK;
}

enum status handler_sql_ahead_done(struct handler_sql *sql, enum status status,
                                   struct diag *diag)
{
    const int64_t tag = db_failed_tag(sql->db);

    /* The call's savepoint can undo the failure of its own statement. */
    return sql->guarded && tag >= (int64_t)sql->call_first &&
                   tag < (int64_t)sql->count
               ? note(sql, status, diag)
               : handler_sql_repeat(sql, status, diag);
}

enum status handler_sql_update(struct handler_sql *sql,
                               const struct db_sql *statement,
                               const struct db_value *params, size_t nparams,
                               int64_t *affected, struct diag *diag)
{
    enum status status;

    assert(sql->may_write);
    statement = admit(sql, statement, diag);
    if (statement == NULL)
        return STATUS_INVALID;
    status = queue_before(sql, diag);
    if (status != STATUS_OK)
        return status;
    sql->needs_own = sql->call_ran = sql->call_wrote = true;
    return note(sql,
                db_execute(sql->db, DB_BIND_N(statement, params, nparams),
                           affected, diag),
                diag);
}

enum status handler_sql_other(struct handler_sql *sql, struct diag *diag)
{
    enum status status = queue_before(sql, diag);

    if (status == STATUS_OK)
        sql->call_ran = sql->call_wrote = true;
    return status;
}

enum status handler_sql_other_done(struct handler_sql *sql, enum status status,
                                   struct diag *diag)
{
    return note(sql, status, diag);
}

static bool changes_state(struct text query)
{
    static const char *const words[] = {"returning", "nextval", "update"};

    for (size_t at = 0, len; at < query.len; at += len + 1) {
        const char *word = query.data + at;

        for (len = 0; at + len < query.len &&
                      (isalnum((unsigned char)word[len]) || word[len] == '_');)
            len++;
        for (size_t i = 0; i < sizeof(words) / sizeof(*words); i++)
            if (len == strlen(words[i]) &&
                strncasecmp(word, words[i], len) == 0)
                return true;
    }
    return false;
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
        return STATUS_INVALID;
    reading = *statement;
    reading.large = true; /* limits.memory counts only rows that reach Lua */
    reading.reads = !sql->may_write || !changes_state(statement->text);
    sql->call_wrote |= !reading.reads;
    if (sql->may_write)
        sql->call_ran = true; /* INSERT ... RETURNING is a query, too */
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
    sql->needs_own = true;
    return handler_sql_read(sql, statement, params, nparams, rows, diag);
}

/* --- ctx:try
 * ---------------------------------------------------------------------- */

enum status handler_sql_flush(struct handler_sql *sql, struct diag *diag)
{
    enum status status = queue_before(sql, diag);

    if (status != STATUS_OK)
        return status;
    sql->needs_own = sql->call_ran = true;
    return note(sql, db_flush_statements(sql->db, diag), diag);
}

enum status handler_sql_try(struct handler_sql *sql, struct diag *diag)
{
    /* The block must not run after a failed statement of its own call. One of
     * an earlier call fails the whole transaction, so its result can wait. */
    const bool is_first = sql->guards && !sql->guarded && !sql->call_wrote &&
                          sql->count == sql->call_first;
    enum status status = is_first ? queue_before(sql, diag)
                                  : handler_sql_flush(sql, diag);

    if (status != STATUS_OK)
        return status;
    sql->needs_own = sql->call_ran = true;
    status = db_savepoint_queue(sql->db, diag);
    if (status == STATUS_OK)
        sql->tries++;
    return note(sql, status, diag);
}

enum status handler_sql_try_end(struct handler_sql *sql, bool keep,
                                struct diag *diag)
{
    enum status status = STATUS_OK;

    assert(sql->tries > 0);
    sql->tries--;
    if (keep)
        status = handler_sql_flush(sql, diag);
    if (keep && status == STATUS_OK)
        return note(sql, db_release_queue(sql->db, diag), diag);
    if (keep)
        return status;
    /* drop the unsent statements queued inside the block, then roll back */
    sql->count = sql->sent;
    status = db_rollback_to(sql->db, diag);
    sql->doomed = status != STATUS_OK;
    return status;
}
