/*
 * Saga rows -- the questions that the step state machine asks about its rows.
 * This file also implements those of model/saga/saga_steps.h. Nothing here
 * changes a row.
 */
#ifndef HOST_MODEL_SAGA_SAGA_ROWS_H
#define HOST_MODEL_SAGA_SAGA_ROWS_H

#include "model/saga/saga_steps.h"

static inline bool saga_rows_awaits_reply(const struct saga_step_row *row)
{
    return row->state == SAGA_STEP_SENT || row->state == SAGA_STEP_OVERDUE;
}

static inline bool
saga_rows_awaits_confirmation(const struct saga_step_row *row)
{
    return row->state == SAGA_STEP_COMPENSATING ||
           row->state == SAGA_STEP_STUCK;
}

/** Whether the row's compensation waits for a running attempt of its call. The
 * row may be NULL. */
static inline bool saga_rows_is_held(const struct saga_step_row *row)
{
    return row != NULL && saga_rows_awaits_confirmation(row) &&
           row->compensation_sends == 0;
}

bool saga_rows_is_answered(const struct saga_step_row *row);

/** The row of the step's newest round, or NULL. Row order follows the step
 * order at the time of creation, which a later script may have changed. */
struct saga_step_row *saga_rows_newest(const struct saga_steps *steps,
                                       size_t step);
/** The step's newest round with this command id, or else its newest round. The
 * two differ only after a fresh retry. `id` may be NULL. */
struct saga_step_row *saga_rows_newest_of(const struct saga_steps *steps,
                                          size_t step, const struct uuid *id);

/** The row's step must be declared. */
const struct saga_step_rule *saga_rows_rule(const struct saga_steps *steps,
                                            const struct saga_step_row *row);

/** Whether this is the pivot or a later step. A timeout of such a step does not
 * start compensation. */
bool saga_rows_is_pivotal(const struct saga_step_rule *rule);

#endif
