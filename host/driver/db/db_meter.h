/*
 * DB meter -- adds a connection's time, round trips and conflicts to a meter.
 */
#ifndef HOST_DRIVER_DB_DB_METER_H
#define HOST_DRIVER_DB_DB_METER_H

#include "base/status.h"
#include "base/telemetry/meter.h"

struct db;

/** The meter is borrowed until a call with NULL. */
void db_meter_set(struct db *db, struct meter *meter);
struct meter *db_meter(const struct db *db); /* may be NULL */

/* For this folder. These two enclose a call of the driver that may wait. `diag`
 * is read only after a conflict. */
enum meter_item db_meter_begin(struct db *db);
void db_meter_end(struct db *db, enum meter_item previous, enum status status,
                  const struct diag *diag);

#endif
