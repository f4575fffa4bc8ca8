/*
 * Rights -- checks the user's table privileges in advance, so that a host does
 * not discover a missing one in the middle of its work. It changes nothing. The
 * caller lists the privileges that it needs.
 */
#ifndef HOST_SCHEMA_RIGHTS_H
#define HOST_SCHEMA_RIGHTS_H

#include "db/db.h"

#define RIGHT_SELECT 1u
#define RIGHT_INSERT 2u
#define RIGHT_UPDATE 4u /* for a sequence, INSERT and UPDATE mean USAGE */
#define RIGHT_DELETE 8u
#define RIGHT_ALL    15u

struct rights_wanted {
    const char *table; /* an existing table; the name was validated */
    unsigned rights;
};

/** REFUSED if a privilege is missing, naming the user, table and privilege. No
 * transaction may be open. */
enum status rights_check(struct db *db, const struct rights_wanted *wanted,
                         size_t count, struct diag *diag) MUST_CHECK;

/** Whether the user has `rights` on an existing table. It only queries, so a
 * transaction may be open. MariaDB and MySQL cannot report DELETE this way. */
enum status rights_held(struct db *db, const char *table, unsigned rights,
                        bool *held, struct diag *diag) MUST_CHECK;

#endif
