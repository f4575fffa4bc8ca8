/*
 * Command group -- runs independent commands with one commit. The command
 * functions run before the transaction begins, so a slow script holds no lock.
 */
#ifndef HOST_APP_COMMAND_COMMAND_GROUP_H
#define HOST_APP_COMMAND_COMMAND_GROUP_H

#include "app/command/command_run.h"

/** Called once per command, after its commit. `diag` is NULL on success;
 * otherwise only outcome->invalid is meaningful. */
typedef void (*command_done_fn)(void *arg, size_t index,
                                const struct aggregate_outcome *outcome,
                                const struct diag *diag);

/** Gives an id to each command that has none. Commands for the same aggregate
 * run in order. Failures are those of command_run. */
void command_group_run(struct application *app,
                       struct aggregate_command *commands, size_t count,
                       command_done_fn done, void *arg);

#endif
