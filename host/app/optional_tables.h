/*
 * Optional tables -- tables that are required only while a feature is in use.
 */
#ifndef HOST_APP_OPTIONAL_TABLES_H
#define HOST_APP_OPTIONAL_TABLES_H

#include "app/application.h"

/**
 * Creates the missing `tables` (TABLE_BIT of each) and checks their columns and
 * the privileges to read and write them. Call it on start and reload, outside a
 * transaction. CONFIG: a table is missing and schema.create is off. REFUSED: a
 * column or privilege is missing.
 */
enum status optional_tables_require(struct application *app, table_bits tables,
                                    struct diag *diag) MUST_CHECK;

/** Like optional_tables_require, for tables that the application can do
 * without. Sets *usable, and fails only if the database is unavailable. */
enum status optional_tables_try(struct application *app, table_bits tables,
                                bool *usable, struct diag *diag) MUST_CHECK;

/** Checks the columns and keys of `tables`. CONFIG: one is missing. */
enum status optional_tables_check(struct application *app, table_bits tables,
                                  struct diag *diag) MUST_CHECK;

/** Inspects all optional tables at once, and sets app->tables_surveyed if they
 * are complete. Until the caller clears that, the functions above check only
 * privileges. Fails only if the database is unavailable. */
enum status optional_tables_survey(struct application *app,
                                   struct diag *diag) MUST_CHECK;

/** Whether the table exists and may be read. It changes nothing. */
bool optional_tables_can_read(struct application *app, enum table_id id);

#endif
