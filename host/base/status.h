/*
 * Status -- the outcomes that functions return, and the error that goes with
 * them.
 *
 * Every function that can fail returns an enum status and fills a struct diag
 * with a message for the user. Code decides by the status, never by the text.
 */
#ifndef HOST_BASE_STATUS_H
#define HOST_BASE_STATUS_H

#include "base/attribute.h"

#include <stdbool.h>
#include <stddef.h>

/* Columns: name, value, word. The comments give the meaning or the response. */
#define STATUS_MAP(X)                                                          \
    X(OK, 0, "ok")                                                             \
    X(CONFLICT, -1, "conflict")       /* run the transaction again */          \
    X(LOST, -2, "lost")               /* reconnect; COMMIT outcome unknown */  \
    X(UNIQUE, -3, "unique")           /* diag.constraint names the index */    \
    X(PERMANENT, -4, "permanent")     /* a retry would fail again */           \
    X(INVALID, -5, "invalid")         /* bad input: message or data */         \
    X(USAGE, -6, "usage")             /* bad command line */                   \
    X(CONFIG, -7, "config")           /* configuration or script error */      \
    X(REFUSED, -8, "refused")         /* rejected by a guard or the domain */  \
    X(UNAVAILABLE, -9, "unavailable") /* database cannot be reached */         \
    X(BUSY, -10, "busy")              /* locked elsewhere: try later */        \
    X(LIMIT, -11, "limit")            /* a configured limit was exceeded */    \
    X(FAILED, -12, "failed")          /* a handler or an operation failed */   \
    X(FENCED, -13, "fenced")          /* another owner changed the row */      \
    X(STOPPED, -14, "stopped")        /* a stop was requested */

enum status {
#define STATUS_ENUM(name, value, word) STATUS_##name = (value),
    STATUS_MAP(STATUS_ENUM)
#undef STATUS_ENUM
};

#define DIAG_MESSAGE_SIZE 2048
#define DIAG_NAME_SIZE    128

/** Who is responsible for a statement that the database refused. A message is
 * never failed for BLAME_HOST, because every other message would fail too. Code
 * that converts an error must keep its blame. */
enum blame {
    BLAME_UNKNOWN, /* possibly the data of a message */
    BLAME_SCRIPT,  /* a script's statement or its data */
    BLAME_GRANT,   /* a script's statement lacks a privilege */
    BLAME_HOST,    /* the host's own statement fails with any data */
};

/** Plain data, owned by the caller; may live on the stack. */
struct diag {
    enum status status;
    char message[DIAG_MESSAGE_SIZE]; /* UTF-8, never cut inside a character */
    /* UNIQUE: the constraint, index or columns. PERMANENT: the missing table,
     * if that is the cause. */
    char constraint[DIAG_NAME_SIZE];
    /* PERMANENT: the statement fails with any parameters, for example because
     * it names a missing column. */
    bool malformed;
    bool denied; /* PERMANENT: the database user lacks a privilege */
    /* PERMANENT: a value does not fit its type. Only PostgreSQL reports it. */
    bool bad_value;
    enum blame blame;
};

/** The word of a status, for logs and JSON. Never NULL. */
const char *status_word(enum status status);

/** Fills `diag` (may be NULL) and returns `status`. */
enum status diag_set(NULLABLE struct diag *diag, enum status status,
                     const char *format, ...) PRINTF_LIKE(3, 4) NONNULL(3);

/** Prefixes the message with "context: ". Returns its status. */
enum status diag_wrap(NULLABLE struct diag *diag, const char *format, ...)
    PRINTF_LIKE(2, 3) NONNULL(2);
/** Appends to the message. Returns its status. */
enum status diag_append(NULLABLE struct diag *diag, const char *format, ...)
    PRINTF_LIKE(2, 3) NONNULL(2);

/** Stores the message's first quoted name, without its schema, in
 * diag->constraint. Does nothing if there is none. */
void diag_name_quoted(NULLABLE struct diag *diag, const char *message,
                      char quote) NONNULL(2);

#endif
