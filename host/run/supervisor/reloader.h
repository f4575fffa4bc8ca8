/*
 * Reloader -- tracks the script version that a host runs, and switches to a new
 * one after a file is saved, on SIGHUP or on `moontide reload`.
 *
 * A child process checks the scripts (run/supervisor/script_child.h). Then one
 * worker switches between two batches, if the stored state allows it, and the
 * others follow. A failure before that first switch changes nothing.
 *
 * Workers, including restarted ones, load the checked version from shared
 * memory and never from disk. Everything here runs on the supervisor's loop.
 */
#ifndef HOST_RUN_SUPERVISOR_RELOADER_H
#define HOST_RUN_SUPERVISOR_RELOADER_H

#include "app/ipc/channel.h"
#include "app/ipc/script_store.h"

struct reloader; /* run/supervisor/reloader.c */
struct supervisor;
struct worker_process;

/** Creates the reloader and its handles in the supervisor's loop. */
enum status reloader_open(struct supervisor *supervisor,
                          struct reloader **reloader,
                          struct diag *diag) MUST_CHECK;
/**
 * Checks the scripts and then starts the first worker. Invalid scripts stop the
 * supervisor.
 */
void reloader_start(struct reloader *reloader);
/** Stops reloading and closes the handles. May be called twice. */
void reloader_stop(struct reloader *reloader);
/** Call after the loop has ended. NULL is allowed. */
void reloader_free(struct reloader *reloader);

/** Location of the scripts that a newly started worker loads. */
const struct script_place *reloader_place(const struct reloader *reloader);
/** Descriptor from which workers read the scripts. */
int reloader_fd(const struct reloader *reloader);

/** Records the live version. Call when the maintenance thread has started. */
void reloader_record_start(struct reloader *reloader);

/** Reports a lasting database error (NULL: none) to the clients that wait for
 * workers. The reload itself stays pending. */
void reloader_outage(struct reloader *reloader, const char *why);

/** Called when a worker is ready, answers a switch order, or has exited. */
void reloader_worker_ready(struct reloader *reloader,
                           struct worker_process *worker);
void reloader_worker_answer(struct reloader *reloader,
                            struct worker_process *worker,
                            const struct channel_message *message);
void reloader_worker_gone(struct reloader *reloader,
                          struct worker_process *worker);

#endif
