/*
 * Script watch -- notices the statements of scripts while indexes are missing.
 * Any of them could read any table, through a view, a routine or a trigger.
 */
#ifndef HOST_DRIVER_DB_DB_SCRIPT_WATCH_H
#define HOST_DRIVER_DB_DB_SCRIPT_WATCH_H

#include "driver/db/db.h"

struct db_script_watch {
    bool seen; /* a script's statement was sent */
    /* A statement that runs past db_deadline returns BUSY instead of FAILED. */
    bool excuses;
};

/** `watch` is borrowed until a call with NULL. */
void db_script_watch(struct db *db, struct db_script_watch *watch);

/* For this folder. The first is called for each statement that is sent, and the
 * second for each error. */
void db_script_watch_show(const struct db *db, enum db_origin origin);
enum status db_script_watch_judge(const struct db *db, enum status status,
                                  struct diag *diag);

#endif
