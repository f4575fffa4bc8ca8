/*
 * Saga round -- the facts about a step's message that MOONTIDE_SAGA_ROUNDS
 * holds: the progress of a call, whether a replaced command may have run, and
 * what only a person can settle. Most published commands have no such record.
 */
#ifndef HOST_MODEL_SAGA_SAGA_ROUND_H
#define HOST_MODEL_SAGA_SAGA_ROUND_H

#include "model/saga/saga_steps.h"

/** The type of the jobs that run calls, and the name of the deadline by which
 * such a job wakes its saga. */
#define SAGA_ROUND_CALL "moontide:call"

enum saga_round_state {
    SAGA_ROUND_CLOSED,
    SAGA_ROUND_WAITING,  /* the job may start an attempt */
    SAGA_ROUND_ANSWERED, /* the saga has yet to take the outcome */
};

enum saga_round_outcome {
    SAGA_ROUND_NO_OUTCOME,
    SAGA_ROUND_SUCCESS,
    SAGA_ROUND_REJECTION,
};

enum saga_round_problem {
    SAGA_ROUND_NO_PROBLEM,
    SAGA_ROUND_SECOND_SUCCESS,
    SAGA_ROUND_LATE_PIVOT,
    SAGA_ROUND_UNKNOWN_PIVOT,
    SAGA_ROUND_UNKNOWN_CALL,
    SAGA_ROUND_LATE_REMOVED,
};

/** The state of a call's job. */
enum saga_round_job {
    SAGA_ROUND_JOB_OVER, /* done, or missing */
    SAGA_ROUND_JOB_IDLE, /* waits for a worker, a retry or an operator */
    SAGA_ROUND_JOB_RUNS,
    SAGA_ROUND_JOB_EXPIRED, /* its worker has probably died */
};

struct saga_round {
    struct uuid id; /* of the message */
    struct text step;
    int64_t version;
    enum saga_round_state state;
    int unanswered; /* the starts that no failure has ended */
    int snoozed;    /* those of them that ended in a snooze */
    bool compensates;
    struct uuid undoes;   /* if it compensates: the command's id */
    struct text message;  /* JSON, while a job may need it */
    struct text metadata; /* JSON; only a call has it */
    enum saga_round_outcome outcome;
    struct text result; /* JSON, or TEXT_NONE; a string for a rejection */
    enum saga_round_problem problem;
    bool resolved;
    enum saga_round_job job;
    /* What the batch must write. */
    bool made, changed, problem_changed;
    struct text listener; /* if set, its job starts */
};

static inline bool saga_round_is_call(const struct saga_round *round)
{
    return round != NULL && round->metadata.data != NULL;
}

/** The record of a message, or NULL. */
struct saga_round *saga_round_find(const struct saga_steps *steps,
                                   const struct uuid *id);
/** Finds or adds the record. Adding one may move the others. */
struct saga_round *saga_round_put(struct saga_steps *steps, struct text step,
                                  const struct uuid *id);

/** Whether an outcome of the row's command is about to arrive. */
bool saga_round_is_busy(const struct saga_steps *steps,
                        const struct saga_step_row *row);
/** Whether the row's command is a call that certainly had no effect. */
bool saga_round_is_void(const struct saga_steps *steps,
                        const struct saga_step_row *row);
/** Whether the row's command is recorded as possibly executed, although it is a
 * replaced or rejected one. */
bool saga_round_may_have_run(const struct saga_steps *steps,
                             const struct saga_step_row *row);
/** Records that a published command may have run. */
void saga_round_mark_sent(struct saga_steps *steps,
                          const struct saga_step_row *row);

/** Opens a problem of the row's command. */
void saga_round_raise(struct saga_steps *steps, const struct saga_step_row *row,
                      enum saga_round_problem problem);
/** Ends that problem, unless a person has resolved it. */
void saga_round_settle(struct saga_steps *steps,
                       const struct saga_step_row *row,
                       enum saga_round_problem problem);

/** Keeps the jobs of calls that are no longer awaited from starting. */
void saga_round_close_others(struct saga_steps *steps);

/** The record whose outcome the saga takes next, or NULL. Successes come first,
 * so that a command that has won is not compensated. */
struct saga_round *saga_round_next_answer(const struct saga_steps *steps);

#endif
