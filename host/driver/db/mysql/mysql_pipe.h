/*
 * MySQL pipe -- sends the statements of a queue, and reads their answers later.
 * If the client library cannot pipeline, it reads each answer at once.
 */
#ifndef HOST_DRIVER_DB_MYSQL_MYSQL_PIPE_H
#define HOST_DRIVER_DB_MYSQL_MYSQL_PIPE_H

#include "driver/db/mysql/mysql_session.h"

/*
 * Maximum number of statements sent before reading their answers. The answers
 * must fit into the socket buffers, or server and host would deadlock.
 */
#define MYSQL_UNANSWERED_MAX 64

struct mysql_sent {
    size_t item; /* index in the queue */
    /* In use until it is answered; NULL for a savepoint or a setting. */
    struct mysql_statement *statement;
    bool last;      /* the statement of mysql_queue_start */
    int64_t expect; /* rows, or DB_ANY_ROWS */
    /* The bulk statement's row if it has only one, or NULL. */
    const struct db_value *row;
    bool *found; /* set to whether a row matched; may be NULL */
    const struct db_reader *reader; /* of a queued query, or NULL */
};

struct mysql_run {
    struct db_session *session;
    const struct db_queued *queue;
    struct mysql_sent sent[MYSQL_UNANSWERED_MAX];
    size_t nsent;
    bool awaits_rows;      /* a query is unanswered */
    uint64_t bytes_behind; /* sent after that query */
    size_t failed;
    enum status status; /* the first failure */
    int64_t failed_at;  /* monotonic time of the first failure */
    struct diag *diag;
};

void mysql_pipe_fail(struct mysql_run *run, size_t item, enum status status);
/** CONFLICT unless the statement has affected the expected number of rows. */
enum status mysql_pipe_check_rows(struct mysql_run *run,
                                  const struct mysql_sent *sent,
                                  int64_t affected) MUST_CHECK;
/** Reads the outstanding answers. The first failure is in run->status. */
void mysql_pipe_drain(struct mysql_run *run);
/** Reads the outstanding rows first, unless these values fit behind them. */
void mysql_pipe_make_room(struct mysql_run *run, const struct db_value *values,
                          size_t count);
/** Reuses a statement that is already being sent, or a cached one. Preparing a
 * new one first requires reading all outstanding answers. */
enum status mysql_pipe_take(struct mysql_run *run, const struct db_sql *sql,
                            const struct db_value *params, size_t nparams,
                            struct mysql_statement **statement) MUST_CHECK;
/** Returns the statement to the cache, unless its answer is outstanding. */
void mysql_pipe_untake(struct mysql_run *run,
                       struct mysql_statement *statement);

/* The sending functions may also return the failure of an earlier statement.
 * They take over sent->statement, unless sent->last is set. */

/** Sends a statement whose parameters are bound. */
enum status mysql_pipe_send(struct mysql_run *run,
                            const struct mysql_sent *sent) MUST_CHECK;
enum status mysql_pipe_send_with(struct mysql_run *run,
                                 const struct mysql_sent *sent,
                                 const struct db_value *params,
                                 size_t nparams) MUST_CHECK;
enum status mysql_pipe_send_text(struct mysql_run *run, size_t item,
                                 const char *text) MUST_CHECK;
/** Sends the rows of a bulk item of the queue (mysql_pipe_bulk.c). */
enum status mysql_pipe_bulk(struct mysql_run *run, size_t index) MUST_CHECK;

#endif
