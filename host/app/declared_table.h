/*
 * Declared table -- the tables of a declaration. A projection's query table is
 * created and checked at startup, and a rebuild recreates it if its shape has
 * changed. An SQL projection creates its tables with its own SQL, which leaves
 * existing ones alone.
 */
#ifndef HOST_APP_DECLARED_TABLE_H
#define HOST_APP_DECLARED_TABLE_H

#include "app/application.h"
#include "schema/query_table.h"

/** Creates or checks the table; see query_table_prepare. */
enum status declared_table_prepare(struct application *app,
                                   const struct declaration *declaration,
                                   struct diag *diag) MUST_CHECK;

/** Creates it, inside db_begin_schema. */
enum status declared_table_create(struct application *app,
                                  const struct declaration *declaration,
                                  struct diag *diag) MUST_CHECK;

/** Whether a rebuild must recreate the table. CONFIG if that cannot fix it. */
enum status declared_table_unfit(struct application *app,
                                 const struct declaration *declaration,
                                 bool *unfit, struct diag *diag) MUST_CHECK;

/**
 * OK if the table exists as declared, otherwise CONFIG with the difference. If
 * the table is absent, sets *missing and leaves the message to the caller.
 */
enum status declared_table_fault(struct application *app,
                                 const struct declaration *declaration,
                                 bool *missing, struct diag *diag) MUST_CHECK;

/** Drops the table if its shape differs from the declaration. */
enum status declared_table_drop(struct application *app,
                                const struct declaration *declaration,
                                struct diag *diag) MUST_CHECK;

/**
 * Whether startup recreates the table automatically. That requires on_change =
 * "rebuild", a shape that differs from the stored one, and nothing else that
 * keeps the consumer from running.
 */
enum status declared_table_on_change(struct application *app,
                                     const struct declaration *declaration,
                                     bool *recreate,
                                     struct diag *diag) MUST_CHECK;

/**
 * Runs the SQL of `tables` if schema.create is on. CONFIG, naming the file and
 * the error, if it cannot be run.
 */
enum status declared_table_script(struct application *app,
                                  const struct declaration *declaration,
                                  struct diag *diag) MUST_CHECK;

/**
 * Returns true if `status` reports a missing table that has now been created,
 * so that the caller may retry. Otherwise `status` and `diag` are unchanged,
 * unless creating the table failed.
 */
bool declared_table_made(struct application *app,
                         const struct declaration *declaration,
                         enum status *status, struct diag *diag);

/** Creates the query table in another database, with only its unique indexes.
 */
enum status declared_table_scratch(struct db *db, const struct names *names,
                                   const struct declaration *declaration,
                                   struct diag *diag) MUST_CHECK;

#endif
