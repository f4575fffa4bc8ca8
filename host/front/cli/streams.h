/*
 * Streams -- replacements for stdin, stdout and stderr. They are assigned to
 * the C library's variables, so that Lua and other libraries use them too.
 */
#ifndef HOST_FRONT_CLI_STREAMS_H
#define HOST_FRONT_CLI_STREAMS_H

#include "front/cli/cli.h"

/** Call first. Makes the streams wait on non-blocking descriptors, and keeps a
 * closed descriptor from being reused. */
void streams_prepare(void);

/** For the processes of a host: queues the log, so that a stalled reader of
 * standard error blocks nothing. Needs the settings. For FAILED, see
 * log_queue_open. */
enum status streams_queue_log(struct cli *cli, struct diag *diag) MUST_CHECK;

/** Masks `secrets` in standard output and error while `run` executes. */
enum status streams_mask(struct cli *cli, char *const *secrets,
                         enum status (*run)(struct cli *, struct diag *),
                         struct diag *diag) MUST_CHECK;

#endif
