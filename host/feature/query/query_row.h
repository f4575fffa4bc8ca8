/*
 * Query row -- writes a row of a declared query as JSON. Each database returns
 * its own types, so the declared fields determine the form.
 */
#ifndef HOST_FEATURE_QUERY_QUERY_ROW_H
#define HOST_FEATURE_QUERY_QUERY_ROW_H

#include "model/query_declaration.h"

/** The declared field of each column of a result, or NULL. */
struct query_columns {
    const struct query_declaration *query;
    const struct declaration_field **fields;
    size_t count;
};

/** PERMANENT unless each field has exactly one column. */
enum status query_row_match(const struct query_declaration *query,
                            const struct db_rows *rows, struct arena *arena,
                            struct query_columns *columns,
                            struct diag *diag) MUST_CHECK;

/** Appends the current row as an object. PERMANENT if a value does not fit its
 * field. `arena` is scratch space. */
enum status query_row_write(const struct query_columns *columns,
                            struct db_rows *rows, struct arena *arena,
                            struct buffer *out, struct diag *diag) MUST_CHECK;

#endif
