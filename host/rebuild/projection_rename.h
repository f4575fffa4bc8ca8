/*
 * Projection rename -- moves a projection's progress, table and topic to its
 * new name, for `renamed_from`. The consumer gets a new id, so a host that
 * still runs the former name stalls as it would after `unsubscribe --force`.
 */
#ifndef HOST_REBUILD_PROJECTION_RENAME_H
#define HOST_REBUILD_PROJECTION_RENAME_H

#include "app/application.h"

/** Sets *former to the registered former name, or to NULL if there is none or
 * the new name is registered. Needs a transaction. */
enum status projection_rename_pending(struct application *app,
                                      const struct declaration *declaration,
                                      const char **former,
                                      struct diag *diag) MUST_CHECK;

/** REFUSED if the declaration has the former name of a renamed projection, and
 * `script` predates the rename. Call it outside of a transaction. */
enum status projection_rename_check_former(
    struct application *app, const struct script *script,
    const struct declaration *declaration, struct diag *diag) MUST_CHECK;

/** Copies the declaration with the name, table and sources that it has until
 * the pending renames are applied. The copy lives in `arena`. REFUSED if its
 * own rename would be refused. Needs a transaction, and only reads. */
enum status projection_rename_stored(struct application *app,
                                     const struct script *script,
                                     const struct declaration *declaration,
                                     struct arena *arena,
                                     struct declaration *stored,
                                     struct diag *diag) MUST_CHECK;

/** Applies all pending renames, or none if one is REFUSED. */
enum status projection_rename(struct application *app,
                              const struct script *script,
                              struct diag *diag) MUST_CHECK;

/** Renames only the tables and rolls back, if the database can undo DDL. */
enum status projection_rename_try(struct application *app,
                                  const struct script *script,
                                  struct diag *diag) MUST_CHECK;

#endif
