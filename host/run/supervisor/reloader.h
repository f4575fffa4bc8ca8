/*
 * Reloader -- reads this host's files at its start, after a change on disk, on
 * SIGHUP and on `moontide reload`. A child process checks them
 * (run/supervisor/script_child.h), and then:
 *
 *   a reload, or a save with reload.watch = true    one worker deploys them
 *   a switched link                                 they arrive as at a start
 *   any other save                                  they wait for a reload
 *
 * The other workers follow the database. Everything here runs on the
 * supervisor's loop.
 */
#ifndef HOST_RUN_SUPERVISOR_RELOADER_H
#define HOST_RUN_SUPERVISOR_RELOADER_H

#include "app/ipc/channel.h"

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

/** Reports a lasting database error (NULL: none) to the clients that wait for
 * workers. The reload itself stays pending. */
void reloader_outage(struct reloader *reloader, const char *why);

/** Call it when a worker has become ready, has reported, or has exited. */
void reloader_continue(struct reloader *reloader);
/** Takes a CHANNEL_OUTCOME. */
void reloader_take_outcome(struct reloader *reloader,
                           const struct worker_process *worker,
                           const struct channel_message *message);

#endif
