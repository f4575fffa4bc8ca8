/*
 * Script watch -- notices the statements of scripts while indexes are missing.
 * Such a statement may be slow only because it lacks them.
 */
#ifndef HOST_DRIVER_DB_DB_SCRIPT_WATCH_H
#define HOST_DRIVER_DB_DB_SCRIPT_WATCH_H

#include "driver/db/db.h"

struct db_script_watch {
    bool seen; /* a script's statement was sent */
    /* A statement that runs past db_deadline returns BUSY instead of FAILED. */
    bool excuses;
    bool excused; /* that has happened */
    /* That holds only for the statements that this function accepts. */
    bool (*may_read)(void *arg, struct text sql);
    void *arg;
    bool reads; /* it has accepted one since the deadline was set */
};

/** `watch` is borrowed until a call with NULL. */
void db_script_watch(struct db *db, struct db_script_watch *watch);

/* For this folder. They are called for each deadline, for each statement that
 * is sent, and for each error. */
void db_script_watch_begin(const struct db *db, int64_t deadline);
void db_script_watch_show(const struct db *db, enum db_origin origin,
                          struct text sql);
enum status db_script_watch_judge(const struct db *db, enum status status,
                                  struct diag *diag);

#endif
