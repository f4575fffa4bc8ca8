/*
 * Copy value -- carries a value between columns that two databases type
 * differently, and hashes it so that both sides agree.
 */
#ifndef HOST_FEATURE_COPY_COPY_VALUE_H
#define HOST_FEATURE_COPY_COPY_VALUE_H

#include "driver/db/db.h"
#include "driver/db/shape.h"
#include "feature/copy/copy_limit.h"

/* In the order of precedence: a column pair has the later of its two forms. */
enum copy_form {
    COPY_ANY, /* SQLite's column without a type */
    COPY_TEXT,
    COPY_PADDED, /* trailing spaces do not count */
    COPY_BYTES,
    COPY_INTEGER,
    COPY_DOUBLE,
    COPY_BOOLEAN,
    COPY_DECIMAL,
    COPY_UUID,
    COPY_DATE,
    COPY_TIME,
    COPY_TIMESTAMP,
    COPY_JSON, /* the database rewrites the text */
};

enum copy_side { COPY_FROM, COPY_TO };

struct copy_column {
    const struct db_shape_column *shape[2]; /* by side */
    enum copy_form form;
    bool scaled[2];    /* a decimal that is stored as a number of units */
    bool cleared;      /* the copy is NULL */
    enum db_type type; /* of the values for the target */
    struct copy_limit limit;
    bool may_round;
    int64_t rounded; /* values, in the last scan of the source */
};

struct copy_column copy_value_column(const struct db_shape_column *from,
                                     const struct db_shape_column *to);

/** Reads a value in the form in which the target takes it. Its text is in
 * `arena`. INVALID if it has no such form. */
enum status copy_value_read(struct copy_column *column, enum copy_side side,
                            struct db_rows *row, size_t index,
                            struct arena *arena, struct db_value *value,
                            struct diag *diag) MUST_CHECK;

uint64_t copy_value_hash(const struct copy_column *column,
                         const struct db_value *value);

#endif
