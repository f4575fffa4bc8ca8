/*
 * Foreign table -- the statements for another program's outbox table.
 *
 * The foreign_*.sql statements are written against OUTBOX. This module replaces
 * that table with a subquery that gives the unsent rows of the foreign table
 * the same column names, so one set of statements serves every layout.
 */
#ifndef HOST_FEATURE_OUTBOX_FOREIGN_TABLE_H
#define HOST_FEATURE_OUTBOX_FOREIGN_TABLE_H

#include "model/publish/outbox.h"
#include "model/publisher.h"

/** Updates change only unsent rows. An update statement has no SQL text if the
 * table has none of the columns that it would set. */
struct foreign_table {
    struct arena arena;
    /* As in the foreign_*.sql files. */
    struct db_sql scan, read, summary, prune, repeated;
    struct db_sql unsent; /* counts the unsent rows with these ids */
    struct db_sql any_id; /* shows the type of the ids */
    struct db_sql claim, sent, release; /* parameter ?1 is the current time */
    struct db_sql fail, park; /* ?1 next attempt, ?2 status, ?3 error, ?4 id */
    int64_t sent_unit_us;     /* if not 0, `sent` takes an integer time */
    bool numeric_ids;
    /* Changing the table's status column can release a parked row. */
    bool shows_parked;
};

/**
 * Reads the table's columns, outside a transaction. CONFIG: the table or a
 * required column is missing. Call foreign_table_close even after a failure.
 */
enum status foreign_table_open(const struct outbox *outbox,
                               const struct foreign_outbox *declared,
                               struct foreign_table *table,
                               struct diag *diag) MUST_CHECK;
void foreign_table_close(struct foreign_table *table);

#endif
