/*
 * Query types -- follows the declared types of columns and arguments through a
 * statement, because SQLite's values do not distinguish decimals from doubles.
 */
#ifndef HOST_FEATURE_QUERY_QUERY_TYPES_H
#define HOST_FEATURE_QUERY_QUERY_TYPES_H

#include "driver/db/shape.h"
#include "feature/query/query_text.h"

struct query_types {
    const struct query_declaration *query;
    /* One for each of the query's tables. A missing table has no columns. */
    struct db_shape *shapes;
};

/** Describes the query's tables. Returns the statuses of db_query. */
enum status query_types_load(struct query_types *types, struct db *db,
                             struct arena *arena, struct diag *diag) MUST_CHECK;

/** Whether the column may reach a division that must keep its fraction. */
bool query_types_divides(const struct query_types *types,
                         const struct query_text *text, const char *column);

/** Sets `is_double` of the tokens that start an operand of that type. */
void query_types_mark(const struct query_types *types, struct query_text *text);
/** Whether the chain of operands has a marked one. */
bool query_types_has_double(const struct query_text *text, size_t from,
                            size_t to);

#endif
