/*
 * Deploy tables -- creates and checks the tables that a set of scripts needs.
 */
#ifndef HOST_APP_DEPLOY_APPLY_DEPLOY_TABLES_H
#define HOST_APP_DEPLOY_APPLY_DEPLOY_TABLES_H

#include "app/deploy/plan/plan.h"

struct deploy_tables {
    struct application *app;
    const struct script *script;
    const struct script *previous; /* the running scripts, or NULL */
    const struct plan *plan;       /* for its trials and renames; may be NULL */
    bool exist;     /* deploy_tables_prepare has created the tables */
    bool committed; /* set once a failure can no longer be undone */
};

/** Prepares the tables of the declarations that are new or whose shape differs
 * from `previous`. CONFIG, with file and line, if a table does not match or a
 * `tables` file fails. REFUSED if a privilege is missing or a trial fails. */
enum status deploy_tables_create(struct deploy_tables *tables,
                                 struct diag *diag) MUST_CHECK;
/** Stores the tags and event types of the scripts. This affects running hosts.
 */
enum status deploy_tables_record(const struct deploy_tables *tables,
                                 struct diag *diag) MUST_CHECK;
/** Calls both functions above. */
enum status deploy_tables_prepare(struct application *app,
                                  const struct script *script,
                                  const struct script *previous,
                                  struct diag *diag) MUST_CHECK;

/** Sets *lost if a projection of the running scripts is unknown to the
 * database, and was neither renamed nor unsubscribed: a failover has lost its
 * registration. A lost rename is then repeated, and its tables are prepared. */
enum status deploy_tables_restore(struct application *app,
                                  const struct declaration *declaration,
                                  bool *lost, struct diag *diag) MUST_CHECK;

#endif
