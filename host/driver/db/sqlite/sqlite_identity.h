/*
 * SQLite identity -- notices when the database file, its -wal or its -shm is
 * moved, deleted or replaced, and decides when they can be opened again.
 *
 * The three files are one database. SQLite finds them by name, and creates an
 * empty -wal if there is none. Opening an incomplete set therefore hides the
 * latest commits, and the next write damages the database.
 */
#ifndef HOST_DRIVER_DB_SQLITE_SQLITE_IDENTITY_H
#define HOST_DRIVER_DB_SQLITE_SQLITE_IDENTITY_H

#include "base/status.h"

#include <sqlite3.h>
#include <sys/types.h>

enum sqlite_part { SQLITE_PART_MAIN, SQLITE_PART_WAL, SQLITE_PART_SHM };
#define SQLITE_PARTS 3

struct sqlite_known_file {
    char *path; /* NULL: not known */
    int pin;    /* O_PATH descriptor, which follows the file when it moves */
    dev_t device;
    ino_t inode;
};

/** If all fields are zero, no file is known, as for an in-memory database. */
struct sqlite_identity {
    struct sqlite_known_file files[SQLITE_PARTS];
};

/** Records the files of a connection that has read the database. */
void sqlite_identity_record(struct sqlite_identity *identity, const char *path);
void sqlite_identity_free(struct sqlite_identity *identity);

/** UNAVAILABLE unless every known file is at its path. */
enum status sqlite_identity_check(const struct sqlite_identity *identity,
                                  struct diag *diag) MUST_CHECK;

/** PERMANENT if another file is at the path of the database file. */
enum status sqlite_identity_same(const struct sqlite_identity *identity,
                                 struct diag *diag) MUST_CHECK;

/**
 * Call before the first read of a new connection. BUSY after `timeout_us` if
 * another connection uses the database and its -wal or -shm is missing.
 */
enum status sqlite_identity_await_complete(sqlite3 *handle, int64_t timeout_us,
                                           struct diag *diag) MUST_CHECK;

/**
 * Call outside a transaction, before replacing a connection. Saves the commits
 * of a deleted -wal in the database file. On UNAVAILABLE, keep the connection,
 * because a moved file may still be put back. PERMANENT means that the commits
 * cannot be saved.
 */
enum status sqlite_identity_save_wal(const struct sqlite_identity *identity,
                                     sqlite3 *handle,
                                     struct diag *diag) MUST_CHECK;

/** Call before sqlite3_close, which would checkpoint and delete a -wal that
 * may be another connection's. Afterwards only the database file is known. */
void sqlite_identity_release(struct sqlite_identity *identity, sqlite3 *handle);

#endif
