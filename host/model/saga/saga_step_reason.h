/* Saga step reason -- the reason of a step, as it is stored and shown. */
#ifndef HOST_MODEL_SAGA_SAGA_STEP_REASON_H
#define HOST_MODEL_SAGA_SAGA_STEP_REASON_H

#include "model/saga/saga_steps.h"

#define SAGA_STEP_REASON_CHARS 1000
#define SAGA_STEP_REASON_SIZE  (4 * SAGA_STEP_REASON_CHARS + 32)

/** The value of failure_reason. A reason that does not fit ends in "...". */
struct text saga_step_reason_column(const struct saga_step_row *row,
                                    struct arena *arena);

/** The reason for scripts and operators, which also describes the row's flags.
 * The result may point into `out`. */
struct text saga_step_reason_shown(const struct saga_step_row *row,
                                   char out[SAGA_STEP_REASON_SIZE]);

#endif
