/*
 * Plan of the database -- checks what a host needs outside its scripts: tables,
 * their keys and collations, privileges, routines, the tag index and the
 * stored schedules.
 */
#ifndef HOST_DEPLOY_PLAN_DATABASE_H
#define HOST_DEPLOY_PLAN_DATABASE_H

#include "deploy/plan.h"

enum status plan_database_tables(struct plan *plan,
                                 struct diag *diag) MUST_CHECK;
enum status plan_database_routines(struct plan *plan,
                                   struct diag *diag) MUST_CHECK;
enum status plan_database_tags(struct plan *plan, struct diag *diag) MUST_CHECK;
enum status plan_database_schedules(struct plan *plan,
                                    struct diag *diag) MUST_CHECK;

#endif
