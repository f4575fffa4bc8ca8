/*
 * Query probe -- finds a mistake that a database without strict types accepts.
 * It prepares an edited copy of the statement and never runs it, so the
 * database itself resolves the names, through aliases, subqueries and views.
 */
#ifndef HOST_FEATURE_QUERY_QUERY_PROBE_H
#define HOST_FEATURE_QUERY_QUERY_PROBE_H

#include "model/query_declaration.h"

/** PERMANENT if the database would take a word in double quotes for a string,
 * because no column has that name. */
enum status query_probe_quotes(struct db *db,
                               const struct query_declaration *query,
                               struct diag *diag) MUST_CHECK;

#endif
