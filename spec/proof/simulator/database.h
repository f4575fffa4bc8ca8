/*
 * Database -- SQLite behind a driver that fails as a server does. It replaces
 * driver/db/driver_list.c.
 */
#ifndef SPEC_SIMULATOR_DATABASE_H
#define SPEC_SIMULATOR_DATABASE_H

#include <stdbool.h>

void database_open(void);

/** The number of the transaction that is writing. SQLite allows only one. */
int database_transaction(void);

/** Closes the connections of the current task, as the end of a process does. */
void database_end_task(void);

/** Rolls back all transactions and refuses calls until database_start. If
 * `pooled`, connections without a transaction stay open. */
void database_stop(bool pooled);
/** Accepts calls again, with another server id. */
void database_start(void);

#endif
