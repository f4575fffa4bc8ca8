/*
 * Projection deploy -- what a start or a reload does for changed projections,
 * before any consumer runs the new scripts.
 */
#ifndef HOST_DEPLOY_PROJECTION_DEPLOY_H
#define HOST_DEPLOY_PROJECTION_DEPLOY_H

#include "app/application.h"

/** Checks the rebuilds that on_change requests, applies renamed_from and starts
 * side-by-side rebuilds. REFUSED says what prevents the deployment. */
enum status projection_deploy(struct application *app,
                              const struct script *script,
                              struct diag *diag) MUST_CHECK;

/**
 * Sets *lost if a projection of the running scripts is unknown to the database,
 * and was neither renamed nor unsubscribed: a failover has lost its
 * registration. Its renamed_from is then applied and its tables are prepared,
 * so that it can start. Errors as for deploy_tables_prepare.
 */
enum status projection_deploy_lost(struct application *app,
                                   const struct declaration *declaration,
                                   bool *lost, struct diag *diag) MUST_CHECK;

#endif
