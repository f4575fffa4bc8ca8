#include "feature/outbox/foreign_work.h"

#include "base/clock.h"

/* A conflict that took this long is a lock wait, and a retry would wait for the
 * same lock again. */
#define LOCKED_US (CLOCK_SECOND / 5)

static bool may_be_row(enum status status, const struct diag *diag)
{
    if (status == STATUS_PERMANENT)
        return diag->blame != BLAME_HOST;
    return status == STATUS_REFUSED || status == STATUS_UNIQUE ||
           status == STATUS_INVALID || status == STATUS_LIMIT;
}

static enum status transact(const struct foreign_work *work, size_t from,
                            size_t to, enum db_wait wait, struct diag *diag)
{
    struct db *db = work->rows->db;
    enum status status = db_begin(db, diag);

    if (status == STATUS_OK)
        status = db_lock_wait(db, wait, diag);
    if (status == STATUS_OK)
        status = work->run(work, from, to, diag);
    return db_end(db, status, diag);
}

/* Halves a failing range until each row at fault is isolated. */
static enum status narrow(const struct foreign_work *work, size_t from,
                          size_t to, struct diag *diag)
{
    struct db *db = work->rows->db;
    size_t middle = (from + to) / 2;
    struct diag cause;
    bool locked;
    enum status status = transact(work, from, to, DB_WAIT_BRIEF, diag);

    if (!may_be_row(status, diag) && status != STATUS_CONFLICT)
        return status;
    if (to - from > 1) {
        status = narrow(work, from, middle, diag);
        return status == STATUS_OK ? narrow(work, middle, to, diag) : status;
    }
    cause = *diag;
    locked = status == STATUS_CONFLICT;
    status = db_begin(db, diag);
    if (status == STATUS_OK)
        status = work->set_aside(work, from, locked ? NULL : cause.message,
                                 diag);
    return db_end(db, status, diag);
}

enum status foreign_work_run(const struct foreign_work *work, size_t count,
                             struct diag *diag)
{
    int64_t began = clock_monotonic();
    enum status status = transact(work, 0, count, DB_WAIT_USUAL, diag);
    bool locked = status == STATUS_CONFLICT &&
                  clock_monotonic() - began >= LOCKED_US;

    if (count == 0 || (!may_be_row(status, diag) && !locked))
        return status;
    status = foreign_rows_probe(work->rows, work->claim, diag);
    return status == STATUS_OK ? narrow(work, 0, count, diag) : status;
}
