/*
 * Connections -- the database connections that the server's threads share. A
 * thread holds one only during a batch. Idle ones close, except for the last.
 */
#ifndef HOST_FRONT_HTTP_CONNECTIONS_H
#define HOST_FRONT_HTTP_CONNECTIONS_H

#include "app/application.h"

struct admin_connections;

enum admin_use {
    ADMIN_USE_BACKGROUND,
    ADMIN_USE_BRIEF,
    ADMIN_USE_LONG, /* leaves a connection to recent brief uses */
};

/** One thread's use of the connections. All but `use` starts as zero. */
struct admin_loan {
    enum admin_use use;
    struct admin_connection *connection; /* NULL between batches */
    /* Two connections have the same era if the server cannot have been replaced
     * between them. It is never 0. */
    unsigned era;
};

/** Sets *all to NULL if the database's connections cannot be shared. */
enum status admin_connections_open(const struct settings *settings,
                                   struct admin_connections **all,
                                   struct diag *diag) MUST_CHECK;
/** Lends a verified connection to *db. If *db is NULL, success creates that
 * handle, which the caller must close. `needs` has APPLICATION_ flags. Returns
 * the statuses of db_open and application_verify. */
enum status admin_connections_take(struct admin_connections *all,
                                   unsigned needs, struct admin_loan *loan,
                                   struct db **db,
                                   struct diag *diag) MUST_CHECK;
/** Ends the loan, if there is one. A `suspect` connection is tested first. */
void admin_connections_return(struct admin_connections *all,
                              struct admin_loan *loan, struct db *db,
                              bool suspect);
/** All loans must have ended. NULL is allowed. */
void admin_connections_close(struct admin_connections *all);

#endif
