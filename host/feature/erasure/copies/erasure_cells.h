/*
 * Erasure cells -- redacts the undeclared columns of one table by value. It
 * changes only the subject's rows, and reports the other matches.
 */
#ifndef HOST_FEATURE_ERASURE_COPIES_ERASURE_CELLS_H
#define HOST_FEATURE_ERASURE_COPIES_ERASURE_CELLS_H

#include "driver/db/shape.h"
#include "feature/erasure/erasure_work.h"

#define ERASURE_FIXED_MAX 6

/** A kind of table that Moontide creates for a declaration. */
struct erasure_layout {
    const char *place;
    struct db_column key;
    const char *item;     /* an integer that completes the key, or NULL */
    const char *owner;    /* the id that shows whose row it is */
    const char *document; /* the JSON column, or NULL */
    /* The host's columns. All but `document` are left as they are, and the
     * first occurs only in this kind of table. */
    const char *fixed[ERASURE_FIXED_MAX];
};

struct erasure_cells {
    struct erasure_work *work;
    const struct erasure_layout *layout;
    struct db_shape shape;    /* from the database */
    struct db_shape declared; /* the columns that other steps erase */
    const char *name;         /* of the declaration; NULL if there is none */
    bool kept;                /* another entry reports the table as a whole */
    bool alien; /* it may be another application's, so it is only reported */
    bool read_only;
};

enum status erasure_cells_redact(const struct erasure_cells *cells,
                                 struct diag *diag) MUST_CHECK;

#endif
