#include "run/upkeep/expiry.h"

#include "app/optional_tables.h"
#include "model/aggregate/command_results.h"

#include <stddef.h>

#define POLL_PAUSE_US  (60 * CLOCK_SECOND)
#define BUSY_WAIT_US   2
#define SWEEP_PAUSE_US (3600 * CLOCK_SECOND)
#define BATCH          1000

/* Deletes up to `limit` rows older than `before_us`, and sets *deleted. */
typedef enum status (*expire_fn)(struct db *db, const struct catalog *catalog,
                                 int64_t before_us, int64_t limit,
                                 int64_t *deleted, struct diag *diag);

struct expiry_kind {
    const char *what; /* for the log */
    size_t keep;      /* offset of the maximum age in struct settings */
    expire_fn expire;
};

static const struct expiry_kind KINDS[] = {
    {"command results", offsetof(struct settings, commands_keep_us),
     command_results_expire},
};

static int64_t keep_of(const struct settings *settings,
                       const struct expiry_kind *kind)
{
    return *(const int64_t *)((const char *)settings + kind->keep);
}

bool expiry_is_due(const struct expiry *expiry, int64_t now, bool busy)
{
    int64_t age = now - expiry->polled_at;

    if (busy)
        return age >= BUSY_WAIT_US * POLL_PAUSE_US;
    return expiry->more || !expiry->polled || age >= POLL_PAUSE_US;
}

/* A sweep reads every trace, so it runs less often than the other kinds. */
static enum status sweep_traces(struct expiry *expiry, struct application *app,
                                int64_t now, struct diag *diag)
{
    struct trace_sweep *sweep = &expiry->sweep;
    bool usable = app->has_failure_traces || expiry->sweeps;
    enum status status = STATUS_OK;

    if (expiry->polled && now < expiry->sweep_at && !expiry->sweeps)
        return STATUS_OK;
    /* A supervisor has not prepared the tables of the scripts. */
    if (!usable)
        status = optional_tables_try(app, TABLE_BIT(TABLE_FAILURE_TRACES),
                                     &usable, diag);
    if (!expiry->sweeps)
        *sweep = (struct trace_sweep){.owner = TRACE_OF_MESSAGE};
    while (status == STATUS_OK && usable && sweep->owner < TRACE_OWNERS) {
        enum trace_owner owner = sweep->owner;

        if (optional_tables_can_read(app, failure_trace_owner_table(owner)))
            status = failure_trace_sweep(app->db, app->catalog, sweep, BATCH,
                                         diag);
        else
            *sweep = (struct trace_sweep){.owner = owner + 1};
        if (sweep->owner == owner)
            break;
    }
    if (status != STATUS_OK)
        return status;
    expiry->sweeps = usable && sweep->owner < TRACE_OWNERS;
    expiry->sweep_at = now + SWEEP_PAUSE_US;
    return STATUS_OK;
}

enum status expiry_step(struct expiry *expiry, struct application *app,
                        int64_t now, struct diag *diag)
{
    bool more = false;
    int64_t clock;
    enum status status = application_clock(app, &clock, diag);

    if (status != STATUS_OK)
        return status;
    for (size_t i = 0; i < sizeof(KINDS) / sizeof(KINDS[0]); i++) {
        const struct expiry_kind *kind = &KINDS[i];
        int64_t before = clock - keep_of(app->settings, kind);
        int64_t deleted = 0;

        status = kind->expire(app->db, app->catalog, before, BATCH, &deleted,
                              diag);
        if (status != STATUS_OK)
            return status;
        more |= deleted >= BATCH;
        if (deleted > 0)
            log_write(&app->log, LOG_DEBUG, NULL, "%lld %s deleted",
                      (long long)deleted, kind->what);
    }
    status = sweep_traces(expiry, app, now, diag);
    if (status != STATUS_OK)
        return status;
    more |= expiry->sweeps;
    expiry->polled = true;
    expiry->more = more;
    if (!more)
        expiry->polled_at = now;
    return STATUS_OK;
}
