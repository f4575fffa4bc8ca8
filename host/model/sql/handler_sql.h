/*
 * Handler SQL -- implements ctx:query, execute, update and upsert. A batch's
 * statements are queued and sent together, and those of a failed call can be
 * undone.
 *
 * Calls are recorded in program order; model/sql/upsert_plan.h combines
 * consecutive upserts when they are sent. The script layer calls the first
 * group of functions, and model/projection/sql_projection.c the second.
 */
#ifndef HOST_MODEL_SQL_HANDLER_SQL_H
#define HOST_MODEL_SQL_HANDLER_SQL_H

#include "driver/db/db.h"
#include "engine/core/applier.h"
#include "model/sql/sql_filter.h"

struct handler_sql;

/** A column of ctx:upsert, which is set or, with moontide.add, incremented. */
struct handler_value {
    const char *column;
    bool add;
    struct db_value value;
};

/** Only for the catalog. A statement would overtake the queued ones. */
struct db *handler_sql_db(const struct handler_sql *sql);

/** Appends a table or column name in the database's syntax. */
void handler_sql_print_name(const struct handler_sql *sql, const char *name,
                            struct buffer *out);

/** Whether the call may write. Projections with state may only query. */
bool handler_sql_may_write(const struct handler_sql *sql);

/**
 * Sets the clock_monotonic time at which immediate statements are interrupted
 * with FAILED; 0 means never. The Lua time limit hook cannot run while the
 * database works.
 */
void handler_sql_deadline(struct handler_sql *sql, int64_t at_us);

/** Queues a statement. `where` is the caller's "script:line" for error
 * messages. All arguments are copied. */
enum status handler_sql_execute(struct handler_sql *sql,
                                const struct db_sql *statement,
                                const struct db_value *params, size_t nparams,
                                const char *where,
                                struct diag *diag) MUST_CHECK;
enum status handler_sql_update(struct handler_sql *sql,
                               const struct db_sql *statement,
                               const struct db_value *params, size_t nparams,
                               int64_t *affected, struct diag *diag) MUST_CHECK;
enum status handler_sql_query(struct handler_sql *sql,
                              const struct db_sql *statement,
                              const struct db_value *params, size_t nparams,
                              struct db_rows **rows,
                              struct diag *diag) MUST_CHECK;
/** A query of a read model, which no other member of a group can change. */
enum status handler_sql_read(struct handler_sql *sql,
                             const struct db_sql *statement,
                             const struct db_value *params, size_t nparams,
                             struct db_rows **rows,
                             struct diag *diag) MUST_CHECK;
/** Writes the caller's "script:line". Called only if the location is needed. */
typedef void (*handler_where_fn)(void *arg, char *out, size_t size);
/**
 * The caller sorts `keys` and `values` by column name, so that the same upsert
 * always has the same shape. INVALID for a bad name, a NULL key or no key.
 */
enum status handler_sql_upsert(struct handler_sql *sql, const char *table,
                               const struct handler_value *keys, size_t nkeys,
                               const struct handler_value *values,
                               size_t nvalues, handler_where_fn where,
                               void *arg, struct diag *diag) MUST_CHECK;
/**
 * Call these two functions around a write that other code makes directly for
 * the handler. handler_sql_other passes on the queued statements, as
 * handler_sql_update does. handler_sql_other_done takes the write's status; a
 * failure fails the call even if the script catches it.
 */
enum status handler_sql_other(struct handler_sql *sql,
                              struct diag *diag) MUST_CHECK;
enum status handler_sql_other_done(struct handler_sql *sql, enum status status,
                                   struct diag *diag) MUST_CHECK;
/** Like handler_sql_other, before a read. */
enum status handler_sql_before_read(struct handler_sql *sql,
                                    struct diag *diag) MUST_CHECK;
/** Sends all statements, and waits for their results. */
enum status handler_sql_flush(struct handler_sql *sql,
                              struct diag *diag) MUST_CHECK;
/** These functions implement ctx:try: they set a savepoint, and then release it
 * or roll back to it. */
enum status handler_sql_try(struct handler_sql *sql,
                            struct diag *diag) MUST_CHECK;
enum status handler_sql_try_end(struct handler_sql *sql, bool keep,
                                struct diag *diag) MUST_CHECK;

struct handler_sql *handler_sql_new(struct db *db);
void handler_sql_free(struct handler_sql *sql);
void handler_sql_batch_begin(struct handler_sql *sql, bool may_write);
/** Frees the values of a batch whose transaction was sent or rolled back. */
void handler_sql_trim(struct handler_sql *sql);
/** Starts a call. Its queued statements can be undone until the next call. */
void handler_sql_call_begin(struct handler_sql *sql);
/**
 * Drops the statements that the call queued. Returns false if it has already
 * written to the database or the transaction has failed; the caller must then
 * roll back, fully or to a savepoint.
 */
