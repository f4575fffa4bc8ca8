/*
 * Lending -- moves a server connection between handles. Much of an application
 * points to its handle, so threads share the connections and keep the handles.
 */
#ifndef HOST_DRIVER_DB_DB_LEND_H
#define HOST_DRIVER_DB_DB_LEND_H

#include "driver/db/db.h"

/** Identifies a socket, even after its descriptor has been reused. */
struct db_lend_socket {
    int fd;
    uint64_t inode;
};

/** Whether the functions below support the URL's driver. */
bool db_lend_is_possible(const char *url);
/** Returns a handle to the same database, without a connection. The caller must
 * call db_close. */
struct db *db_lend_handle(const struct db *like, int64_t busy_timeout);
/** Moves the connection to a handle that has none, and applies that handle's
 * lock waits. Call db_lend_end even after LOST. */
enum status db_lend(struct db *owner, struct db *borrower,
                    struct diag *diag) MUST_CHECK;
/** Rolls back, and moves the connection back. Returns false if it is lost. */
bool db_lend_end(struct db *owner, struct db *borrower);
/** Makes the owner's session like a new one, and reconnects if necessary. */
enum status db_lend_renew(struct db *owner, struct diag *diag) MUST_CHECK;

struct db_lend_socket db_lend_socket_of(const struct db *db);
/** Whether neither side has closed the socket. It sends nothing, and another
 * thread may be using the connection. */
bool db_lend_is_open(struct db_lend_socket socket);

#endif
