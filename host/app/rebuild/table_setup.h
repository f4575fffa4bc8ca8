/*
 * Table setup -- creates and renames the tables of a deployment, and runs its
 * `tables` files: all or none. A unique index or a row that remained after a
 * refusal could break the running scripts.
 *
 * Where DDL commits at once, a refusal drops the new views, indexes and empty
 * tables, and renames tables back.
 */
#ifndef HOST_APP_REBUILD_TABLE_SETUP_H
#define HOST_APP_REBUILD_TABLE_SETUP_H

#include "app/application.h"

struct table_setup_item {
    const struct declaration *declaration; /* belongs to `script` */
    bool creates; /* its query table, or the objects of its file */
    bool tried; /* app/rebuild/rebuild_trial.h must pass with the new tables */
};

struct table_setup {
    struct application *app;
    const struct script *script;
    const struct table_setup_item *items;
    size_t count;
    bool typed;   /* creates the tables of new typed events */
    bool renames; /* applies app/rebuild/projection_rename.h */
    bool defers;  /* leaves the renames for later if a table is in use */
    bool owes;    /* may leave indexes for later; see owed_tables.h */
    const struct declaration *failed; /* set with an error, if it has one */
};

/** CONFIG if a file fails; REFUSED or FAILED if a trial or a rename does. Call
 * it outside a transaction. */
enum status table_setup_run(struct table_setup *setup,
                            struct diag *diag) MUST_CHECK;

#endif
