/*
 * Table change -- compares the tables of a declaration with the database.
 */
#ifndef HOST_APP_DEPLOY_FACTS_TABLE_CHANGE_H
#define HOST_APP_DEPLOY_FACTS_TABLE_CHANGE_H

#include "app/application.h"

/** Checks the tables of a projection that keeps its name, and only reads. Sets
 * *creates unless they exist, or a rebuild will create them. `previous` holds
 * the running scripts, or is NULL. */
enum status table_change_inspect(struct application *app,
                                 const struct script *previous,
                                 const struct declaration *declaration,
                                 bool *creates, struct diag *diag) MUST_CHECK;

/** Finds the first table of the `tables` file that does not exist, or
 * TEXT_NONE. Call it outside a transaction. */
enum status table_change_find_missing(struct db *db,
                                      const struct declaration *declaration,
                                      struct text *missing,
                                      struct diag *diag) MUST_CHECK;

#endif
