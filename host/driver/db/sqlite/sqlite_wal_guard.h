/*
 * SQLite WAL guard -- protects a connection's checkpoints from the WAL-reset
 * bug of SQLite before 3.51.3 (https://sqlite.org/wal.html#walresetbug).
 *
 * A checkpoint reads the log's length before it locks out the writers that
 * restart the log. If one restarts it in between, the checkpoint marks frames
 * of the new log as copied, and their commits never reach the database file.
 * Every mode can meet this, because a checkpoint continues without the write
 * lock if that is busy.
 */
#ifndef HOST_DRIVER_DB_SQLITE_SQLITE_WAL_GUARD_H
#define HOST_DRIVER_DB_SQLITE_SQLITE_WAL_GUARD_H

#include <sqlite3.h>

/** Makes a checkpoint of this connection copy nothing if the log has restarted
 * since the checkpoint began. No writer waits for the guard. Call it once; the
 * connection frees the guard when it closes. */
void sqlite_wal_guard_install(sqlite3 *handle);

#endif
