/*
 * Saga table -- keeps a saga's instances in the table that schema.sagas names.
 * CONSUMERS.saga_table records the table in use; NULL means the shared table. A
 * move raises the consumer's epoch, which makes other hosts compare the
 * recorded table with their configuration.
 */
#ifndef HOST_MODEL_SAGA_SAGA_TABLE_H
#define HOST_MODEL_SAGA_SAGA_TABLE_H

#include "engine/rows/registry.h"
#include "store/schema/names.h"

/** Adds a catalog variant, keyed by saga type, for each saga with its own
 * table. */
enum status saga_table_catalogs(struct catalog *catalog, const char *dialect,
                                const struct names *names,
                                struct diag *diag) MUST_CHECK;

/** The table that holds the instances. It borrows from the arguments. */
struct text saga_table_of(const struct consumer_row *row,
                          const struct names *names);

/** REFUSED if the instances are not in the configured table. */
enum status saga_table_check(struct db *db, const struct names *names,
                             const char *saga_type,
                             struct diag *diag) MUST_CHECK;

/** Moves the instances of a registered saga to the configured table, in one
 * transaction of its own. *moved is -1 if that table is already in use. */
enum status saga_table_move(struct db *db, const struct names *names,
                            const char *saga_type, int64_t *moved,
                            struct diag *diag) MUST_CHECK;

/** A statement for the table that holds this saga's instances. */
const struct db_sql *saga_table_sql(const struct db *db, struct text saga_type,
                                    enum sql_statement name);

#endif
