/*
 * Schema -- the host's tables in a database: created, checked and seeded.
 * store/migration brings an older schema to the current version.
 */
#ifndef HOST_STORE_SCHEMA_SCHEMA_H
#define HOST_STORE_SCHEMA_SCHEMA_H

#include "base/buffer.h"
#include "base/log.h"
#include "driver/db/db.h"
#include "store/schema/names.h"

#define SCHEMA_VERSION 3 /* the schema version that this program uses */

/* The target of an unfinished `moontide copy`, which every release refuses. */
#define SCHEMA_VERSION_COPYING 1000000

struct schema_options {
    const struct names *names;
    int partitions;        /* the configured partition count */
    bool create;           /* schema.create */
    bool copying;          /* set and accept SCHEMA_VERSION_COPYING */
    const struct log *log; /* for warnings about column types, or NULL */
};

/**
 * Prepares the database. It creates missing tables if `create` is set, always
 * inserts and verifies the seed rows, and checks the version and the partition
 * count. Several programs may call it at once. It only reads if everything is
 * in place.
 *
 * CONFIG if a table is missing and `create` is off, naming the table and
 * script. REFUSED if the partition count differs, or if the schema has another
 * version than this program.
 */
enum status schema_prepare(struct db *db, const struct schema_options *options,
                           struct diag *diag) MUST_CHECK;

/** Runs the checks of schema_prepare without writing, for read-only
 * subcommands. A database without the tables is REFUSED with a hint. */
enum status schema_verify(struct db *db, const struct schema_options *options,
                          struct diag *diag) MUST_CHECK;

/** Whether one of those functions was REFUSED because a migration is due. */
bool schema_is_older(const struct diag *diag);
/** Whether schema_verify was REFUSED because there are no tables at all. */
bool schema_is_absent(const struct diag *diag);
/** The same for tables that lack their first rows, which any host inserts. */
bool schema_is_unseeded(const struct diag *diag);

/** Like db_begin_schema, but takes the lock at once on every database. */
enum status schema_lock(struct db *db, struct diag *diag) MUST_CHECK;

/** Inside db_begin_schema: applies the scripts of `tables` (TABLE_BIT of
 * each). */
enum status schema_create(struct db *db, const struct names *names,
                          table_bits tables, struct diag *diag) MUST_CHECK;

/** Like schema_prepare with `create`, and also installs the routines. Appends
 * one line per change to `report`. */
enum status schema_upgrade(struct db *db, const struct schema_options *options,
                           struct buffer *report, struct diag *diag) MUST_CHECK;

/** Appends a dialect's DDL, filled with `names`, or with placeholders if
 * `names` is NULL. Per-table scripts repeat for each type's own table. The
 * output runs unchanged in the database's client, Flyway and Liquibase. */
enum status schema_print(const char *dialect, const struct names *names,
                         struct buffer *out, struct diag *diag) MUST_CHECK;

#define SCHEMA_CHANGELOG "-- liquibase formatted sql\n" /* its first line */

/** The changesets of schema_print that have routines, or create one of
 * `tables` (TABLE_BIT of each). */
enum status schema_print_scripts(const char *dialect, const struct names *names,
                                 table_bits tables, struct buffer *out,
                                 struct diag *diag) MUST_CHECK;

/** Appends the values for the raw DDL's placeholders, as PLACEHOLDER=NAME lines
 * or as one JSON object. */
void schema_names(const struct names *names, bool json, struct buffer *out);

#endif
