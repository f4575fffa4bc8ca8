/*
 * Reset watch -- finds a table that a SQL projection's handlers write, and that
 * its `reset` has forgotten. A replay would count its events twice.
 */
#ifndef HOST_APP_REBUILD_RESET_WATCH_H
#define HOST_APP_REBUILD_RESET_WATCH_H

#include "model/sql/sql_filter.h"

/** Starts as all zero, apart from `db` and `arena`. */
struct reset_watch {
    struct db *db;
    struct arena *arena;
    bool has_reset;          /* set it when `reset` has run */
    struct text *statements; /* of `reset`, and the tables of its upserts */
    size_t nstatements;
    const char **written; /* by the handlers */
    size_t nwritten;
};

struct sql_filter reset_watch_filter(struct reset_watch *watch);

/** Call it after undoing the handlers' writes. REFUSED if one of their tables
 * has rows, and `reset` has not named it. */
enum status reset_watch_check(const struct reset_watch *watch,
                              struct diag *diag) MUST_CHECK;

#endif
