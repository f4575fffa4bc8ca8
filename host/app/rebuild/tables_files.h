/*
 * Tables files -- runs `tables` files so that a rollback undoes their rows.
 * Where DDL commits the open transaction, the other statements wait until all
 * objects exist, unless a CREATE depends on their rows.
 */
#ifndef HOST_APP_REBUILD_TABLES_FILES_H
#define HOST_APP_REBUILD_TABLES_FILES_H

#include "app/application.h"

/** The caller sets `app` and `arena`, and zeroes the rest. */
struct tables_files {
    struct application *app;
    struct arena *arena;
    struct tables_part *waiting;
    size_t count;
    bool committed; /* rows, for a CREATE that depends on them */
    const struct declaration *failed;
};

/** Inside db_begin_schema: runs a file, except for the statements that wait.
 * CONFIG if one fails. */
enum status tables_files_create(struct tables_files *files,
                                const struct declaration *declaration,
                                struct diag *diag) MUST_CHECK;

/** Runs the waiting statements. It may be repeated after a rollback. */
enum status tables_files_fill(struct tables_files *files,
                              struct diag *diag) MUST_CHECK;

#endif
