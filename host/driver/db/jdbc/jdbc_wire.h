/*
 * JDBC wire -- the encoding of the bridge's protocol. It does no I/O.
 *
 * A number has 8 bytes, the most significant first. A text is its length and
 * its bytes. A value is a byte of enum db_type and, unless it is NULL, a number
 * or a text. A list is its type, its length, and its numbers or texts.
 *
 * A request is a 4-byte length and commands, each a letter with arguments:
 *
 *   O        open: version, URL, jar, flags, lock wait, silence, host tables
 *   R, W, L  begin a transaction that reads, writes or changes the schema
 *   C, X     commit, roll back
 *   S, U     set or return to a savepoint: depth
 *   N, P     get the time; check that the database is writable
 *   E, Q, D  execute, query, run a script: origin, time limit, expected rows,
 *            SQL, number of rows, values per row, values
 *   B        like E, for each row. Of several statements, each gets the rows
 *            that the one before did not find.
 *
 * The answer is frames, each a 4-byte length, a letter and values. It ends
 * with K or E. The commands after a failed one do not run.
 *
 *   H        the names of a result's columns
 *   R        whole rows
 *   K        the time or the number of changed rows
 *   E        the failed command's index, kind of failure, message, name
 */
#ifndef HOST_DRIVER_DB_JDBC_JDBC_WIRE_H
#define HOST_DRIVER_DB_JDBC_JDBC_WIRE_H

#include "base/buffer.h"
#include "driver/db/value.h"

#define JDBC_WIRE_VERSION 1

void jdbc_wire_number(struct buffer *out, int64_t number);
void jdbc_wire_text(struct buffer *out, struct text text);
void jdbc_wire_value(struct buffer *out, const struct db_value *value);

/** Takes a value from the start of *rest, into which its text then points.
 * False if there is no valid value. */
bool jdbc_wire_take(struct text *rest, struct db_value *value);

/** Converts an E frame to its status. LOST if the frame is not valid. */
enum status jdbc_wire_failure(struct text frame, size_t *command,
                              struct diag *diag);

#endif
