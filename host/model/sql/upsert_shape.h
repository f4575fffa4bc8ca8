/*
 * Upsert shape -- the table, columns and roles of a ctx:upsert call, validated
 * once and shared by the calls that repeat them.
 */
#ifndef HOST_MODEL_SQL_UPSERT_SHAPE_H
#define HOST_MODEL_SQL_UPSERT_SHAPE_H

#include "model/sql/handler_sql.h"

struct upsert_shape {
    struct upsert_shape *next;
    struct db_table table; /* keys first; every type is DB_NULL */
    size_t nkeys;
    const char *where; /* for the caller; NULL in a new shape */
};

/** Finds the shape in *list, or adds it with memory from `arena`. Unless
 * `where` is NULL, the shape must be of that line. INVALID: a bad name, no key,
 * or a column that is both key and value. */
enum status upsert_shape_of(struct upsert_shape **list, struct arena *arena,
                            const char *table, const struct handler_value *keys,
                            size_t nkeys, const struct handler_value *values,
                            size_t nvalues, const char *where,
                            struct upsert_shape **shape,
                            struct diag *diag) MUST_CHECK;

#endif
