/*
 * Script record -- the SCRIPT_VERSIONS table: the script version that each host
 * runs, since when, what changed, and the versions that it refused. A
 * deployment learns from them whether other hosts run. engine/rows/owner.h
 * keeps other rows in the same table.
 */
#ifndef HOST_APP_DEPLOY_FACTS_SCRIPT_RECORD_H
#define HOST_APP_DEPLOY_FACTS_SCRIPT_RECORD_H

#include "app/running_hosts.h"
#include "base/digest.h"

/* Column width in characters; longer text is truncated. */
#define SCRIPT_RECORD_TEXT 4000

struct script_record {
    bool live;                    /* false: the version was refused */
    char version[DIGEST_LEN + 1]; /* empty if the scripts could not be loaded */
    struct buffer changes;
    struct buffer error;
};

void script_record_free(struct script_record *record);

/**
 * Writes the record under the host's id and deletes the machine's oldest
 * records, in one transaction.
 */
enum status script_record_write(struct application *app,
                                const struct uuid *host,
                                const struct script_record *record,
                                struct diag *diag) MUST_CHECK;

/**
 * Confirms that the host still runs its version or, with `ended`, has stopped.
 */
enum status script_record_seen(struct application *app, const struct uuid *host,
                               bool ended, struct diag *diag) MUST_CHECK;

/** Calls `fn` with each other script version that a host runs, and its latest
 * confirmation, as columns 0 and 1. */
enum status script_record_each_other(struct application *app,
                                     const struct script *script, db_row_fn fn,
                                     void *arg, struct diag *diag) MUST_CHECK;

/** Whether no recorded host runs other scripts than these. */
enum status script_record_is_alone(struct application *app,
                                   const struct script *script, bool *alone,
                                   struct diag *diag) MUST_CHECK;

/** Whether the recorded hosts, if any, share one version that differs from
 * these scripts. */
enum status script_record_all_run_one_other(struct application *app,
                                            const struct script *script,
                                            bool *all,
                                            struct diag *diag) MUST_CHECK;

#endif
