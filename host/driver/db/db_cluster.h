/*
 * DB cluster -- what the layers above the drivers must know about distributed
 * databases.
 */
#ifndef HOST_DRIVER_DB_DB_CLUSTER_H
#define HOST_DRIVER_DB_DB_CLUSTER_H

#include "driver/db/db.h"

/** diag->constraint of a CONFLICT that another node may have caused. */
#define DB_CLUSTER_CONFLICT "cluster conflict"

/** Such a conflict can hit any transaction, so it is never a message's fault.
 */
static inline bool db_cluster_is_conflict(const struct diag *diag)
{
    return diag->status == STATUS_CONFLICT &&
           strcmp(diag->constraint, DB_CLUSTER_CONFLICT) == 0;
}

/** REFUSED, with the engine's name, if the server only speaks the protocol of a
 * supported database. It does not contact the server. */
enum status db_cluster_check_engine(const struct db *db,
                                    struct diag *diag) MUST_CHECK;

/** Whether a second connection can create an index for any length of time,
 * while the other sessions continue. A pooler would apply the role's
 * timeouts, and keep no lock of the session. */
bool db_cluster_builds_online(const struct db *db);

#endif
