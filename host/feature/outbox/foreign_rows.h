/*
 * Foreign rows -- reads and updates rows of another program's outbox by id, in
 * the open transaction. Moontide does not control that table, so the updates
 * check their effect. REFUSED: a row did not change as expected.
 */
#ifndef HOST_FEATURE_OUTBOX_FOREIGN_ROWS_H
#define HOST_FEATURE_OUTBOX_FOREIGN_ROWS_H

#include "driver/net/relay_source.h"
#include "feature/outbox/foreign_table.h"

#define FOREIGN_ROWS_NOT_UNIQUE                                                \
    "several rows have this id; set columns.id to a unique column"

struct foreign_rows {
    struct db *db;
    const struct foreign_outbox *declared;
    struct foreign_table table;
    enum db_type id_type; /* DB_NULL until a row was seen */
};

/** Sets id_type if the table has a row. CONFIG: the type is unsuitable. */
enum status foreign_rows_detect(struct foreign_rows *rows,
                                struct diag *diag) MUST_CHECK;

/** Reports the rows that the claim holds. Each id is followed by NUL. */
enum status foreign_rows_read(const struct foreign_rows *rows,
                              const struct relay_claim *claim,
                              const struct text *ids, size_t count,
                              relay_row_fn fn, void *arg,
                              struct diag *diag) MUST_CHECK;

/** Runs the table's `claim`, `sent` or `release` statement. */
enum status foreign_rows_update(const struct foreign_rows *rows,
                                const struct db_sql *sql,
                                const struct text *ids, size_t count,
                                int64_t now, struct diag *diag) MUST_CHECK;

/** Runs `fail` or `park`. `params` holds the statement's first three
 * parameters, and has room for the id. */
enum status foreign_rows_fail(const struct foreign_rows *rows,
                              const struct relay_failure *failure,
                              struct db_value *params,
                              struct diag *diag) MUST_CHECK;

/** Runs the statements without matching any row, in a transaction of its own.
 * An error therefore concerns the whole table, such as a missing privilege. */
enum status foreign_rows_probe(const struct foreign_rows *rows,
                               const struct relay_claim *claim,
                               struct diag *diag) MUST_CHECK;

#endif
