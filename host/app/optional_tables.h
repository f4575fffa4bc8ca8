/*
 * Optional tables -- tables that are required only while a feature is in use.
 */
#ifndef HOST_APP_OPTIONAL_TABLES_H
#define HOST_APP_OPTIONAL_TABLES_H

#include "app/application.h"

/** Without one of these tables, a safeguard is off. */
#define OPTIONAL_TABLES_SAFEGUARDS                                             \
    (TABLE_BIT(TABLE_STATE) | TABLE_BIT(TABLE_CALL_KEYS) |                     \
     TABLE_BIT(TABLE_INBOX_SOURCES) | TABLE_BIT(TABLE_INBOX_MARKS) |           \
     TABLE_BIT(TABLE_EVENT_CONTRACTS) | TABLE_BIT(TABLE_SAGA_ROUNDS))

/** Under schema.require_safeguards, checks that those tables exist, and creates
 * the missing ones if `create` is set. CONFIG: one is missing. */
enum status optional_tables_safeguard(struct application *app, bool create,
                                      struct diag *diag) MUST_CHECK;

/**
 * Creates the missing `tables` (TABLE_BIT of each) and checks their columns and
 * the privileges to read and write them. Call it on start and reload, outside a
 * transaction. CONFIG: a table is missing and schema.create is off. REFUSED: a
 * column or privilege is missing.
 */
enum status optional_tables_require(struct application *app, table_bits tables,
                                    struct diag *diag) MUST_CHECK;

/** Like optional_tables_require, for tables that the application can do
 * without. Sets *usable, and fails only if the database is unavailable, or
 * under schema.require_safeguards. */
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
