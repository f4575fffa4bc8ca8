/*
 * Worker scripts -- passes the supervisor's files and reload requests to the
 * host, and the host's release and the outcome of a reload to the supervisor.
 */
#ifndef HOST_RUN_WORKER_WORKER_SCRIPTS_H
#define HOST_RUN_WORKER_WORKER_SCRIPTS_H

#include "app/ipc/channel.h"
#include "run/host/host.h"

/** The messages that the host has not got yet. It starts as all zeros. */
struct worker_scripts {
    bool pending;
    bool has_files; /* see CHANNEL_FILES */
    char host_id[UUID_TEXT_LEN + 1], digest[DIGEST_LEN + 1];
    int64_t since;
    struct buffer bundle;
    struct buffer had;
    bool edited;
    struct buffer refusal;
    bool reloads, accept; /* see CHANNEL_RELOAD */
    struct buffer reload;
};

/** Stores a message from the supervisor that concerns the scripts. */
void worker_scripts_take(struct worker_scripts *scripts,
                         const struct channel_message *message);

/** Passes the stored messages to the host. Call it between two rounds. It
 * returns only a transient error, and can then be repeated. */
enum status worker_scripts_apply(struct worker_scripts *scripts,
                                 struct application *app, struct host *host,
                                 struct diag *diag) MUST_CHECK;

/** Sends the outcome of a reload that has just ended. */
void worker_scripts_answer(struct host *host);

/** For host_options.reports, with the application as its argument. */
void worker_scripts_report(void *arg, const struct host_release_report *from);

void worker_scripts_free(struct worker_scripts *scripts);

#endif
