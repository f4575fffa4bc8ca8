#include "feature/archive/archive_writers.h"

#include "base/system.h"
#include "sql_statements.h"
#include "store/topic/events/archived_streams.h"

#include <inttypes.h>

#define POLLS   30
#define POLL_US (CLOCK_SECOND / 10)

enum status archive_writers_await(const struct archive_work *work, int64_t upto,
                                  int64_t closed_before, struct diag *diag)
{
    const struct application *app = work->app;
    const struct db_value params[] = {db_integer(upto),
                                      db_timestamp(closed_before)};
    int64_t pid = 0;

    /* Elsewhere, the routine reads the stream under a lock. */
    if (catalog_raw(db_dialect(app->db), SQL_ARCHIVE_SNAPSHOTS).len == 0)
        return STATUS_OK;
    for (int i = 0; i < POLLS; i++) {
        bool found;
        enum status status = db_query_int64(
            app->db, DB_BIND_ALL(SQL_ARCHIVE_SNAPSHOTS, params), &pid, &found,
            diag);

        if (status != STATUS_OK || !found)
            return status;
        system_sleep(POLL_US);
    }
    return diag_set(diag, STATUS_BUSY,
                    "the transaction of server process %" PRId64
                    " may still see a closed stream as open; let it end, or "
                    "raise --closed-before",
                    pid);
}

void archive_writers_outlast(const struct archive_work *work)
{
    /* The margin is for clocks that run at different rates. */
    const int64_t until = work->selected_at + ARCHIVED_STREAMS_SLOW_US * 5 / 4;

    /* A single writer holds its lock from the read to the commit. */
    if ((db_abilities(work->app->db) & DB_CAN_MANY_HOSTS) == 0)
        return;
    for (int64_t now; (now = clock_monotonic()) < until;)
        system_sleep(until - now);
}
