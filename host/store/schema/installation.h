/*
 * Installation -- identifies a database by the time at which its tables were
 * created, and by the setting `installation`. A failover, a restore and a copy
 * keep both.
 *
 * Work must keep its ids once it was attempted, so every name is stored with
 * the point at which it begins: a position in each topic, and a time.
 */
#ifndef HOST_STORE_SCHEMA_INSTALLATION_H
#define HOST_STORE_SCHEMA_INSTALLATION_H

#include "driver/db/db.h"
#include "store/schema/state_table.h"

/** The scope whose points are times. Every other scope is a topic. */
#define INSTALLATION_TIME ""

/** Starts as all zeros. */
struct installation {
    struct uuid id; /* without any name */
    struct arena arena;
    struct state_row *rows;
    size_t count;
};

enum status installation_time(struct db *db, int64_t *time_us,
                              struct diag *diag) MUST_CHECK;

/** Reads the identity, again if it was read before. */
enum status installation_read(struct installation *installation,
                              const struct state_table *state,
                              struct diag *diag) MUST_CHECK;
void installation_free(struct installation *installation);

/** The name at a point of a scope, or NULL. INT64_MAX gives the current one. */
const char *installation_name(const struct installation *installation,
                              const char *scope, int64_t point);

/** The namespace of the ids of work that was created at this time. */
struct uuid installation_space(const struct installation *installation,
                               int64_t time_us);

/** Stores that the next name begins after a point. Call it for
 * INSTALLATION_TIME and for each topic that has been read, in one transaction.
 */
enum status installation_begin_name(const struct installation *installation,
                                    const struct state_table *state,
                                    const char *name, const char *scope,
                                    int64_t after,
                                    struct diag *diag) MUST_CHECK;

#endif
