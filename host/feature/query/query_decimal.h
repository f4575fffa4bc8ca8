/*
 * Query decimal -- adapts a query to a database without a decimal type. A text
 * for all dialects reads its tables through common table expressions of the
 * same names, which turn the stored 1250 into 12.50.
 */
#ifndef HOST_FEATURE_QUERY_QUERY_DECIMAL_H
#define HOST_FEATURE_QUERY_QUERY_DECIMAL_H

#include "model/query_declaration.h"

/** Whether the field is a decimal with places, or contains one. */
bool query_decimal_is_fraction(const struct declaration_field *field);
bool query_decimal_any(const struct declaration_field *fields, size_t count);

/** The scale of a keyed projection's decimal field. 0 for any other column. */
int query_decimal_scale(const struct query_declaration *query,
                        const char *table, const char *column);

/** Rewrites *sql in `arena`, if the query has decimals. Returns the statuses
 * of db_query and query_probe_units. */
enum status query_decimal_adapt(struct db *db,
                                const struct query_declaration *query,
                                struct arena *arena, struct db_sql *sql,
                                struct diag *diag) MUST_CHECK;

#endif
