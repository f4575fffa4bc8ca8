#include "driver/db/db.h"

#include "base/clock.h"
#include "driver/db/db_core.h"
#include "driver/db/db_queue_query.h"

enum status db_now(struct db *db, int64_t *now_us, struct diag *diag)
{
    enum status status;

    diag = db_core_diag(db, diag);
    status = db_core_clear(db, diag);
    if (status != STATUS_OK)
        return status;
    return db_core_record_status(db, db->driver->now(db->session, now_us, diag),
                                 diag);
}

/* Interval between queries of the database's clock. A correction of that clock
 * is noticed within this time. */
#define CLOCK_ASKED_US (2 * CLOCK_SECOND)

enum status db_clock(struct db *db, int64_t *now_us, struct diag *diag)
{
    int64_t at = clock_monotonic();
    enum status status = STATUS_OK;

    /* An embedded database shares this machine's clock and needs no round trip,
     * so it is queried every time. */
    if (db->asked_at == 0 || at - db->asked_at >= CLOCK_ASKED_US ||
        (db->dialect->can & DB_CAN_MANY_HOSTS) == 0) {
        status = db_now(db, now_us, diag);
        if (status != STATUS_OK)
            return status;
        at = clock_monotonic();
        db->asked_at = at;
        db->ahead_us = *now_us - at;
    }
    *now_us = at + db->ahead_us;
    return status;
}

/* A slow statement of the same round trip delays the reading. */
#define CLOCK_LATE_US (CLOCK_SECOND / 4)

static enum status take_time(void *arg, struct db_rows *row, struct diag *diag)
{
    struct db *db = arg;
    const int64_t at = clock_monotonic();

    (void)diag;
    if (at - db->queued_at < CLOCK_LATE_US) {
        db->asked_at = at;
        db->ahead_us = db_get_timestamp(row, 0) - at;
    }
    return STATUS_OK;
}

enum status db_clock_queue(struct db *db, struct diag *diag)
{
    struct db_sql sql;

    db->queued_at = clock_monotonic();
    if (db->driver->now_query == NULL ||
        db->queued_at - db->asked_at < CLOCK_ASKED_US / 2)
        return STATUS_OK;
    sql = db_sql_make(text_of(db->driver->now_query), DB_HOST);
    sql.reads = true;
    return db_queue_query(db, DB_BIND(&sql), take_time, db, -1, diag);
}

bool db_clock_known(const struct db *db, int64_t *now_us)
{
    *now_us = clock_monotonic() + db->ahead_us;
    return db->asked_at != 0;
}
