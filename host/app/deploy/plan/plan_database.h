/*
 * Plan of the database -- checks what a host needs outside its scripts: the
 * unique keys, the routines and the tag index.
 */
#ifndef HOST_APP_DEPLOY_PLAN_PLAN_DATABASE_H
#define HOST_APP_DEPLOY_PLAN_PLAN_DATABASE_H

#include "app/deploy/plan/plan.h"

enum status plan_database_tables(struct plan *plan,
                                 struct diag *diag) MUST_CHECK;
enum status plan_database_routines(struct plan *plan,
                                   struct diag *diag) MUST_CHECK;
enum status plan_database_tags(struct plan *plan, struct diag *diag) MUST_CHECK;

#endif
