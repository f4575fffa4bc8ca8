/*
 * Plan of the database -- checks what a host needs outside its scripts: tables,
 * their keys and collations, privileges, routines, triggers and time zones.
 */
#ifndef HOST_DEPLOY_PLAN_DATABASE_H
#define HOST_DEPLOY_PLAN_DATABASE_H

#include "deploy/plan.h"

enum status plan_database_tables(struct plan *plan,
                                 struct diag *diag) MUST_CHECK;
enum status plan_database_routines(struct plan *plan,
                                   struct diag *diag) MUST_CHECK;
enum status plan_database_triggers(struct plan *plan,
                                   struct diag *diag) MUST_CHECK;
enum status plan_database_zones(struct plan *plan,
                                struct diag *diag) MUST_CHECK;

#endif
