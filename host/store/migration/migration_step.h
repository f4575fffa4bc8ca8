/*
 * Migration step -- runs the statements of one file of sql/DIALECT/migration.
 * sql/README.md describes those files.
 */
#ifndef HOST_STORE_MIGRATION_MIGRATION_STEP_H
#define HOST_STORE_MIGRATION_MIGRATION_STEP_H

#include "store/schema/columns.h"

/** The files that are not conversions. */
enum { STEP_PREVIEW = 0, STEP_EXTEND = 1, STEP_FENCE = 2, STEP_FINISH = 999 };

/** The step with this number, which must exist. */
const struct catalog_step *migration_step_find(const struct db *db, int number);

/** The text of a step's statement, or TEXT_NONE. */
struct text migration_step_text(const struct catalog_step *step,
                                const char *statement);

/** Runs a statement on the shared tables. `fn` gets the rows of a query, and is
 * NULL for any other statement. */
enum status migration_step_run(struct db *db, const struct names *names,
                               int number, const char *statement,
                               const struct db_value *params, size_t nparams,
                               db_row_fn fn, void *arg,
                               struct diag *diag) MUST_CHECK;

/** Whether the database has every retired table that the text names. */
bool migration_step_can_run(struct text sql, const struct names *names,
                            const struct columns *columns);

/** Whether the step has statements, and all of them can run. */
bool migration_step_applies(const struct catalog_step *step,
                            const struct names *names,
                            const struct columns *columns);

/** Converts the page after `key` in the caller's transaction, and adds its rows
 * to *rows. `key` is JSON, and is empty before the first page and after the
 * last. */
enum status migration_step_page(struct db *db, const struct names *names,
                                const struct catalog_step *step,
                                struct buffer *key, int64_t *rows,
                                struct diag *diag) MUST_CHECK;

#endif
