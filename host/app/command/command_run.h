/*
 * Command run -- runs one aggregate command in its own transaction, for
 * `moontide command` and the testing kit. It retries if another writer was
 * faster. The command's id lets a retry detect an unacknowledged commit.
 */
#ifndef HOST_APP_COMMAND_COMMAND_RUN_H
#define HOST_APP_COMMAND_COMMAND_RUN_H

#include "app/application.h"
#include "app/tries.h"
#include "base/result.h"
#include "model/aggregate/aggregate.h"

enum status command_open(struct application *app,
                         struct aggregates **aggregates,
                         struct diag *diag) MUST_CHECK;

/**
 * Runs and commits the command, retrying conflicts for up to ten seconds. A
 * command without an id gets one. Every result is kept for `commands.keep`.
 *
 * FAILED is an error in the script. CONFLICT and LOST mean that retrying did
 * not help. Other statuses are those of aggregate_dispatch.
 */
enum status command_run(struct application *app, struct aggregates *aggregates,
                        const struct aggregate_command *command,
                        struct aggregate_outcome *outcome,
                        struct diag *diag) MUST_CHECK;

/** Calls `decide`, which fills *outcome. If the command is the first to return
 * a typed event, this rolls back, prepares the tables, and calls it again.
 * Other commands therefore need neither those queries nor their privileges. */
enum status command_try(struct application *app,
                        struct aggregate_command *command,
                        const struct aggregate_outcome *outcome,
                        tries_fn *decide, void *arg,
                        struct diag *diag) MUST_CHECK;

/** Queues the deletion of expired command results in the caller's transaction.
 * The number deleted is limited in proportion to `commands`. */
enum status command_expire(struct application *app, size_t commands,
                           struct diag *diag) MUST_CHECK;

/** A struct aggregate_outcome. Its shape is that of an accepted command. */
extern const struct result_type command_outcome_type;

#endif
