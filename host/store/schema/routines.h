/*
 * Routines -- keeps the SQL routines up to date. Only other programs
 * call them, so they have their own version and the host runs without them.
 * A routine from a newer release is never replaced.
 */
#ifndef HOST_STORE_SCHEMA_ROUTINES_H
#define HOST_STORE_SCHEMA_ROUTINES_H

#include "store/schema/schema.h"

/** Installs missing and outdated routines, and says so in `report`.
 * The tables must exist. PERMANENT: the user lacks a privilege. */
enum status routines_upgrade(struct db *db, const struct names *names,
                             struct buffer *report,
                             struct diag *diag) MUST_CHECK;

/** REFUSED if a routine is outdated, or names a schema that was renamed. */
enum status routines_check(struct db *db, const struct names *names,
                           struct diag *diag) MUST_CHECK;

/** Like routines_upgrade, for startup, as far as schema.create and the user's
 * privileges allow. REFUSED if a routine stays outdated. */
enum status routines_prepare(struct db *db,
                             const struct schema_options *options,
                             struct diag *diag) MUST_CHECK;

#endif
