#include "store/migration/old_hosts.h"

#include "base/clock.h"
#include "store/migration/migration_step.h"

#define INTERVAL_MIN_US CLOCK_SECOND
#define INTERVAL_MAX_US (30 * CLOCK_SECOND)
#define MISSED          4 /* renewals */

int64_t old_hosts_timeout(int64_t lease_duration_us)
{
    const int64_t interval = lease_duration_us / 3;

    if (interval < INTERVAL_MIN_US)
        return MISSED * INTERVAL_MIN_US;
    return MISSED * (interval < INTERVAL_MAX_US ? interval : INTERVAL_MAX_US);
}

static enum status take_host(void *arg, struct db_rows *row, struct diag *diag)
{
    struct old_hosts *hosts = arg;
    const int64_t seen_at = db_get_timestamp(row, 1);

    (void)diag;
    hosts->count++;
    if (seen_at > hosts->seen_at) {
        hosts->seen_at = seen_at;
        text_clean(db_is_null(row, 0) ? TEXT_LITERAL("?") : db_get_text(row, 0),
                   hosts->machine, sizeof(hosts->machine));
    }
    return STATUS_OK;
}

enum status old_hosts_read(struct db *db,
                           const struct migration_options *options,
                           struct old_hosts *hosts, struct diag *diag)
{
    int64_t now = 0;
    const enum status status = db_now(db, &now, diag);
    const struct db_value times[] = {
        db_timestamp(now), db_timestamp(now - options->host_timeout_us)};

    *hosts = (struct old_hosts){.count = 0};
    return status == STATUS_OK
               ? migration_step_run(db, options->schema.names, STEP_EXTEND,
                                    "hosts", times, 2, take_host, hosts, diag)
               : status;
}

enum status old_hosts_refuse(const struct old_hosts *hosts, struct diag *diag)
{
    return diag_set(diag, STATUS_REFUSED,
                    "a host of an earlier release is running on '%s', so the "
                    "database was not migrated to schema version %d: stop all "
                    "such hosts first (scale to zero; a rolling update would "
                    "never finish)",
                    hosts->machine, SCHEMA_VERSION);
}
