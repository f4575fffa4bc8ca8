#include "driver/db/db_meter.h"

#include "base/clock.h"
#include "driver/db/db_core.h"

/* Shorter timeouts, as with DB_WAIT_NONE, are routine among workers. */
#define NOTABLE_WAIT_US 40000

void db_meter_set(struct db *db, struct meter *meter)
{
    db->meter = meter;
    db->pending_commit.account = NULL;
    if (db->driver->meter != NULL)
        db->driver->meter(db->session, meter);
}

struct meter *db_meter(const struct db *db)
{
    return db->meter;
}

enum meter_item db_meter_begin(struct db *db)
{
    if (db->meter == NULL || db->meter->account == NULL)
        return METER_HOST;
    db->metered_trips = db->driver->round_trips(db->session);
    return meter_enter(db->meter, METER_DATABASE);
}

/* A streamed query waits when it is sent, but fails when its first row is read.
 * That read's duration says nothing about the wait. */
static void count_timeout(struct meter *meter, bool reading)
{
    meter->phase = METER_LOCKS; /* for the whole call */
    if (!reading && clock_monotonic() - meter->since < NOTABLE_WAIT_US)
        return;
    meter->timed_out = meter->account;
    meter->lock_timeouts++;
}

void db_meter_end(struct db *db, enum meter_item previous, enum status status,
                  const struct diag *diag)
{
    struct meter *meter = db->meter;
    int64_t trips;

    if (meter == NULL || meter->account == NULL)
        return;
    trips = db->driver->round_trips(db->session);
    meter->account->items[METER_ROUND_TRIPS] += trips - db->metered_trips;
    db->metered_trips = trips;
    if (status == STATUS_CONFLICT) {
        meter->account->items[METER_CONFLICTS]++;
        if (db_is_lock_timeout(diag))
            count_timeout(meter, db->reading);
    }
    meter_enter(meter, previous);
}
