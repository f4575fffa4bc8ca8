/*
 * Host release -- keeps a host on the current release. It answers offers,
 * switches between two batches, stands by if it cannot, and deploys the host's
 * own files when they are due or on request.
 *
 * Call these functions only between rounds.
 */
#ifndef HOST_RUN_HOST_HOST_RELEASE_H
#define HOST_RUN_HOST_HOST_RELEASE_H

#include "app/deploy/apply/candidate.h"
#include "app/deploy/apply/rollout.h"

struct host;

/** What a start has decided. The host takes it over. */
struct host_standing {
    struct candidate files;
    struct release_row current;
    struct diag standby; /* why it cannot run `current`; OK otherwise */
    struct diag refusal; /* why its files were refused; OK otherwise */
};

/** For host_options.reports. */
struct host_release_report {
    const struct release_row *current;
    const char *offer; /* its id; empty if there is none */
    const char *files; /* their digest; may be empty */
    int64_t since;     /* see struct candidate */
    size_t consumers;
    const char *standby, *refusal; /* NULL if there is none */
    const char *code;              /* see host_log_refusal */
    bool ready;                    /* false should stop a rollout */
};

/** The end of a request of host_release_reload. */
struct host_release_outcome {
    struct diag error; /* OK if the scripts are current */
    bool switched;
    struct buffer findings; /* of the plan, as JSON */
    struct buffer changes;  /* see script_version_changes */
};

/** Private to host_release.c, host_deploy.c and host_hold.c. */
struct host_release {
    struct host_standing standing;
    bool prepared; /* see host_prepare */
    bool edited;
    struct diag declined; /* why other files were refused; OK otherwise */
    bool keeps_row;
    bool loads_again; /* a reason to stand by may have ended */
    int64_t poll_at;  /* monotonic; INT64_MAX until a change is noticed */
    uint64_t noticed;
    struct buffer written; /* describes the stored row and the last report */

    struct release_row offer; /* its number is 0 if there is none */
    struct script *offered;   /* NULL if this worker objects */
    struct diag objection;
    enum worker_answer answer;

    struct host_deploy *deploy; /* NULL unless this worker is deploying */
    int64_t retry_at;           /* monotonic; for refused files */
    struct host_release_outcome outcome;
    bool has_outcome;
};

/** Replaces the host's files. If they `arrive`, that counts as a start. */
void host_release_set_files(struct host *host, const char *digest,
                            struct text bundle, bool arrive);

/** Records that other files wait for a reload, and why the last ones were
 * refused (NULL: they were not). */
void host_release_note_files(struct host *host, bool edited,
                             const char *refusal);

/** Adds digests to the files that this host has had; see release_load. */
void host_release_remember(struct host *host, const char *digests);

/** Begins to deploy scripts that were read from disk, and takes ownership of
 * them. The following rounds continue. On success, they become the host's
 * files. It replaces a deployment that the host has begun by itself. */
void host_release_reload(struct host *host, struct script *script, bool accept);

/** Returns the outcome of that request once, and otherwise NULL. It is valid
 * until the next request. */
const struct host_release_outcome *host_release_take_outcome(struct host *host);

/** For a worker that will be replaced: its row outlasts host_close by a lease.
 */
void host_release_keep_row(struct host *host);

/** The number of consumers in the release that runs; 0 in standby. */
size_t host_release_consumers(const struct host *host);

/** `code` is the refusal's diag.constraint, which may name a finding. */
void host_log_refusal(const struct log *log, const char *digest,
                      const char *reason, const char *code);

/** Makes the next round read the releases. */
void host_release_poll_soon(struct host *host);

/* --- for run/host --------------------------------------------------------- */

void host_release_open(struct host *host, struct host_standing *standing);
/** Stores and reports the state of the worker, if it has changed. */
enum status host_release_announce(struct host *host,
                                  struct diag *diag) MUST_CHECK;
/** Withdraws an offer, and deletes the worker's row. */
enum status host_release_close(struct host *host, struct diag *diag) MUST_CHECK;
void host_release_free(struct host *host);

/** It may replace the host's consumers. */
enum status host_release_step(struct host *host, struct diag *diag) MUST_CHECK;

/** Takes a hash of the rows of registry_states; a change causes a poll. */
void host_release_notice(struct host *host, uint64_t hash);

/** Call it after a reconnection. */
void host_release_doubt(struct host *host);

/** Call it before leases are taken. Sets *allows unless this host must first
 * replace the release of the hosts that have lost them. */
enum status host_release_allows_claims(struct host *host, bool *allows,
                                       struct diag *diag) MUST_CHECK;

/** For a run until idle: REFUSED if it cannot run the current release, or has
 * tried in vain to deploy its files. */
enum status host_release_report_failure(const struct host *host,
                                        struct diag *diag) MUST_CHECK;

bool host_stands_by(const struct host *host);

/** Whether no deployment is under way. */
bool host_release_is_idle(const struct host *host);

/** The worker's row. It borrows from the arguments. */
struct worker_row host_standing_row(const struct host_standing *standing);

/** Loads the release that last updated the projection's live table. *script
 * stays NULL if none is recorded, or if this host cannot run it. */
enum status host_release_load_live(struct host *host, const char *projection,
                                   struct script **script,
                                   struct diag *diag) MUST_CHECK;

#endif
