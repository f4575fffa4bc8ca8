#include "model/saga/saga_match.h"

#include "model/cause.h"
#include "model/saga/saga_rows.h"

/* The round that a replaced compensation's confirmation counts for. */
static struct saga_step_row *successor(const struct saga_steps *steps,
                                       struct saga_step_row *row)
{
    for (size_t i = 0; row->state == SAGA_STEP_REPLACED && i < steps->nrows;
         i++)
        if (steps->rows[i].step == row->step &&
            steps->rows[i].round == row->replaced_by)
            row = &steps->rows[i];
    return row;
}

static bool has(const struct text *types, size_t count, struct text type)
{
    for (size_t i = 0; i < count; i++)
        if (text_equal(types[i], type))
            return true;
    return false;
}

static enum saga_answer answer_of(const struct saga_step_rule *rule,
                                  struct text type)
{
    if (has(rule->forward.succeeds, rule->forward.nsucceeds, type))
        return SAGA_ANSWER_SUCCESS;
    if (has(rule->fails, rule->nfails, type))
        return SAGA_ANSWER_REFUSAL;
    if (rule->compensated &&
        has(rule->back.succeeds, rule->back.nsucceeds, type))
        return SAGA_ANSWER_UNDONE;
    return SAGA_ANSWER_NONE;
}

size_t saga_steps_of_type(const struct saga_step_rule *rules, size_t nrules,
                          struct text type)
{
    for (size_t i = 0; i < nrules; i++)
        if (answer_of(&rules[i], type) != SAGA_ANSWER_NONE)
            return i;
    return SAGA_STEP_GONE;
}

/* Returns the step's row whose compensation awaits confirmation, or else its
 * newest row. */
static struct saga_step_row *undone_row(const struct saga_steps *steps,
                                        size_t step)
{
    struct saga_step_row *awaited = saga_steps_awaited(steps);

    return awaited != NULL && awaited->step == step
               ? awaited
               : saga_rows_newest(steps, step);
}

/* Whether any step row has sent a message with this id. Sets *row if the
 * message was that row's compensation. */
static bool knows(const struct saga_steps *steps, const struct uuid *id,
                  struct saga_step_row **row)
{
    bool known = false;

    *row = NULL;
    for (size_t i = 0; i < steps->nrows; i++) {
        struct saga_step_row *r = &steps->rows[i];

        known |= uuid_equal(&r->command_id, id);
        if (r->has_compensation_id && uuid_equal(&r->compensation_id, id)) {
            known = true;
            *row = r;
        }
    }
    return known;
}

/* An instance is replaced once its commands are answered, so a further reply to
 * one of them is a duplicate. */
static bool is_of_former(const struct saga_steps *steps, const struct uuid *id)
{
    return steps->lineage != NULL && cause_is_marked(id, steps->lineage);
}

/* Returns NULL if the answer is expected or repeats an earlier one. */
static const char *why_unexpected(const struct saga_step_row *row,
                                  enum saga_answer answer)
{
    if (row == NULL || row->state == SAGA_STEP_SKIPPED)
        return "its command was not sent";
    if (answer == SAGA_ANSWER_UNDONE && !row->has_compensation_id)
        return "its compensation was not sent";
    if (answer == SAGA_ANSWER_REFUSAL && row->state == SAGA_STEP_SUCCEEDED)
        return "its step has already succeeded";
    return NULL;
}

struct saga_match saga_match_reply(const struct saga_steps *steps,
                                   const struct saga_steps_reply *reply)
{
    size_t step = saga_steps_of_type(steps->rules, steps->nrules, reply->type);
    struct saga_step_row *named = NULL;
    struct saga_match m = {.row = NULL};

    if (step == SAGA_STEP_GONE)
        return m;
    if (reply->command_id != NULL && !knows(steps, reply->command_id, &named)) {
        m.ignored = is_of_former(steps, reply->command_id)
                        ? NULL
                        : SAGA_STEPS_UNKNOWN_ID;
        return m;
    }
    if (reply->command_id == NULL && reply->cause != NULL &&
        !knows(steps, reply->cause, &named) &&
        is_of_former(steps, reply->cause))
        return m;
    if (named == NULL && reply->cause != NULL)
        (void)knows(steps, reply->cause, &named);
    m.answer = answer_of(&steps->rules[step], reply->type);
    m.row = m.answer != SAGA_ANSWER_UNDONE
                ? saga_rows_newest_of(steps, step,
                                      reply->command_id != NULL
                                          ? reply->command_id
                                          : reply->cause)
            : named != NULL && named->step == step ? successor(steps, named)
                                                   : undone_row(steps, step);
    m.ignored = why_unexpected(m.row, m.answer);
    return m;
}

struct saga_match saga_match_outcome(const struct saga_steps *steps,
                                     const struct uuid *id, bool succeeded)
{
    struct saga_match m = {.answer = succeeded ? SAGA_ANSWER_SUCCESS
                                               : SAGA_ANSWER_REFUSAL};

    (void)knows(steps, id, &m.row);
    if (m.row != NULL && succeeded)
        return (struct saga_match){successor(steps, m.row), SAGA_ANSWER_UNDONE,
                                   NULL};
    if (m.row != NULL)
        return (struct saga_match){m.row, SAGA_ANSWER_NOT_UNDONE, NULL};
    for (size_t i = 0; m.row == NULL && i < steps->nrows; i++)
        if (uuid_equal(&steps->rows[i].command_id, id))
            m.row = saga_rows_newest_of(steps, steps->rows[i].step, id);
    m.ignored = why_unexpected(m.row, m.answer);
    return m;
}
