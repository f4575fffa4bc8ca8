/*
 * Query probe -- finds mistakes that a database without strict types accepts.
 * It prepares edited copies of the statement and never runs them, so the
 * database itself resolves the names, through aliases, subqueries and views.
 */
#ifndef HOST_FEATURE_QUERY_QUERY_PROBE_H
#define HOST_FEATURE_QUERY_QUERY_PROBE_H

#include "feature/query/query_decimal.h"

/** PERMANENT if a decimal field gets a stored decimal undivided, so that 12.50
 * would become 1250.00. Call it in a transaction. */
enum status query_probe_units(struct db *db,
                              const struct query_declaration *query,
                              const struct query_adapted *adapted,
                              struct diag *diag) MUST_CHECK;

/** PERMANENT if the database would take a word in double quotes for a string,
 * because no column has that name. */
enum status query_probe_quotes(struct db *db,
                               const struct query_declaration *query,
                               struct diag *diag) MUST_CHECK;

#endif
