/*
 * Columns -- the columns that the host's tables need. Checks for missing
 * columns, wrong types, and collations that treat distinct keys as equal.
 */
#ifndef HOST_STORE_SCHEMA_COLUMNS_H
#define HOST_STORE_SCHEMA_COLUMNS_H

#include "base/arena.h"
#include "base/buffer.h"
#include "base/map.h"
#include "driver/db/db.h"
#include "store/schema/column_type.h"
#include "store/schema/names.h"

struct column_facts; /* store/schema/columns.c */

/** The tables and columns of a database. Owned by the caller. */
struct columns {
    struct arena arena;
    struct map found;           /* "table" and "table.column", lower case */
    struct column_facts *facts; /* indexed by the values of `found` */
    size_t nfacts;
};

#define COLUMNS_EMPTY ((struct columns){ARENA_EMPTY, MAP_EMPTY, NULL, 0})

/** Reads the database's tables and columns. */
enum status columns_read(struct db *db, struct columns *columns,
                         struct diag *diag) MUST_CHECK;
void columns_free(struct columns *columns);

/** Whether the column exists, or the table if `column` is NULL. Ignores
 * case. */
bool columns_has(const struct columns *columns, const char *table,
                 const char *column);

/** The columns a table must have; ends with NULL. */
const char *const *columns_wanted(enum table_id id);

/** The first wanted column that an existing table lacks, or NULL. */
const char *columns_lacking(const struct columns *columns, const char *table,
                            enum table_id like);

/** Returns the first key column of an existing table that does not compare byte
 * by byte, and its collation. NULL if there is none. */
const char *columns_merging(const struct columns *columns, const char *table,
                            enum table_id like, const char **collation);

/** Describes the table's columns for which column_type_compare returns `fit`.
 * Puts "; " before each description, unless `out` is empty. */
void columns_describe(const struct columns *columns, const char *dialect,
                      const char *table, enum table_id like,
                      enum column_fit fit, struct buffer *out);

#endif
