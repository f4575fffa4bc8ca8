/*
 * SQL names -- finds the tables that users' SQL mentions, reads and creates.
 */
#ifndef HOST_SCRIPT_VALUE_SQL_NAMES_H
#define HOST_SCRIPT_VALUE_SQL_NAMES_H

#include "base/arena.h"
#include "base/text.h"

/** Whether the SQL has the name as a whole word, quoted or not, in any case.
 * Strings and comments do not count. Dollar quotes do, because they usually
 * hold the body of a function. */
bool sql_names_has(struct text sql, const char *dialect, const char *name);

/** Whether the statement has the name where a table is expected. Columns and
 * aliases with that name do not match. */
bool sql_names_reads(struct text sql, const char *dialect, const char *table);

/** The table that a plain INSERT, REPLACE, MERGE or UPDATE writes, or
 * TEXT_NONE. A name with a schema counts as none. */
struct text sql_names_written(struct text sql, const char *dialect);

/** Lists the permanent tables that the SQL creates, in `arena`: those without a
 * schema, unquoted, or the `qualified` ones, as written. */
const char **sql_names_created(struct text sql, const char *dialect,
                               bool qualified, struct arena *arena,
                               size_t *count);

/** Finds the next qualified name, `left.right`, and advances *rest past it. It
 * also searches strings and comments, because a string can be the body of a
 * function. */
bool sql_names_next_pair(struct text *rest, struct text *left,
                         struct text *right);

#endif
