#include "model/saga/saga_rows.h"

#include "model/saga/saga_round.h"

#include <assert.h>

static const char *const words[SAGA_STEP_STATES] = {
    [SAGA_STEP_SENT] = "SENT",
    [SAGA_STEP_OVERDUE] = "OVERDUE",
    [SAGA_STEP_SUCCEEDED] = "SUCCEEDED",
    [SAGA_STEP_FAILED] = "FAILED",
    [SAGA_STEP_TIMED_OUT] = "TIMED_OUT",
    [SAGA_STEP_COMPENSATING] = "COMPENSATING",
    [SAGA_STEP_STUCK] = "STUCK",
    [SAGA_STEP_COMPENSATED] = "COMPENSATED",
    [SAGA_STEP_SKIPPED] = "SKIPPED",
    [SAGA_STEP_REPLACED] = "REPLACED",
};

const char *saga_step_state_word(enum saga_step_state state)
{
    return words[state];
}

bool saga_step_state_parse(struct text word, enum saga_step_state *state)
{
    for (size_t i = 0; i < SAGA_STEP_STATES; i++)
        if (text_equal(word, text_of(words[i]))) {
            *state = (enum saga_step_state)i;
            return true;
        }
    return false;
}

struct saga_step_row *saga_steps_awaited(const struct saga_steps *steps)
{
    for (size_t i = 0; i < steps->nrows; i++)
        if (saga_rows_awaits_reply(&steps->rows[i]) ||
            saga_rows_awaits_confirmation(&steps->rows[i]))
            return &steps->rows[i];
    return NULL;
}

struct saga_step_row *saga_rows_newest(const struct saga_steps *steps,
                                       size_t step)
{
    struct saga_step_row *found = NULL;

    for (size_t i = 0; i < steps->nrows; i++)
        if (steps->rows[i].step == step &&
            (found == NULL || steps->rows[i].round > found->round))
            found = &steps->rows[i];
    return found;
}

struct saga_step_row *saga_rows_newest_of(const struct saga_steps *steps,
                                          size_t step, const struct uuid *id)
{
    struct saga_step_row *found = NULL;

    for (size_t i = 0; id != NULL && i < steps->nrows; i++)
        if (steps->rows[i].step == step &&
            uuid_equal(&steps->rows[i].command_id, id) &&
            (found == NULL || steps->rows[i].round > found->round))
            found = &steps->rows[i];
    return found != NULL ? found : saga_rows_newest(steps, step);
}

const struct saga_step_rule *saga_rows_rule(const struct saga_steps *steps,
                                            const struct saga_step_row *row)
{
    assert(row->step < steps->nrules);
    return &steps->rules[row->step];
}

bool saga_rows_is_pivotal(const struct saga_step_rule *rule)
{
    return rule->pivot || rule->retriable;
}

enum saga_steps_course saga_steps_course(const struct saga_steps *steps)
{
    bool late = saga_steps_awaited(steps) == NULL;

    for (size_t i = 0; i < steps->nrows; i++) {
        const struct saga_step_row *row = &steps->rows[i];

        if (row->state == SAGA_STEP_FAILED ||
            row->state == SAGA_STEP_TIMED_OUT || row->has_compensation_id)
            return SAGA_STEPS_GIVEN_UP;
        late |= row->state == SAGA_STEP_OVERDUE ||
                (row->step != SAGA_STEP_GONE &&
                 saga_rows_is_pivotal(saga_rows_rule(steps, row)));
    }
    return late ? SAGA_STEPS_TOO_LATE : SAGA_STEPS_CAN_CANCEL;
}

bool saga_rows_is_answered(const struct saga_step_row *row)
{
    return row->answered_at != 0 || row->declined_late;
}

/* Only a running attempt can answer a call that is not awaited. */
static bool may_be_answered(const struct saga_steps *steps,
                            const struct saga_step_row *row)
{
    if (saga_round_is_call(saga_round_find(steps, &row->command_id)))
        return saga_round_is_busy(steps, row);
    return row->step != SAGA_STEP_GONE && row->state != SAGA_STEP_REPLACED &&
           !saga_rows_is_answered(
               saga_rows_newest_of(steps, row->step, &row->command_id));
}

bool saga_steps_are_open(const struct saga_steps *steps)
{
    for (size_t i = 0; i < steps->nrows; i++)
        if (may_be_answered(steps, &steps->rows[i]))
            return true;
    return saga_steps_awaited(steps) != NULL;
}

bool saga_steps_compensate(const struct saga_steps *steps)
{
    const struct saga_step_row *row = saga_steps_awaited(steps);

    return row != NULL && saga_rows_awaits_confirmation(row);
}

const struct saga_step_message *
saga_steps_message(const struct saga_steps *steps,
                   const struct saga_steps_send *send)
{
    const struct saga_step_rule *rule = saga_rows_rule(steps,
                                                       &steps->rows[send->row]);

    return send->compensation ? &rule->back : &rule->forward;
}

const struct saga_step_message *
saga_steps_declared(const struct saga_steps *steps,
                    const struct saga_step_row *row)
{
    if (row->step == SAGA_STEP_GONE)
        return NULL;
    return row->has_compensation_id ? &saga_rows_rule(steps, row)->back
                                    : &saga_rows_rule(steps, row)->forward;
}

bool saga_steps_have_calls(const struct saga_step_rule *rules, size_t nrules)
{
    for (size_t i = 0; i < nrules; i++)
        if (rules[i].forward.listener.data != NULL ||
            rules[i].back.listener.data != NULL)
            return true;
    return false;
}
