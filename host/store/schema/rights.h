/*
 * Rights -- checks the user's table privileges in advance, so that a host does
 * not discover a missing one in the middle of its work. It changes nothing. The
 * caller lists the privileges that it needs.
 */
#ifndef HOST_STORE_SCHEMA_RIGHTS_H
#define HOST_STORE_SCHEMA_RIGHTS_H

#include "base/buffer.h"
#include "driver/db/db.h"

#define RIGHT_SELECT 1u
#define RIGHT_INSERT 2u
#define RIGHT_UPDATE 4u /* for a sequence, INSERT and UPDATE mean USAGE */
#define RIGHT_DELETE 8u
#define RIGHT_ALL    15u
#define RIGHT_SCHEMA 16u /* to use the schema; the table is ignored */
#define RIGHT_CREATE 32u /* to create the table */
#define RIGHT_ABSENT 64u /* the table does not exist yet, or is hidden */

struct rights_wanted {
    const char *table; /* a validated name; skipped if there is no such table */
    unsigned rights;
};

/** Appends a GRANT statement for each table on which `user` lacks privileges.
 * NULL is the connection's user. No transaction may be open. CONFIG: there is
 * no such user. PERMANENT with diag->denied: the privileges cannot be read. */
enum status rights_grants(struct db *db, const char *user,
                          const struct rights_wanted *wanted, size_t count,
                          struct buffer *out, struct diag *diag) MUST_CHECK;

/** REFUSED with the statements of rights_grants, if there are any. */
enum status rights_check(struct db *db, const struct rights_wanted *wanted,
                         size_t count, struct diag *diag) MUST_CHECK;

/** Whether the user has `rights` on an existing table. It only queries, so a
 * transaction may be open. MariaDB and MySQL cannot report DELETE this way. */
enum status rights_held(struct db *db, const char *table, unsigned rights,
                        bool *held, struct diag *diag) MUST_CHECK;

#endif
