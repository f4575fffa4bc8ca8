/*
 * Foreign work -- a transaction over rows of another program's outbox. If the
 * transaction fails, its range is halved until each row at fault is isolated,
 * so that one refused or locked row does not block the other rows.
 */
#ifndef HOST_FEATURE_OUTBOX_FOREIGN_WORK_H
#define HOST_FEATURE_OUTBOX_FOREIGN_WORK_H

#include "feature/outbox/foreign_rows.h"

/** Both functions run inside a transaction. */
struct foreign_work {
    const struct foreign_rows *rows;
    void *source;
    const struct relay_claim *claim;
    void *arg;
    enum status (*run)(const struct foreign_work *, size_t from, size_t to,
                       struct diag *);
    /** Called for a row that `run` fails on. `why` is NULL if the row is
     * locked. */
    enum status (*set_aside)(const struct foreign_work *, size_t row,
                             const char *why, struct diag *);
};

/** Processes rows 0 to count - 1. A returned error concerns the table or the
 * database, not a single row. */
enum status foreign_work_run(const struct foreign_work *work, size_t count,
                             struct diag *diag) MUST_CHECK;

#endif
