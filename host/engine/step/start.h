/*
 * Start -- registers a consumer, checks its declaration
 * (engine/core/declared.h) and loads its checkpoints. Subcommands use
 * start_open, which changes nothing.
 */
#ifndef HOST_ENGINE_STEP_START_H
#define HOST_ENGINE_STEP_START_H

#include "engine/core/consumer.h"

/** Creates missing rows, retries a halt with APPLY_ERROR, checks the
 * declaration and loads the checkpoints. Uses one transaction, which is retried
 * briefly after a conflict. REFUSED if the row of a former projection is
 * missing (engine/rows/former.h). */
enum status start_consumer(struct consumer *consumer,
                           struct diag *diag) MUST_CHECK;

/** Reads the consumer's row and checkpoints. REFUSED if no host has run it
 * yet. */
enum status start_open(struct consumer *consumer, struct diag *diag) MUST_CHECK;

#endif
