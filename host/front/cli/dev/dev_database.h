/*
 * Dev database -- the database that `moontide dev` may change at will. A table
 * marks it, because the names of all other tables depend on the settings.
 */
#ifndef HOST_FRONT_CLI_DEV_DEV_DATABASE_H
#define HOST_FRONT_CLI_DEV_DEV_DATABASE_H

#include "app/application.h"

#define DEV_DATABASE_FOLDER ".moontide"

/** Creates DEV_DATABASE_FOLDER in the application's folder, hides it from git,
 * and locks it until *fd is closed. BUSY if another process has the lock. */
enum status dev_database_lock(const char *folder, int *fd,
                              struct diag *diag) MUST_CHECK;

/** Marks a database without tables. REFUSED if it has tables and no mark.
 * With `reset`, it then drops all other tables. */
enum status dev_database_init(const struct settings *settings, bool reset,
                              struct diag *diag) MUST_CHECK;

/** BUSY if a host other than `instance` is running on the database. */
enum status dev_database_check_unused(const struct settings *settings,
                                      const char *instance,
                                      struct diag *diag) MUST_CHECK;

/** Drops those of the tables that exist. No transaction may be open. */
enum status dev_database_drop(struct db *db, const struct text *tables,
                              size_t count, struct diag *diag) MUST_CHECK;

/** Drops a "VIEW" or a "SEQUENCE", if the current schema has it. */
enum status dev_database_drop_object(struct db *db, const char *kind,
                                     const char *name,
                                     struct diag *diag) MUST_CHECK;

/** Runs DDL in its own transaction. */
enum status dev_database_change(struct db *db, struct text sql,
                                struct diag *diag) MUST_CHECK;

#endif
