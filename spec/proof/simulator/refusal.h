/*
 * Refusal -- faults that last for a while and affect all processes: a revoked
 * privilege, a full disk and a read-only server.
 */
#ifndef SPEC_SIMULATOR_REFUSAL_H
#define SPEC_SIMULATOR_REFUSAL_H

#include "driver/db/driver.h"
#include "fault.h"

/** Starts `fault` if it is of these kinds. FAULT_DENY applies to one of the
 * next statements of a host. */
void refusal_start(enum fault fault, int64_t us);
/** The time at which the last refusal ends; 0 if there was none. */
int64_t refusal_end(void);

/** Each returns the server's error, or OK. */
enum status refusal_of_connection(struct diag *diag);
enum status refusal_of_statement(const struct db_sql *sql, struct diag *diag);
enum status refusal_of_rows(const struct db_table *table, bool writes,
                            struct diag *diag);

/** Whether the error reports a revoked privilege. It may end a process. */
bool refusal_explains(const struct diag *diag);

#endif
