/*
 * Lineage -- how scripts relate to the earlier releases of their application,
 * and which application declares a name.
 */
#ifndef HOST_APP_DEPLOY_FACTS_LINEAGE_H
#define HOST_APP_DEPLOY_FACTS_LINEAGE_H

#include "app/application.h"
#include "app/deploy/facts/manifest.h"

struct lineage {
    const char *key;   /* of the application's entries in the manifest */
    bool has_former;   /* the application has been deployed before */
    bool was_deployed; /* and so have these scripts */
    bool goes_back;    /* first before the current ones: this is a rollback */
    bool is_current;   /* these scripts are the current release */
    char current[DIGEST_LEN + 1]; /* its digest; empty if none is stored */
    /* Before the application's first stored release: the number of the names
     * that an earlier version of Moontide has deployed together, or 0. */
    int64_t inherited;
};

/** With `is_edit`, the scripts count as new. The result lives in `arena`. */
enum status lineage_read(const struct application *app,
                         const struct manifest *manifest,
                         const struct script *script, bool is_edit,
                         struct arena *arena, struct lineage *lineage,
                         struct diag *diag) MUST_CHECK;

/** The same before the migration, which creates the table of releases. */
struct lineage lineage_inherit(const struct application *app,
                               const struct manifest *manifest,
                               const struct script *script,
                               struct arena *arena);

/** Whether the application's current release declares the name. */
bool lineage_declares(const struct lineage *lineage,
                      const struct manifest *manifest, const char *name);

/** Whether only other applications have declared the name. */
bool lineage_is_foreign(const struct lineage *lineage,
                        const struct manifest *manifest, const char *name);

/** Whether the script keeps a name of the current release, also by
 * renamed_from. True if either of them declares nothing. */
bool lineage_is_related(const struct lineage *lineage,
                        const struct manifest *manifest,
                        const struct script *script);

/** A consumer, job handler or schedule of the script that another application
 * declares too. `name` is NULL if there is none. */
struct lineage_clash {
    const char *name, *application;
};
struct lineage_clash lineage_find_clash(const struct lineage *lineage,
                                        const struct manifest *manifest,
                                        const struct script *script);

/** In the caller's transaction: records the names that the script declares,
 * and takes them from other applications. */
enum status lineage_write(const struct state_table *state,
                          const struct manifest *manifest,
                          const struct script *script,
                          const struct lineage *lineage,
                          struct diag *diag) MUST_CHECK;

#endif
