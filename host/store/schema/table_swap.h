/*
 * Table swap -- replaces a query table with another table, keeping its views,
 * grants and indexes. Each dialect generates the DDL from its catalog, in
 * swap_*.sql. Call everything inside db_begin_schema.
 *
 * In place of a name, the functions accept a set: "*SUFFIX" stands for all
 * tables whose names end with SUFFIX. TABLE_SWAP_LIVE_SET stands for the tables
 * that have the incoming names without their suffix. Sets use swap_set_*.sql.
 */
#ifndef HOST_STORE_SCHEMA_TABLE_SWAP_H
#define HOST_STORE_SCHEMA_TABLE_SWAP_H

#include "driver/db/db.h"

#define TABLE_SWAP_LIVE_SET "*"

/** The suffix of a set; NULL for the name of a table. */
static inline const char *table_swap_suffix(const char *name)
{
    return name != NULL && name[0] == '*' ? name + 1 : NULL;
}

struct table_swap {
    struct db *db;
    const char *live;     /* the name that clients query */
    const char *incoming; /* the table that is renamed to `live` */
    const char *retired;  /* the new name of the live table */
};

/** REFUSED names the objects that would be lost. It only reads. */
enum status table_swap_check(const struct table_swap *swap,
                             struct diag *diag) MUST_CHECK;
/** Calls table_swap_check, and copies indexes and grants. */
enum status table_swap_prepare(const struct table_swap *swap,
                               struct diag *diag) MUST_CHECK;
/** REFUSED if the swap would fail. Where DDL cannot be rolled back, it only
 * tests the privilege to rename. A table in use is not tested. */
enum status table_swap_try(const struct table_swap *swap,
                           struct diag *diag) MUST_CHECK;
/** Swaps the tables. Does nothing if they were already swapped. */
enum status table_swap_run(const struct table_swap *swap,
                           struct diag *diag) MUST_CHECK;

/** Lists the other transactions that hold a snapshot. If `among` is not NULL,
 * only transactions in that list are included. REFUSED, with the transaction
 * still usable, if the server does not show them. */
enum status table_swap_snapshots(const struct table_swap *swap,
                                 const char *among, struct buffer *out,
                                 struct diag *diag) MUST_CHECK;

/** It does not accept a set. */
enum status table_swap_exists(struct db *db, const char *table, bool *exists,
                              struct diag *diag) MUST_CHECK;
/** Like table_swap_exists, for a table or any table of a set. */
enum status table_swap_has(struct db *db, const char *table, bool *exists,
                           struct diag *diag) MUST_CHECK;
/** Drops the table if it exists. It does not accept a set. */
enum status table_swap_drop(struct db *db, const char *table,
                            struct diag *diag) MUST_CHECK;
/** Like table_swap_drop, for a table or a set. */
enum status table_swap_discard(struct db *db, const char *table,
                               struct diag *diag) MUST_CHECK;

#endif
