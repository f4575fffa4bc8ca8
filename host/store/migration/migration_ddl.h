/*
 * Migration DDL -- the statements that give an older schema the tables, columns
 * and indexes of the schema scripts, and those that drop what the scripts no
 * longer have. They are derived from what the database lacks, so they can be
 * repeated where DDL commits at once.
 */
#ifndef HOST_STORE_MIGRATION_MIGRATION_DDL_H
#define HOST_STORE_MIGRATION_MIGRATION_DDL_H

#include "store/schema/inspection.h"

/** Receives one filled statement, which changes `table`. */
typedef enum status (*migration_ddl_fn)(void *arg, const char *table,
                                        const char *name, struct text ddl,
                                        struct diag *diag);

/** Gives `fn` each missing column and index of the existing `tables` (TABLE_BIT
 * of each), columns first. */
enum status migration_ddl_missing(struct db *db, const struct names *names,
                                  const struct columns *columns,
                                  table_bits tables, migration_ddl_fn fn,
                                  void *arg, struct diag *diag) MUST_CHECK;

/** Drops the retired tables and columns, each in a transaction of its own. A
 * table that cannot be dropped is emptied, because no erasure would reach its
 * rows. Appends the statements that are left for the owner to `left`. */
enum status migration_ddl_drop(struct db *db, const struct names *names,
                               struct buffer *left,
                               struct diag *diag) MUST_CHECK;

/** Initializes `all` with the configured names, and with the own tables that
 * sagas still use although the configuration no longer names them. Always call
 * names_free. */
enum status migration_ddl_names(struct db *db, const struct names *names,
                                const struct columns *columns,
                                struct names *all,
                                struct diag *diag) MUST_CHECK;

#endif
