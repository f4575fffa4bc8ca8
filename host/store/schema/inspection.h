/*
 * Inspection -- compares the host's tables in a database with the schema
 * scripts, and refuses what neither a start nor a migration can repair. It
 * writes nothing.
 */
#ifndef HOST_STORE_SCHEMA_INSPECTION_H
#define HOST_STORE_SCHEMA_INSPECTION_H

#include "store/schema/columns.h"
#include "store/schema/schema.h"

/** The state of the schema, as one transaction saw it. */
struct inspection {
    struct columns columns;
    int64_t version;   /* SCHEMA_VERSION in a database without tables */
    bool older;        /* a migration must run, or finish */
    size_t tables;     /* tables that exist */
    size_t missing;    /* tables that are missing */
    size_t first;      /* index of the first missing table */
    table_bits absent; /* TABLE_BIT of the missing ones */
    bool seeded;       /* no seed row is missing */
};

/** The caller owns the transaction, and must always free `found->columns`. */
enum status inspection_run(struct db *db, const struct schema_options *options,
                           struct inspection *found,
                           struct diag *diag) MUST_CHECK;

/** The same in a transaction of its own, which takes no write lock. */
enum status inspection_read(struct db *db, const struct schema_options *options,
                            struct inspection *found,
                            struct diag *diag) MUST_CHECK;

/** Logs the columns whose types can refuse or alter values. */
void inspection_warn(struct db *db, const struct schema_options *options,
                     const struct inspection *found);

#endif