bool handler_sql_call_undo(struct handler_sql *sql);
/**
 * Call after rolling back to a savepoint set before the call. Drops the call's
 * queued statements and marks the transaction as usable.
 */
void handler_sql_call_forget(struct handler_sql *sql);
/** Makes the call set a savepoint before its first immediate statement. The
 * caller ends that savepoint. */
void handler_sql_call_guard(struct handler_sql *sql);
bool handler_sql_call_is_guarded(const struct handler_sql *sql);

/** Whether statements of earlier calls have used this call's time. */
bool handler_sql_call_carries(const struct handler_sql *sql);
/** Whether the batch has queued or sent a statement that writes or locks. */
bool handler_sql_may_lock(const struct handler_sql *sql);
/** What the calls so far allow. */
enum applier_sharing handler_sql_sharing(const struct handler_sql *sql);
/** Sets whether the transaction is a group's. */
void handler_sql_join(struct handler_sql *sql, bool on);
/** Call it before a query or an effect outside the database. In a group, it
 * fails the transaction with CONFLICT. */
enum status handler_sql_require_own(struct handler_sql *sql,
                                    struct diag *diag) MUST_CHECK;
/** Whether the call has sent a statement that writes or locks, judging by the
 * statement's text. */
bool handler_sql_call_wrote(const struct handler_sql *sql);
/** Records that the call had an effect outside the database, which counts as a
 * write for handler_sql_call_wrote. A rollback is now costly, so the
 * transaction uses the normal lock timeout. */
enum status handler_sql_note_effect(struct handler_sql *sql,
                                    struct diag *diag) MUST_CHECK;
/** Whether any call so far has had such an effect. */
bool handler_sql_ever_blocked(const struct handler_sql *sql);
/** Records and tells that the call has queued more than its limit. */
void handler_sql_note_overflow(struct handler_sql *sql);
bool handler_sql_call_overflowed(const struct handler_sql *sql);
/**
 * Moves all statements to the connection's queue, tagged with their index in
 * the batch. It writes the buffered commands that must precede one of them; see
 * model/sql/write_order.h.
 */
enum status handler_sql_send(struct handler_sql *sql,
                             struct diag *diag) MUST_CHECK;
/** Returns the "script:line" of the statement with this tag, or "". */
const char *handler_sql_where(const struct handler_sql *sql, int64_t tag);

/** Counts of a buffer's commands. `earlier` is those before the current call.
 */
struct handler_commands {
    size_t written, earlier, all;
};

/** Work of the batch that the handler's statements must not overtake; see
 * model/effect/read_ahead.h. */
struct handler_buffer {
    void *self;
    struct handler_commands (*commands)(const void *self);
    /* Writes the unwritten commands among the first `count`. */
    enum status (*write)(void *self, size_t count, struct diag *diag);
    /* Drops the rows and commands, after all commands were written. */
    void (*drop)(void *self);
    /* Cancels a guarded call's writes, and checks the rows that it used. */
    enum status (*cancel)(void *self, struct diag *diag);
};

void handler_sql_set_buffer(struct handler_sql *sql,
                            struct handler_buffer buffer);
/** Whether a read may come early and a write late: no savepoint needs their
 * errors. */
bool handler_sql_may_reorder(struct handler_sql *sql);
/** Call these around such a read. The first queues the statements that may
 * touch events or read models, and the second takes the read's status. */
enum status handler_sql_ahead(struct handler_sql *sql,
                              struct diag *diag) MUST_CHECK;
enum status handler_sql_ahead_done(struct handler_sql *sql, enum status status,
                                   struct diag *diag) MUST_CHECK;
/** Whether the call has queued a statement that is not sent yet. */
bool handler_sql_call_has_unsent(const struct handler_sql *sql);
/** Call it after a command was decided ahead of its append. `buffered`: it is
 * now the buffer's last command. */
void handler_sql_note_command(struct handler_sql *sql, bool buffered);
/** Empties the buffer, before an effect outside the database. */
enum status handler_sql_flush_buffer(struct handler_sql *sql,
                                     struct diag *diag) MUST_CHECK;
/** Call it when a call has failed, before the rollback to its savepoint. If it
 * has used an outdated row, handler_sql_shared_failure is set. */
void handler_sql_check_failure(struct handler_sql *sql, struct diag *diag);
/** Takes the status of work that was done for several calls. A failure belongs
 * to none of them, so it fails the transaction. */
enum status handler_sql_repeat(struct handler_sql *sql, enum status status,
                               struct diag *diag) MUST_CHECK;
/** That failure, or NULL. */
const struct diag *handler_sql_shared_failure(const struct handler_sql *sql);

/** The filter of all later SQL. Each call resets its `refusal`. */
struct sql_filter *handler_sql_filter(struct handler_sql *sql);

#endif
