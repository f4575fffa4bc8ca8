/*
 * Reuse -- keeps the work that SQLite would repeat at each start of a process.
 * The functions have the contracts of driver/db/driver.h.
 */
#ifndef SPEC_SIMULATOR_REUSE_H
#define SPEC_SIMULATOR_REUSE_H

#include "driver/db/driver.h"

/** A closed connection serves the next process, with its prepared statements.
 */
enum status reuse_connect(const struct db_options *options,
                          struct db_session **session, struct diag *diag);
void reuse_disconnect(struct db_session *session);

/** Lists the columns and keys of all tables once per version of the schema. */
enum status reuse_query(struct db_session *session, const struct db_sql *sql,
                        const struct db_value *params, size_t nparams,
                        struct db_rows **rows, struct diag *diag);

#endif
