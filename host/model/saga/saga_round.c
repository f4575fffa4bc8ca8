#include "model/saga/saga_round.h"

struct saga_round *saga_round_find(const struct saga_steps *steps,
                                   const struct uuid *id)
{
    for (size_t i = 0; i < steps->nrounds; i++)
        if (uuid_equal(&steps->rounds[i].id, id))
            return &steps->rounds[i];
    return NULL;
}

struct saga_round *saga_round_put(struct saga_steps *steps, struct text step,
                                  const struct uuid *id)
{
    struct saga_round *round = saga_round_find(steps, id);

    if (round != NULL)
        return round;
    steps->rounds = arena_grow(steps->arena, steps->rounds, steps->nrounds,
                               sizeof(*round));
    round = &steps->rounds[steps->nrounds++];
    *round = (struct saga_round){.id = *id, .step = step, .made = true};
    return round;
}

bool saga_round_is_busy(const struct saga_steps *steps,
                        const struct saga_step_row *row)
{
    const struct saga_round *round = saga_round_find(steps, &row->command_id);

    return round != NULL && (round->job == SAGA_ROUND_JOB_RUNS ||
                             round->state == SAGA_ROUND_ANSWERED);
}

bool saga_round_is_void(const struct saga_steps *steps,
                        const struct saga_step_row *row)
{
    const struct saga_round *round = saga_round_find(steps, &row->command_id);

    return saga_round_is_call(round) && round->unanswered == 0;
}

/* A call's rejection has only ended its own attempt. */
bool saga_round_may_have_run(const struct saga_steps *steps,
                             const struct saga_step_row *row)
{
    const struct saga_round *round = saga_round_find(steps, &row->command_id);

    return round != NULL && round->unanswered > 0 &&
           (saga_round_is_call(round) ||
            (row->state == SAGA_STEP_REPLACED && !row->declined_late));
}

void saga_round_mark_sent(struct saga_steps *steps,
                          const struct saga_step_row *row)
{
    struct saga_round *round = saga_round_put(steps, row->name,
                                              &row->command_id);

    round->changed |= round->unanswered == 0;
    round->unanswered += round->unanswered == 0;
}

void saga_round_raise(struct saga_steps *steps, const struct saga_step_row *row,
                      enum saga_round_problem problem)
{
    struct saga_round *round = saga_round_put(steps, row->name,
                                              &row->command_id);

    round->problem = problem;
    round->resolved = false;
    round->problem_changed = true;
}

void saga_round_settle(struct saga_steps *steps,
                       const struct saga_step_row *row,
                       enum saga_round_problem problem)
{
    struct saga_round *round = saga_round_find(steps, &row->command_id);

    if (round == NULL || round->problem != problem || round->resolved)
        return;
    round->problem = SAGA_ROUND_NO_PROBLEM;
    round->problem_changed = true;
}

static bool is_claimed(const struct saga_round *round)
{
    return round->job == SAGA_ROUND_JOB_RUNS ||
           round->job == SAGA_ROUND_JOB_EXPIRED;
}

/* The end of a saga deletes its deadlines. Writing a claimed call's record
 * makes that transaction fail if the job has just set one. */
void saga_round_close_others(struct saga_steps *steps)
{
    const struct saga_step_row *row = saga_steps_awaited(steps);

    for (size_t i = 0; i < steps->nrounds; i++) {
        struct saga_round *round = &steps->rounds[i];

        if (row != NULL && uuid_equal(&round->id, saga_step_message_id(row)))
            continue;
        round->changed |= round->state == SAGA_ROUND_WAITING ||
                          round->job == SAGA_ROUND_JOB_IDLE ||
                          (is_claimed(round) ? steps->ended
                                             : round->message.data != NULL);
        if (round->state == SAGA_ROUND_WAITING)
            round->state = SAGA_ROUND_CLOSED;
        if (!is_claimed(round))
            round->message = TEXT_NONE;
        round->listener = TEXT_NONE;
    }
}

struct saga_round *saga_round_next_answer(const struct saga_steps *steps)
{
    struct saga_round *found = NULL;

    for (size_t i = 0; i < steps->nrounds; i++) {
        if (steps->rounds[i].state != SAGA_ROUND_ANSWERED)
            continue;
        found = &steps->rounds[i];
        if (found->outcome == SAGA_ROUND_SUCCESS)
            break;
    }
    return found;
}
