/*
 * Query row -- writes a row of a declared query as JSON. Each database returns
 * its own types, so the declared fields determine the form.
 */
#ifndef HOST_FEATURE_QUERY_QUERY_ROW_H
#define HOST_FEATURE_QUERY_QUERY_ROW_H

#include "feature/query/query_decimal.h"

struct query_columns {
    const struct query_declaration *query;
    const struct query_adapted *adapted;
    const struct declaration_field **fields; /* of each column, or NULL */
    size_t count;
    /* The name of a field that got a double too large to show its last place,
     * or NULL. */
    const char *large;
};

/** Sets `fields` and `count`. PERMANENT unless each field has exactly one
 * column. */
enum status query_row_match(struct query_columns *columns,
                            const struct db_rows *rows, struct arena *arena,
                            struct diag *diag) MUST_CHECK;

/** Appends the current row as an object. PERMANENT if a value does not fit its
 * field. `arena` is scratch space. */
enum status query_row_write(struct query_columns *columns, struct db_rows *rows,
                            struct arena *arena, struct buffer *out,
                            struct diag *diag) MUST_CHECK;

/** Returns PERMANENT, for a field with more digits than a double has. */
enum status query_row_too_long(const char *field, struct diag *diag);

#endif
