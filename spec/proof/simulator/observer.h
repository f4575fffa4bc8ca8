/*
 * Observer -- a connection that never fails. It keeps the records of the
 * outside world in temporary tables, checks the rules of rules.sql, and copies
 * the database.
 */
#ifndef SPEC_SIMULATOR_OBSERVER_H
#define SPEC_SIMULATOR_OBSERVER_H

#include "base/buffer.h"
#include "plan.h"

void observer_open(const struct plan *plan);

/** Runs SQL on the temporary tables. The format is sqlite3_mprintf's. */
void observer_record(const char *format, ...);

/** Whether a query returns a row. The format is sqlite3_mprintf's. */
bool observer_finds(const char *format, ...);

/** The result of a query for one number; 0 for NULL or no row. */
int64_t observer_number(const char *format, ...);

/** Checks the rules whose names begin with `prefix`. If one is broken, it
 * returns false and describes the first offending rows in `why`. */
bool observer_check(const char *prefix, struct buffer *why);

/** From now on, a rule that names a missing table is broken. */
void observer_expect_tables(void);

/** Like observer_check, but a broken rule fails the run. */
void observer_require(const char *prefix);

/** Adds the application's results to the digest of the trace. */
void observer_mix(void);

/** Copies the committed state of the database. */
void observer_copy(void);
/** Puts the copy back. No transaction may be open. */
void observer_restore(void);

#endif
