/*
 * Needed rights -- the tables and privileges that the features of some scripts
 * need. docs/reference/schema.md has the same list, and a spec compares the
 * two.
 */
#ifndef HOST_APP_DEPLOY_PLAN_NEEDED_RIGHTS_H
#define HOST_APP_DEPLOY_PLAN_NEEDED_RIGHTS_H

#include "app/application.h"

/** Release both buffers, even after a failure. */
struct needed_rights {
    /* GRANT statements without which a host cannot start */
    struct buffer required;
    /* GRANT statements without which only a feature fails or is off */
    struct buffer optional;
    table_bits tables; /* TABLE_BIT of each optional table that must exist */
    table_bits absent; /* those of `tables` that are missing or hidden */
};

/** Finds the privileges that `user` lacks; see rights_grants. It only reads. */
enum status needed_rights_survey(struct application *app,
                                 const struct script *script, const char *user,
                                 struct needed_rights *found,
                                 struct diag *diag) MUST_CHECK;

/** The privileges (store/schema/rights.h) that an erasure or an archive needs
 * on a host table, if that table exists. */
unsigned needed_rights_to_erase(const struct script *script, enum table_id id);
unsigned needed_rights_to_archive(enum table_id id);

/** The TABLE_BITs of the optional tables that the scripts require. */
table_bits needed_rights_tables(const struct application *app,
                                const struct script *script);

/** The TABLE_BITs of the core tables whose unique keys a host with these
 * declarations cannot start without. */
table_bits needed_rights_keys(const struct declaration *list, size_t count);

#endif
