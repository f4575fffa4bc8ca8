/*
 * Instance -- a process's liveness row in PARTITION_INSTANCES. An instance's
 * leases are live while its `expires_at` is in the future by the database's
 * clock. An expired instance that is still running only needs to refresh its
 * row. The leases' generations show which of them other instances have taken.
 * Each run has a new random id.
 */
#ifndef HOST_ENGINE_PARTITION_INSTANCE_H
#define HOST_ENGINE_PARTITION_INSTANCE_H

#include "base/uuid.h"
#include "driver/db/db.h"

/** Makes a new id. */
void instance_new_id(struct uuid_source *ids, char id[UUID_TEXT_LEN + 1]);

/* The width of a host name column, which exceeds any machine name. */
#define INSTANCE_MACHINE_SIZE 256

/** The name of this machine, or "". */
void instance_machine(char name[INSTANCE_MACHINE_SIZE]);

/** Queues the write of an instance's row, with this machine's name. */
enum status instance_write(struct db *db, const char *id, int64_t lives_us,
                           struct diag *diag) MUST_CHECK;

/** Sends the heartbeat of `count` instances as one statement, in its own
 * transaction. *refreshed is the number of instances that had a row. An
 * instance without a row must write it again. REFUSED if a migration has
 * excluded this program (store/schema/schema_guard.h). */
enum status instance_refresh(struct db *db, const char *const *ids,
                             size_t count, int64_t lives_us, int64_t *refreshed,
                             struct diag *diag) MUST_CHECK;

/** Frees the leases of ended instances and deletes their memberships and rows,
 * in its own transaction. It is idempotent. */
enum status instance_end(struct db *db, const char *const *ids, size_t count,
                         struct diag *diag) MUST_CHECK;

#endif
