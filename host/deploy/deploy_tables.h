/*
 * Deploy tables -- creates and checks the tables that a set of scripts needs.
 */
#ifndef HOST_DEPLOY_DEPLOY_TABLES_H
#define HOST_DEPLOY_DEPLOY_TABLES_H

#include "app/application.h"

/**
 * Prepares the tables of the declarations in `script` that are new or whose
 * shape differs from `former` (may be NULL). CONFIG, with file and line, if a
 * table does not match. REFUSED, before anything is created, if the user lacks
 * a privilege that a host needs.
 */
enum status deploy_tables_create(struct application *app,
                                 const struct script *script,
                                 const struct script *former,
                                 struct diag *diag) MUST_CHECK;
/** Stores the tags and event types of `script`. This affects running hosts. */
enum status deploy_tables_record(struct application *app,
                                 const struct script *script,
                                 const struct script *former,
                                 struct diag *diag) MUST_CHECK;
/** Calls both functions above. */
enum status deploy_tables_prepare(struct application *app,
                                  const struct script *script,
                                  const struct script *former,
                                  struct diag *diag) MUST_CHECK;

/** Sets *lost if a projection of the running scripts is unknown to the
 * database, and was neither renamed nor unsubscribed: a failover has lost its
 * registration. A lost rename is then repeated, and its tables are prepared. */
enum status deploy_tables_restore(struct application *app,
                                  const struct declaration *declaration,
                                  bool *lost, struct diag *diag) MUST_CHECK;

#endif
