/*
 * Keys -- the unique keys that the host's guarantees depend on, and a check for
 * missing ones. A database can lack them if its user manages the schema.
 */
#ifndef HOST_STORE_SCHEMA_KEYS_H
#define HOST_STORE_SCHEMA_KEYS_H

#include "base/arena.h"
#include "base/log.h"
#include "driver/db/db.h"
#include "store/schema/names.h"

struct unique_key; /* store/schema/keys.c */

/** The unique keys of a database. Owned by the caller. */
struct keys {
    struct arena arena;
    struct unique_key *items;
    size_t count;
};

#define KEYS_EMPTY ((struct keys){ARENA_EMPTY, NULL, 0})

/** Reads the unique keys from the database's catalog. Call keys_free even after
 * a failure. */
enum status keys_read(struct db *db, struct keys *keys,
                      struct diag *diag) MUST_CHECK;
void keys_free(struct keys *keys);

/** REFUSED if an existing table lacks a unique key that `like` needs. A key on
 * a subset of the required columns is stricter, so it is accepted. */
enum status keys_check(const struct keys *keys, const char *table,
                       enum table_id like, struct diag *diag) MUST_CHECK;

/** Reads the keys, and checks all tables that are not `absent`. It only warns
 * about KEYS_OF_APPENDS, if there is a `log`. */
enum status keys_require(struct db *db, const struct names *names,
                         table_bits absent, const struct log *log,
                         struct diag *diag) MUST_CHECK;

/** Hosts can read these tables without unique keys, so the keys are checked
 * only before an append. */
#define KEYS_OF_APPENDS                                                        \
    (TABLE_BIT(TABLE_EVENT_STORE) | TABLE_BIT(TABLE_CAPTURE))

#endif
