/*
 * Plan of the database -- checks what a host needs outside its scripts: tables,
 * their keys and collations, privileges, routines and the tag index.
 */
#ifndef HOST_APP_DEPLOY_PLAN_PLAN_DATABASE_H
#define HOST_APP_DEPLOY_PLAN_PLAN_DATABASE_H

#include "app/deploy/plan/plan.h"

enum status plan_database_tables(struct plan *plan,
                                 struct diag *diag) MUST_CHECK;
enum status plan_database_routines(struct plan *plan,
                                   struct diag *diag) MUST_CHECK;
enum status plan_database_tags(struct plan *plan, struct diag *diag) MUST_CHECK;

/** For a start that was denied access to a table before its plan: appends all
 * missing privileges to the error. The application must not be connected. */
void plan_database_explain(struct application *app, struct diag *diag);

#endif
