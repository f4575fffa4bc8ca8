/*
 * Roles -- the fixed sets of privileges on the host's tables.
 * docs/reference/schema.md has the same list, and a spec compares the two.
 */
#ifndef HOST_STORE_SCHEMA_ROLES_H
#define HOST_STORE_SCHEMA_ROLES_H

#include "store/schema/names.h"
#include "store/schema/rights.h"

enum role { ROLE_HOST, ROLE_READER, ROLE_ERASER };

const char *roles_word(enum role role);
/** Returns false if no role has this name. */
bool roles_find(const char *word, enum role *role);

/** The RIGHT_ bits that the role needs on a table, and on each table of an
 * aggregate or saga that is like it. */
unsigned roles_rights(enum role role, enum table_id id);

/** REFUSED, with the GRANT statements, if the connection's user lacks one of
 * the role's privileges. It skips the tables that are missing or hidden. No
 * transaction may be open. */
enum status roles_check(struct db *db, const struct names *names,
                        enum role role, struct diag *diag) MUST_CHECK;

#endif
