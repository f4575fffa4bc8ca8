/*
 * Field columns -- the columns of a read model's fields as a JSON object that
 * is the same on every database, so that rows can be compared.
 */
#ifndef HOST_APP_OPS_REPLAY_FIELD_COLUMNS_H
#define HOST_APP_OPS_REPLAY_FIELD_COLUMNS_H

#include "driver/db/db.h"
#include "model/declaration.h"

/** Appends any cell as JSON. Bytes become hexadecimal text. */
void field_columns_write_value(struct buffer *out,
                               const struct db_value *value);

/** Appends the JSON object for `values`, which has one value per declared
 * field. */
void field_columns_write(struct buffer *out,
                         const struct declaration *declaration,
                         const struct db_value *values);

/** The slices are valid during the call. */
typedef enum status (*field_columns_fn)(void *arg, const struct db_value *key,
                                        const struct db_value *state,
                                        struct text columns, struct diag *diag);

/** Reads the rows of a query table, or only that of `key` if it is not NULL. A
 * field that has no column is left out. Statuses as db_query. */
enum status field_columns_each(struct db *db,
                               const struct declaration *declaration,
                               const char *key, field_columns_fn fn, void *arg,
                               struct diag *diag) MUST_CHECK;

#endif
