#include "model/saga/saga_doubt.h"

#include "model/saga/saga_round.h"
#include "model/saga/saga_rows.h"

bool saga_doubt_has(const struct saga_steps *steps,
                    const struct saga_step_row *row)
{
    return (row->state == SAGA_STEP_REPLACED ||
            row->state == SAGA_STEP_FAILED) &&
           !row->has_compensation_id && saga_round_may_have_run(steps, row) &&
           saga_rows_newest_of(steps, row->step, &row->command_id) == row;
}

/* Nothing can undo the pivot of a failed saga. In a completed saga, a reply
 * reveals the second success of a published command, but no reply follows the
 * lost response of a call. */
static enum saga_round_problem problem_of(const struct saga_steps *steps,
                                          const struct saga_step_row *row,
                                          const struct saga_round *round,
                                          bool ended)
{
    if (saga_steps_course(steps) == SAGA_STEPS_GIVEN_UP)
        return saga_rows_rule(steps, row)->pivot ? SAGA_ROUND_UNKNOWN_PIVOT
                                                 : SAGA_ROUND_NO_PROBLEM;
    return ended && saga_round_is_call(round) ? SAGA_ROUND_UNKNOWN_CALL
                                              : SAGA_ROUND_NO_PROBLEM;
}

bool saga_doubt_review(struct saga_steps *steps,
                       const struct saga_step_row *row, bool ended)
{
    const struct saga_round *round = saga_round_find(steps, &row->command_id);
    const enum saga_round_problem problem = round != NULL &&
                                                    row->step != SAGA_STEP_GONE
                                                ? problem_of(steps, row, round,
                                                             ended)
                                                : SAGA_ROUND_NO_PROBLEM;

    if (problem == SAGA_ROUND_NO_PROBLEM)
        return false;
    /* A rejection also answers the snoozes before it. */
    if (!saga_doubt_has(steps, row) || (row->state == SAGA_STEP_FAILED &&
                                        round->unanswered <= round->snoozed)) {
        saga_round_settle(steps, row, problem);
        return false;
    }
    if (round->problem != SAGA_ROUND_NO_PROBLEM)
        return false;
    saga_round_raise(steps, row, problem);
    return true;
}
