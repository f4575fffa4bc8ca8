/*
 * Owed indexes -- the field indexes that a query table was created without, and
 * their creation. app/rebuild/owed_tables.h decides which tables owe any.
 *
 * The record of an owed index is a statistics object on its column. It commits
 * with the table, and follows it through renames and dumps.
 */
#ifndef HOST_STORE_SCHEMA_OWED_INDEXES_H
#define HOST_STORE_SCHEMA_OWED_INDEXES_H

#include "base/arena.h"
#include "base/buffer.h"
#include "driver/db/db.h"

struct owed_table {
    const char *name;
    const char *columns; /* separated by commas */
    int64_t through;     /* the event store's end at the table's creation */
    bool owned;          /* the connection's user may index it */
    bool busy;           /* some session is creating an index on it */
};

struct owed_list {
    struct arena arena; /* the caller frees it */
    struct owed_table *tables;
    size_t count;
    const char **readers; /* see owed_indexes_read_readers */
    size_t nreaders;
};

/** Records an index, in the transaction that creates its table. It requires
 * db_cluster_builds_online. */
enum status owed_indexes_record(struct db *db, const char *table,
                                const char *column, int64_t through,
                                struct diag *diag) MUST_CHECK;

/** Replaces the list's content. Like the next function, it needs no catalog.
 * It sends nothing to a database that cannot owe indexes. */
enum status owed_indexes_list(struct db *db, struct owed_list *list,
                              struct diag *diag) MUST_CHECK;

/** Adds the names through which a statement may read the listed tables. */
enum status owed_indexes_read_readers(struct db *db, struct owed_list *list,
                                      struct diag *diag) MUST_CHECK;

/** Creates the table's indexes and deletes their records, outside a
 * transaction. The columns in `unwanted`, separated by commas, get none. BUSY
 * if another session has called it for this table, and is still connected. */
enum status owed_indexes_create(struct db *db, const char *table,
                                const char *unwanted,
                                struct diag *diag) MUST_CHECK;

#endif
