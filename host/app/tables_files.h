/*
 * Tables files -- runs `tables` files so that a rollback undoes their rows.
 * Where DDL commits the open transaction, the other statements wait until all
 * objects exist, unless a CREATE depends on their rows.
 *
 * A file may use the objects of another. A statement that fails is therefore
 * repeated after the other files have run.
 */
#ifndef HOST_APP_TABLES_FILES_H
#define HOST_APP_TABLES_FILES_H

#include "app/application.h"

/** The caller sets `db` and `arena`, and zeroes the rest. */
struct tables_files {
    struct db *db;
    struct arena *arena;
    struct tables_file *added;
    size_t nadded;
    struct tables_part *waiting;
    size_t count;
    bool committed; /* rows, for a CREATE that depends on them */
    const struct declaration *failed;
};

/** Adds the declaration's file to the next tables_files_create. */
void tables_files_add(struct tables_files *files,
                      const struct declaration *declaration);

/** Inside db_begin_schema: runs the added files, except for the statements that
 * wait. CONFIG if one fails in every order. Where DDL commits, the transaction
 * must hold nothing else, because a failure starts it again. */
enum status tables_files_create(struct tables_files *files,
                                struct diag *diag) MUST_CHECK;

/** Runs the waiting statements. It may be repeated after a rollback. */
enum status tables_files_fill(struct tables_files *files,
                              struct diag *diag) MUST_CHECK;

#endif
