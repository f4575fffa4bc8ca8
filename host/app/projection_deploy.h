/*
 * Projection deploy -- what a start or a reload does for changed projections,
 * before any consumer runs the new scripts.
 */
#ifndef HOST_APP_PROJECTION_DEPLOY_H
#define HOST_APP_PROJECTION_DEPLOY_H

#include "app/application.h"

/** Checks the rebuilds that on_change requests, applies renamed_from and starts
 * side-by-side rebuilds. REFUSED says what prevents the deployment. */
enum status projection_deploy(struct application *app,
                              const struct script *script,
                              struct diag *diag) MUST_CHECK;

#endif
