#include "app/running_hosts.h"

#include "sql_statements.h"

#define INTERVAL_MIN_US CLOCK_SECOND
#define INTERVAL_MAX_US (30 * CLOCK_SECOND)
#define MISSED          4 /* confirmations */

int64_t running_hosts_interval(const struct application *app)
{
    int64_t interval = app->settings->lease_duration_us / 3;

    if (interval < INTERVAL_MIN_US)
        return INTERVAL_MIN_US;
    return interval < INTERVAL_MAX_US ? interval : INTERVAL_MAX_US;
}

int64_t running_hosts_timeout(const struct application *app)
{
    return MISSED * running_hosts_interval(app);
}

enum status running_hosts_any(struct application *app, bool *any,
                              struct diag *diag)
{
    int64_t now = 0, one;
    enum status status = db_now(app->db, &now, diag);
    const struct db_value times[] = {
        db_timestamp(now), db_timestamp(now - running_hosts_timeout(app))};

    *any = false;
    return status == STATUS_OK
               ? db_query_int64(app->db, DB_BIND_ALL(SQL_HOSTS_RUNNING, times),
                                &one, any, diag)
               : status;
}
