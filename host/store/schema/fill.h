/*
 * Fill -- fills table names into schema scripts and statements, for use before
 * a catalog is open.
 *
 * A text that names the event table or the snapshot table is filled once with
 * the shared name, and once for each aggregate type that has its own table.
 */
#ifndef HOST_STORE_SCHEMA_FILL_H
#define HOST_STORE_SCHEMA_FILL_H

#include "base/buffer.h"
#include "driver/db/catalog.h"
#include "store/schema/names.h"

#define FILL_ROUTINES 3

/** The table placeholders, followed by those of the routines that other
 * programs call, and a NULL. It must not be copied. */
struct fill_names {
    struct catalog_name list[TABLE_COUNT + FILL_ROUTINES + 1];
    char routines[FILL_ROUTINES][TABLE_NAME_MAX + 16];
};

/** Copies `tables`, and derives each routine's name from its table's name. */
void fill_names(const struct catalog_name *tables, struct fill_names *out);

/** Receives one filled text. `table` is the aggregate type's own table that the
 * text was filled for, or NULL for the shared tables. */
typedef enum status (*fill_fn)(void *arg, struct text filled, const char *table,
                               struct diag *diag);

/**
 * Calls `fn` with each filled version of `raw`. CONFIG if a derived name, such
 * as an index's, exceeds TABLE_NAME_MAX. Some databases would truncate it, and
 * two names could then collide.
 */
enum status fill_each(struct text raw, const struct names *names, fill_fn fn,
                      void *arg, struct diag *diag) MUST_CHECK;

/** Runs each filled version of a DDL script. */
enum status fill_apply(struct db *db, struct text raw,
                       const struct names *names, struct diag *diag) MUST_CHECK;

/** Appends `raw`, filled for one table. That table, which may be the own table
 * of an aggregate or saga, takes the place of `like`. */
enum status fill_for(struct text raw, const struct names *names,
                     enum table_id like, const char *table, struct buffer *out,
                     struct diag *diag) MUST_CHECK;

/** Whether the text has the table's placeholder. */
bool fill_mentions(struct text raw, enum table_id id);

/** Runs a query on the shared tables, as db_rows_each. */
enum status fill_rows(struct db *db, const struct names *names,
                      enum sql_statement statement, db_row_fn fn, void *arg,
                      struct diag *diag) MUST_CHECK;

/** Runs a statement on the shared tables. */
enum status fill_execute(struct db *db, const struct names *names,
                         enum sql_statement statement,
                         const struct db_value *params, size_t nparams,
                         struct diag *diag) MUST_CHECK;

/** Runs a statement on any table, which replaces the event table's
 * placeholder. */
enum status fill_execute_on(struct db *db, const char *table,
                            enum sql_statement statement,
                            struct diag *diag) MUST_CHECK;

/** Reads one number from the shared tables, as db_query_int64. */
enum status fill_query(struct db *db, const struct names *names,
                       enum sql_statement statement, int64_t *value,
                       bool *found, struct diag *diag) MUST_CHECK;

/** TABLE_BIT of each table that this script creates. */
table_bits fill_created(struct text raw);

/** The name of the script that creates a table; NULL when there is none. */
const char *fill_script_of(const char *dialect, enum table_id id);

#endif
