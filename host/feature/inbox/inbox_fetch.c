#include "feature/inbox/inbox_fetch.h"

#include "base/clock.h"

#define BUSY_WAIT_US   (CLOCK_SECOND / 20)
#define IDLE_WAIT_US   (CLOCK_SECOND / 4)
#define ACKNOWLEDGE_US (10 * CLOCK_SECOND)
#define MEASURE_US     (CLOCK_SECOND / 2)
#define CHANGED_LAG_US CLOCK_SECOND
#define SAME_LAG_US    (15 * CLOCK_SECOND)

bool inbox_fetch_lag_is_due(const struct inbox_fetch *f)
{
    int64_t age = clock_monotonic() - f->reported_at;

    if (f->measured_at == 0)
        return false;
    if (f->reported_at == 0 || age > SAME_LAG_US)
        return true;
    return f->lag != f->reported_lag && (f->lag == 0 || age > CHANGED_LAG_US);
}

static void measure(struct inbox_fetch *f)
{
    f->status = connector_measure(f->connector, &f->lag, &f->diag);
    f->measured_at = clock_monotonic();
}

/* Receives a batch. Returns whether the owner has a result to handle. */
static bool receive(struct inbox_fetch *f)
{
    const struct connector_batch *batch = &f->batch;
    bool was_drained = f->drained;

    arena_reset(&f->arena);
    f->status = connector_receive(f->connector, &f->batch,
                                  f->drained ? IDLE_WAIT_US : BUSY_WAIT_US,
                                  &f->diag);
    f->drained = f->status == STATUS_OK && connector_drained(f->connector);
    if (f->status != STATUS_OK || batch->count > 0 || batch->wants_cursors)
        return true;
    /* Other readers of a shared source may still have a backlog. */
    if (f->drained && !connector_shares_source(f->connector)) {
        f->lag = 0;
        f->measured_at = clock_monotonic();
    } else if (f->drained &&
               ((!was_drained && f->lag != 0) ||
                clock_monotonic() - f->measured_at > MEASURE_US)) {
        measure(f);
    }
    return f->drained != was_drained || batch->cursor_count > 0 ||
           inbox_fetch_lag_is_due(f);
}

void inbox_fetch_run(void *fetch)
{
    struct inbox_fetch *f = fetch;
    bool had_messages = f->batch.count > 0, news = false;

    f->batch.count = f->batch.cursor_count = 0;
    f->status = had_messages ? connector_acknowledge(f->connector,
                                                     ACKNOWLEDGE_US, &f->diag)
                             : STATUS_OK;
    if (f->status == STATUS_OK &&
        (f->paused ||
         (had_messages && clock_monotonic() - f->measured_at > MEASURE_US)))
        measure(f);
    while (f->status == STATUS_OK && !f->paused && !news && !f->stop) {
        news = receive(f);
        f->read_through = connector_read_through(f->connector);
    }
}
