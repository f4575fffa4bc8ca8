/*
 * JDBC session -- the parts of the driver for H2 and HSQLDB, for this folder
 * only. The bridge translates and checks statements, takes the write lock and
 * enforces time limits. Functions without a comment are slots of
 * driver/db/driver.h.
 */
#ifndef HOST_DRIVER_DB_JDBC_JDBC_SESSION_H
#define HOST_DRIVER_DB_JDBC_JDBC_SESSION_H

#include "driver/db/driver.h"
#include "driver/db/jdbc/jdbc_wire.h"

struct jdbc_rows;

struct db_session {
    const struct db_dialect *dialect;
    int fd;                /* -1: disconnected */
    struct buffer opening; /* the O command */
    struct buffer request; /* the commands that are not sent yet */
    struct buffer frame;   /* the last frame, without its length and letter */
    struct jdbc_rows *streaming; /* a result whose end has not been read */
    int64_t deadline;
    int64_t opened_by; /* while connecting: the time limit */
    int64_t round_trips;
    size_t failed; /* the index of the last request's failed command */
};

/* --- jdbc_link.c --------------------------------------------------------- */

/** Connects to the bridge, and the bridge to the database. */
enum status jdbc_link_open(struct db_session *session, struct diag *diag);
void jdbc_link_close(struct db_session *session);
/** Adds a command to the request. Its arguments follow. */
void jdbc_link_command(struct db_session *session, char command);
/** Adds an E, Q, D or B command with `nrows` rows of `width` values. */
void jdbc_link_statement(struct db_session *session, char command,
                         const struct db_sql *sql, int64_t expect,
                         const struct db_value *values, size_t nrows,
                         size_t width);
/** Sends the request, and empties it in any case. */
enum status jdbc_link_send(struct db_session *session, struct diag *diag);
/** Reads a frame into session->frame. An E frame returns its failure. */
enum status jdbc_link_receive(struct db_session *session, char *letter,
                              struct diag *diag);
/** Sends the request and waits for its end. `result` may be NULL. */
enum status jdbc_link_ask(struct db_session *session, int64_t *result,
                          struct diag *diag);

/* --- jdbc_rows.c --------------------------------------------------------- */

enum status jdbc_rows_query(struct db_session *session,
                            const struct db_sql *sql,
                            const struct db_value *params, size_t nparams,
                            struct db_rows **rows, struct diag *diag);
/** Reads the rest of session->streaming, if any, into its memory. */
void jdbc_rows_detach(struct db_session *session);
enum status jdbc_rows_next(struct db_rows *rows, bool *more, struct diag *diag);
void jdbc_rows_close(struct db_rows *rows);
size_t jdbc_rows_columns(const struct db_rows *rows);
const char *jdbc_rows_name(const struct db_rows *rows, size_t column);
enum db_type jdbc_rows_type(const struct db_rows *rows, size_t column);
int64_t jdbc_rows_int64(struct db_rows *rows, size_t column);
double jdbc_rows_double(struct db_rows *rows, size_t column);
bool jdbc_rows_bool(struct db_rows *rows, size_t column);
struct text jdbc_rows_text(struct db_rows *rows, size_t column);
int64_t jdbc_rows_timestamp(struct db_rows *rows, size_t column);
struct uuid jdbc_rows_uuid(struct db_rows *rows, size_t column);

/* --- jdbc_bulk.c --------------------------------------------------------- */

/** Adds the command of a bulk statement to the request. */
enum status jdbc_bulk_add(struct db_session *session,
                          const struct db_queued *item, struct diag *diag);
enum status jdbc_bulk_lookup(struct db_session *session,
                             const struct db_table *table,
                             const struct text *keys, size_t nkeys,
                             db_lookup_fn fn, void *arg, struct diag *diag);

/* --- jdbc_shape.c -------------------------------------------------------- */

void jdbc_shape_name(const char *name, struct buffer *out);
void jdbc_shape_print(const struct db_session *session,
                      const struct db_shape *shape, struct buffer *out);
enum status jdbc_shape_create(struct db_session *session,
                              const struct db_shape *shape, struct diag *diag);
enum status jdbc_shape_alter(struct db_session *session,
                             const struct db_alteration *alteration,
                             struct diag *diag);
enum status jdbc_shape_describe(struct db_session *session, const char *name,
                                struct arena *arena, struct db_shape *shape,
                                bool *exists, struct diag *diag);
const char *jdbc_shape_fits(const struct db_session *session,
                            const struct db_shape_column *wanted,
                            const struct db_shape_column *actual);

#endif
