/*
 * Saga match -- finds the round of a step that a reply, or the outcome of a
 * call, answers.
 */
#ifndef HOST_MODEL_SAGA_SAGA_MATCH_H
#define HOST_MODEL_SAGA_SAGA_MATCH_H

#include "model/saga/saga_steps.h"

enum saga_answer {
    SAGA_ANSWER_NONE,
    SAGA_ANSWER_SUCCESS,
    SAGA_ANSWER_REFUSAL,
    SAGA_ANSWER_UNDONE,
    SAGA_ANSWER_NOT_UNDONE, /* a compensation's call was rejected */
};

struct saga_match {
    struct saga_step_row *row; /* NULL: the answer changes nothing */
    enum saga_answer answer;
    const char *ignored; /* NULL if it is expected, or repeats an earlier one */
};

struct saga_match saga_match_reply(const struct saga_steps *steps,
                                   const struct saga_steps_reply *reply);

/** `id` is the message id of the call or compensation. */
struct saga_match saga_match_outcome(const struct saga_steps *steps,
                                     const struct uuid *id, bool succeeded);

#endif
