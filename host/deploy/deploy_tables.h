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
enum status deploy_tables_prepare(struct application *app,
                                  const struct script *script,
                                  const struct script *former,
                                  struct diag *diag) MUST_CHECK;
/** Prepares the tables of one declaration of the running scripts, as if it were
 * new. */
enum status deploy_tables_of(struct application *app,
                             const struct declaration *declaration,
                             struct diag *diag) MUST_CHECK;
/** Calls application_reach, and with APPLICATION_TABLES prepares the tables of
 * the loaded scripts. After a failure the call may be repeated. */
enum status deploy_tables_reach(struct application *app, unsigned needs,
                                struct diag *diag) MUST_CHECK;

#endif
