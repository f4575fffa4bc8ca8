/*
 * Reload -- switches a running host to other scripts. They are loaded into a
 * separate Lua state and checked as a whole. The switch happens between two
 * batches, so no batch uses both versions.
 *
 * Call these functions only between rounds.
 */
#ifndef HOST_RUN_HOST_RELOAD_H
#define HOST_RUN_HOST_RELOAD_H

#include "app/deploy/apply/contest.h"
#include "app/deploy/apply/deployment.h"
#include "app/deploy/facts/script_version.h"
#include "run/host/host.h"

/** Freed with reload_report_free. */
struct reload_report {
    bool changed; /* false: the files equal the running scripts */
    char version[DIGEST_LEN + 1];
    char prior[DIGEST_LEN + 1];
    struct buffer changes; /* see script_version_changes */
};

void reload_report_free(struct reload_report *report);

/**
 * Loads and checks the scripts folder, and switches to it. After any error the
 * old scripts keep running.
 *
 * CONFIG: a script or its tables are invalid. REFUSED: a consumer would be
 * halted. With `accept`, such a consumer continues with its existing read
 * models instead. After a database error, recover as after a round and call it
 * again.
 */
enum status host_reload(struct host *host, bool accept,
                        struct reload_report *report,
                        struct diag *diag) MUST_CHECK;

/** The options of a switch to other scripts. */
struct reload_terms {
    bool accept;  /* see host_reload */
    bool checked; /* another worker has already deployed the scripts */
    bool again;   /* the scripts are unchanged; see host_contest */
    const struct text *instances; /* all workers of this host */
    size_t ninstances;
    struct buffer *findings; /* see struct deployment */
};

/** The second half of host_reload: checks the declarations, creates the tables
 * and switches. The host owns `script` only if this returns OK. Consumers that
 * cannot start are stalled and retried. */
enum status host_switch(struct host *host, struct script *script,
                        const struct reload_terms *terms,
                        struct diag *diag) MUST_CHECK;

/** Deploys the running scripts as a start does; see struct deployment for
 * `newest`. After a failure, the host runs the consumers that they still own.
 */
enum status host_redeploy(struct host *host, int64_t newest,
                          struct diag *diag) MUST_CHECK;

/** Calls contest_reload for a reload of unchanged scripts. The verdict is
 * LEAVE if the database cannot be read. */
void host_contest(struct host *host, bool accept, struct contest *contest);

#endif
