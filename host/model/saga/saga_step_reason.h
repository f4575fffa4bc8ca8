/*
 * Saga step reason -- encodes and decodes the column failure_reason. Beside the
 * reason, it holds a row's operator actions and `declined_late`:
 *
 *     [operator: retry 2026-05-04T10:00:00.000000Z] no answer; declined later
 *
 * A rejection can be any text, so one that resembles either part is escaped.
 * Version 0.6.0 shows the escapes, but does not mistake them for these parts.
 *
 * The states SENT and REPLACED never have a rejection. In its place, they hold
 * `cancel_requested` and `replaced_by`.
 */
#ifndef HOST_MODEL_SAGA_SAGA_STEP_REASON_H
#define HOST_MODEL_SAGA_SAGA_STEP_REASON_H

#include "model/saga/saga_steps.h"

#define SAGA_STEP_REASON_CHARS 1000
#define SAGA_STEP_REASON_SIZE  (4 * SAGA_STEP_REASON_CHARS + 32)

/** Decodes the column, which a loaded row has as its reason. The row must have
 * its state. */
void saga_step_reason_load(struct saga_step_row *row, struct arena *arena);

/** The value of the column. A reason that no longer fits ends in "...". */
struct text saga_step_reason_column(const struct saga_step_row *row,
                                    struct arena *arena);

/** The reason for scripts and operators, which includes the host's
 * remarks. The result may point into `out`. */
struct text saga_step_reason_shown(const struct saga_step_row *row,
                                   char out[SAGA_STEP_REASON_SIZE]);

#endif
