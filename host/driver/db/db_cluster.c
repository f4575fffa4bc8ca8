#include "driver/db/db_cluster.h"

#include "driver/db/db_core.h"

enum status db_cluster_check_engine(const struct db *db, struct diag *diag)
{
    const char *name = db->session != NULL && db->driver->unproven != NULL
                           ? db->driver->unproven(db->session)
                           : NULL;

    if (name == NULL)
        return STATUS_OK;
    return diag_set(diag, STATUS_REFUSED,
                    "the database is %s, on which Moontide may lose or skip "
                    "events; use PostgreSQL, MariaDB, Galera, or MySQL with "
                    "one primary, and read this database as a source",
                    name);
}

bool db_cluster_builds_online(const struct db *db)
{
    return db->session != NULL && db->driver->builds_online != NULL &&
           db->driver->builds_online(db->session);
}
