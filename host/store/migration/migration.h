/*
 * Migration -- brings the schema of any earlier release to SCHEMA_VERSION.
 *
 * The steps are the files of sql/DIALECT/migration. Each step, or each page of
 * one, takes the schema lock and commits together with the record of its
 * progress. A killed migration therefore continues where it was, and several
 * programs may run it at once. The first step only adds, so the earlier release
 * still runs after any refusal.
 */
#ifndef HOST_STORE_MIGRATION_MIGRATION_H
#define HOST_STORE_MIGRATION_MIGRATION_H

#include "store/schema/schema.h"

#include <signal.h>

#define MIGRATION_TEXT_OF_(x) #x
#define MIGRATION_TEXT_OF(x)  MIGRATION_TEXT_OF_(x)
/** A database file is first copied to its path plus this suffix. */
#define MIGRATION_BACKUP_SUFFIX                                                \
    ".before-schema-" MIGRATION_TEXT_OF(SCHEMA_VERSION)

struct migration_options {
    struct schema_options schema; /* its log gets the progress */
    /** How long after its last confirmation a host counts as stopped. */
    int64_t host_timeout_us;
    /** The caller's own refusals, or NULL. It runs outside a transaction, when
     * all tables exist and before the earlier release is locked out. */
    enum status (*check)(void *arg, struct db *db, struct diag *diag);
    void *arg;
    const volatile sig_atomic_t *stop; /* may be NULL */
    struct buffer *report;             /* gets a line per step; may be NULL */
};

/** Does nothing unless schema_is_older. REFUSED while a host runs; it waits for
 * the record of a killed one to expire. STOPPED if *stop was set. */
enum status migration_run(struct db *db,
                          const struct migration_options *options,
                          struct diag *diag) MUST_CHECK;

/** Whether the earlier release is locked out. False if that cannot be read. */
bool migration_has_begun(struct db *db, const struct schema_options *options);

/** If schema_is_older, appends the DDL that the migration would apply, in the
 * format of schema_print. The conversions are left to migration_run. */
enum status migration_print(struct db *db, const struct schema_options *options,
                            struct buffer *out, struct diag *diag) MUST_CHECK;

/** Rewrites the catalog's queries, so that they read an older schema as if it
 * were migrated. That covers the tables that a plan reads. *absent gets the
 * TABLE_BIT of each table that the migration will create. REFUSED if the
 * migration has begun. */
enum status migration_preview(struct db *db,
                              const struct schema_options *options,
                              struct catalog *catalog, table_bits *absent,
                              struct diag *diag) MUST_CHECK;

#endif
