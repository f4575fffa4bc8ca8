#include "app/tries.h"

#include "base/backoff.h"
#include "base/clock.h"
#include "base/system.h"
#include "driver/db/db_yield.h"
#include "engine/operate/operation.h"

#define TRY_FOR (10 * CLOCK_SECOND)
/* Retry time for a read-only server. It is short, because the server may stay
 * read-only for long and the failed try has stored nothing. */
#define FENCED_FOR  (3 * CLOCK_SECOND)
#define FIRST_PAUSE (CLOCK_SECOND / 200)
#define PAUSE_CAP   (CLOCK_SECOND / 4)

static enum status repeat(struct db *db, tries_fn *once, void *arg,
                          bool reconnects, struct diag *diag)
{
    struct backoff backoff = backoff_make(FIRST_PAUSE, PAUSE_CAP);
    int64_t started = clock_monotonic();
    int64_t limit = TRY_FOR;
    bool lost = false, ever_lost = false;

    for (;;) {
        enum status status = lost ? db_reopen(db, diag) : STATUS_OK;

        if (status == STATUS_OK) {
            status = once(arg, diag);
            lost = status == STATUS_LOST;
            limit = db_is_fenced(db) ? FENCED_FOR : TRY_FOR;
        }
        if (lost && !reconnects && !db_is_fenced(db))
            return diag_wrap(diag, OPERATION_OUTCOME_UNKNOWN);
        if (!lost && status != STATUS_CONFLICT)
            return status;
        ever_lost |= lost;
        if (db_yields(db) && !ever_lost && db_is_lock_timeout(diag)) {
            db_yield(db, DB_WAIT_LEAST);
            return diag->status = STATUS_BUSY;
        }
        if (clock_monotonic() - started > limit)
            return status;
        system_sleep(backoff_next(&backoff));
    }
}

enum status tries_run(struct db *db, tries_fn *once, void *arg,
                      struct diag *diag)
{
    return repeat(db, once, arg, true, diag);
}

enum status tries_change(struct db *db, tries_fn *once, void *arg,
                         struct diag *diag)
{
    return repeat(db, once, arg, false, diag);
}

enum status tries_schema(tries_fn *once, void *arg, struct diag *diag)
{
    const int64_t end = clock_monotonic() + TRY_FOR / 2;
    enum status status;

    while ((status = once(arg, diag)) == STATUS_CONFLICT &&
           db_is_lock_timeout(diag) && clock_monotonic() < end)
        system_sleep(DB_DDL_PAUSE_US);
    return status;
}
