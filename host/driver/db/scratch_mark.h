/*
 * Scratch mark -- records the objects of a scratch database, and later returns
 * to them without rows. That is much faster than creating them again.
 *
 * Call these functions outside a transaction, and only on a scratch database.
 */
#ifndef HOST_DRIVER_DB_SCRATCH_MARK_H
#define HOST_DRIVER_DB_SCRATCH_MARK_H

#include "driver/db/db.h"

struct scratch_mark; /* driver/db/scratch_mark.c */

/** Whether the database has no objects. False after an error too. */
bool scratch_mark_is_blank(struct db *db);

enum status scratch_mark_take(struct db *db, struct scratch_mark **mark,
                              struct diag *diag) MUST_CHECK;
void scratch_mark_free(struct scratch_mark *mark); /* NULL is allowed */

/** Drops the newer objects, deletes all rows and resets the sequences. REFUSED
 * if a recorded object was altered or dropped. After any failure, drop the
 * database. */
enum status scratch_mark_restore(const struct scratch_mark *mark, struct db *db,
                                 struct diag *diag) MUST_CHECK;

/** Drops the recorded objects, unless the database was written to since it was
 * restored. */
enum status scratch_mark_drop_unused(const struct scratch_mark *mark,
                                     struct db *db,
                                     struct diag *diag) MUST_CHECK;

#endif
