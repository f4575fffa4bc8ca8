/*
 * Declared table -- the tables of a declaration. A keyed projection's query
 * table is created and checked at startup, and altered by a rebuild. A SQL
 * projection's own script creates its missing tables.
 */
#ifndef HOST_APP_DECLARED_TABLE_H
#define HOST_APP_DECLARED_TABLE_H

#include "app/application.h"
#include "store/schema/query_table_change.h"

/** Creates or checks the query table; see query_table_prepare. */
enum status declared_table_prepare(struct application *app,
                                   const struct declaration *declaration,
                                   struct diag *diag) MUST_CHECK;

/** Creates the query table. Call it inside db_begin_schema. */
enum status declared_table_create(struct db *db,
                                  const struct declaration *declaration,
                                  struct diag *diag) MUST_CHECK;

/** Sets *unfit if a rebuild must create or alter the query table. CONFIG if the
 * existing table is not a query table. */
enum status declared_table_unfit(struct application *app,
                                 const struct declaration *declaration,
                                 bool *unfit, struct diag *diag) MUST_CHECK;

/** CONFIG unless the query table matches the declaration. If the table is
 * missing, *missing is set and the caller writes the error message. */
enum status declared_table_fault(struct application *app,
                                 const struct declaration *declaration,
                                 bool *missing, struct diag *diag) MUST_CHECK;

/** Returns the error that declared_table_prepare would return, and sets
 * *missing if it would create the table. It only reads. */
enum status declared_table_check(struct application *app,
                                 const struct declaration *declaration,
                                 bool *missing, struct diag *diag) MUST_CHECK;

/** Runs query_table_change. The caller sets only `force` and `trial`. */
enum status declared_table_change(struct application *app,
                                  const struct declaration *declaration,
                                  struct query_table_change *change,
                                  struct diag *diag) MUST_CHECK;

/** Runs query_table_change_check_columns. */
enum status declared_table_check_columns(struct application *app,
                                         const struct declaration *declaration,
                                         struct diag *diag) MUST_CHECK;

/** Compares the declaration with its stored fingerprint, in a separate
 * transaction. *runs is false if the projection is new or waits for an
 * operator. */
enum status declared_table_read_change(struct application *app,
                                       const struct declaration *declaration,
                                       struct fingerprint_change *change,
                                       bool *runs,
                                       struct diag *diag) MUST_CHECK;

/** Whether on_change = "rebuild" makes the next start change the query table.
 */
enum status declared_table_on_change(struct application *app,
                                     const struct declaration *declaration,
                                     bool *rebuilds,
                                     struct diag *diag) MUST_CHECK;

/** Runs the `tables` script if schema.create is on. CONFIG names the file and
 * the error. */
enum status declared_table_script(struct application *app,
                                  const struct declaration *declaration,
                                  struct diag *diag) MUST_CHECK;

/** The same in any database, for a declaration that has a file. */
enum status declared_table_script_in(struct db *db,
                                     const struct declaration *declaration,
                                     struct diag *diag) MUST_CHECK;

/** Creates a missing table after a failure. Returns true if *status was FAILED
 * because of a missing table that now exists. Otherwise `status` and `diag`
 * change only if creating the table failed. */
bool declared_table_made(struct application *app,
                         const struct declaration *declaration,
                         enum status *status, struct diag *diag);

/** Creates the query table in another database, with only its unique indexes.
 */
enum status declared_table_scratch(struct db *db, const struct names *names,
                                   const struct declaration *declaration,
                                   struct diag *diag) MUST_CHECK;

#endif
