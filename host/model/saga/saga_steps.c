#include "model/saga/saga_steps.h"

#include "base/buffer.h"
#include "base/clock.h"
#include "model/cause.h"
#include "model/saga/saga_step_action.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>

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

/* --- rows ----------------------------------------------------------------- */

static bool awaits_reply(const struct saga_step_row *row)
{
    return row->state == SAGA_STEP_SENT || row->state == SAGA_STEP_OVERDUE;
}

static bool awaits_confirmation(const struct saga_step_row *row)
{
    return row->state == SAGA_STEP_COMPENSATING ||
           row->state == SAGA_STEP_STUCK;
}

struct saga_step_row *saga_steps_awaited(const struct saga_steps *steps)
{
    for (size_t i = 0; i < steps->nrows; i++)
        if (awaits_reply(&steps->rows[i]) ||
            awaits_confirmation(&steps->rows[i]))
            return &steps->rows[i];
    return NULL;
}

/* The row of the step's newest round. Row order follows the step order at the
 * time of creation, which a later script may have changed. */
static struct saga_step_row *newest(const struct saga_steps *steps, size_t step)
{
    struct saga_step_row *found = NULL;

    for (size_t i = 0; i < steps->nrows; i++)
        if (steps->rows[i].step == step &&
            (found == NULL || steps->rows[i].round > found->round))
            found = &steps->rows[i];
    return found;
}

/* The step's newest round with this command id, or else its newest round. The
 * two differ only after a fresh retry. `id` may be NULL. */
static struct saga_step_row *newest_of(const struct saga_steps *steps,
                                       size_t step, const struct uuid *id)
{
    struct saga_step_row *found = NULL;

    for (size_t i = 0; id != NULL && i < steps->nrows; i++)
        if (steps->rows[i].step == step &&
            uuid_equal(&steps->rows[i].command_id, id) &&
            (found == NULL || steps->rows[i].round > found->round))
            found = &steps->rows[i];
    return found != NULL ? found : newest(steps, step);
}

static const struct saga_step_rule *rule_of(const struct saga_steps *steps,
                                            const struct saga_step_row *row)
{
    assert(row->step < steps->nrules);
    return &steps->rules[row->step];
}

/* Whether this is the pivot or a later step. A timeout of such a step does not
 * start compensation. */
static bool is_pivotal(const struct saga_step_rule *rule)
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
                 is_pivotal(rule_of(steps, row)));
    }
    return late ? SAGA_STEPS_TOO_LATE : SAGA_STEPS_CAN_CANCEL;
}

bool saga_step_is_marked(const struct saga_step_row *row)
{
    return row->state == SAGA_STEP_SENT &&
           text_equal(row->reason, TEXT_LITERAL(SAGA_STEPS_CANCEL_MARK));
}

/* Appends a row. This may move the rows and invalidate pointers to them. */
static struct saga_step_row *add_row(struct saga_steps *steps,
                                     const struct saga_step_row *row)
{
    struct saga_step_row *added;

    steps->rows = arena_grow(steps->arena, steps->rows, steps->nrows,
                             sizeof(*steps->rows));
    added = &steps->rows[steps->nrows++];
    *added = *row;
    added->made = added->changed = true;
    return added;
}

static struct uuid make_id(struct saga_steps *steps, struct text step,
                           const char *kind, int round)
{
    size_t size = step.len + 32;
    char *name = arena_alloc(steps->arena, size);
    int len = snprintf(name, size, TEXT_FORMAT "/%s/%d", TEXT_ARGS(step), kind,
                       round);
    const struct uuid id = uuid_v5(&steps->space,
                                   (struct text){name, (size_t)len});

    return steps->lineage != NULL
               ? cause_mark(id, steps->lineage, cause_bits(&id))
               : id;
}

/* --- actions -------------------------------------------------------------- */

static void add_send(struct saga_steps *steps, struct saga_steps_turn *turn,
                     const struct saga_step_row *row, bool again)
{
    turn->sends = arena_grow(steps->arena, turn->sends, turn->nsends,
                             sizeof(*turn->sends));
    turn->sends[turn->nsends++] = (struct saga_steps_send){
        .row = (size_t)(row - steps->rows),
        .compensation = awaits_confirmation(row),
        .again = again,
    };
}

static void add_alert(struct saga_steps *steps, struct saga_steps_turn *turn,
                      const struct saga_step_row *row,
                      enum saga_steps_alarm alarm)
{
    turn->alerts = arena_grow(steps->arena, turn->alerts, turn->nalerts,
                              sizeof(*turn->alerts));
    turn->alerts[turn->nalerts++] = (struct saga_steps_alert){
        .row = (size_t)(row - steps->rows),
        .alarm = alarm,
    };
}

/* Sets the deadline for the reply. After a resend, the wait is the longer of
 * the timeout and the policy's delay. `resends` counts the earlier resends. */
static void await(struct saga_steps *steps, struct saga_steps_turn *turn,
                  struct saga_step_row *row,
                  const struct saga_step_message *message, int resends)
{
    uint64_t random;
    int64_t wait = message->timeout_us;
    int64_t delay;

    if (resends > 0) {
        memcpy(&random, row->command_id.bytes, sizeof(random));
        delay = retry_policy_delay(&steps->retry, resends,
                                   random * (uint64_t)(2 * resends + 1));
        wait = delay > wait ? delay : wait;
    }
    row->deadline_at = steps->now + wait;
    turn->deadline_changed = true;
    turn->wait_us = wait;
    turn->deadline_at = row->deadline_at;
}

/* Stops waiting for the row's reply, and sets its state. */
static void end_wait(struct saga_steps_turn *turn, struct saga_step_row *row,
                     enum saga_step_state state)
{
    row->state = state;
    row->deadline_at = 0;
    row->message = TEXT_NONE;
    row->changed = true;
    turn->taken = turn->deadline_changed = true;
    turn->deadline_at = 0;
}

/* Sends a step's first command, if it `runs`. Returns true if a reply is
 * awaited. */
static bool begin_step(struct saga_steps *steps, struct saga_steps_turn *turn,
                       size_t step, bool runs)
{
    const struct saga_step_rule *rule = &steps->rules[step];
    struct saga_step_row made = {
        .name = rule->name,
        .step = step,
        .round = 1,
        .state = SAGA_STEP_SENT,
        .command_id = make_id(steps, rule->name, "command", 1),
        .sends = runs,
        .sent_at = steps->now,
    };
    struct saga_step_row *row = add_row(steps, &made);

    if (runs)
        add_send(steps, turn, row, false);
    if (runs &&
        (rule->forward.nsucceeds > 0 || rule->forward.aggregate.data != NULL)) {
        await(steps, turn, row, &rule->forward, 0);
        return true;
    }
    row->state = runs ? SAGA_STEP_SUCCEEDED : SAGA_STEP_SKIPPED;
    row->answered_at = steps->now;
    return false;
}

/* Sends commands from `step` on, until one awaits a reply. A step that already
 * has a row, from an earlier step order, counts as done. */
static void go_on(struct saga_steps *steps, struct saga_steps_turn *turn,
                  size_t step)
{
    turn->taken = true;
    for (; step < steps->nrules; step++) {
        if (newest(steps, step) != NULL)
            continue;
        turn->asks = steps->rules[step].conditional;
        turn->asked = step;
        if (turn->asks || begin_step(steps, turn, step, true))
            return;
    }
    turn->end = SAGA_STEPS_COMPLETED;
}

void saga_steps_chosen(struct saga_steps *steps, bool runs,
                       struct saga_steps_turn *turn)
{
    turn->asks = false;
    if (!begin_step(steps, turn, turn->asked, runs))
        go_on(steps, turn, turn->asked + 1);
}

static bool is_answered(const struct saga_step_row *row)
{
    return row->answered_at != 0 || row->declined_late;
}

bool saga_steps_are_open(const struct saga_steps *steps)
{
    for (size_t i = 0; i < steps->nrows; i++)
        if (steps->rows[i].step != SAGA_STEP_GONE &&
            steps->rows[i].state != SAGA_STEP_REPLACED &&
            !is_answered(newest_of(steps, steps->rows[i].step,
                                   &steps->rows[i].command_id)))
            return true;
    return saga_steps_awaited(steps) != NULL;
}

bool saga_steps_compensate(const struct saga_steps *steps)
{
    const struct saga_step_row *row = saga_steps_awaited(steps);

    return row != NULL && awaits_confirmation(row);
}

static bool is_to_be_undone(const struct saga_steps *steps,
                            const struct saga_step_row *row)
{
    return (row->state == SAGA_STEP_SUCCEEDED ||
            row->state == SAGA_STEP_TIMED_OUT) &&
           row->step != SAGA_STEP_GONE && rule_of(steps, row)->compensated;
}

static void compensate(struct saga_steps *steps, struct saga_steps_turn *turn,
                       struct saga_step_row *row)
{
    row->state = SAGA_STEP_COMPENSATING;
    row->compensation_id = make_id(steps, row->name, "compensation",
                                   row->round);
    row->has_compensation_id = row->changed = true;
    row->compensation_sends = 1;
    row->compensation_sent_at = steps->now;
    await(steps, turn, row, &rule_of(steps, row)->back, 0);
    add_send(steps, turn, row, false);
}

/* Sends the next compensation, latest step first, unless one is pending. Ends
 * the saga if none is left. */
static void go_back(struct saga_steps *steps, struct saga_steps_turn *turn)
{
    struct saga_step_row *row = NULL;

    if (saga_steps_awaited(steps) != NULL)
        return;
    for (size_t i = 0; i < steps->nrows; i++)
        if (is_to_be_undone(steps, &steps->rows[i]) &&
            (row == NULL || steps->rows[i].step > row->step))
            row = &steps->rows[i];
    if (row == NULL) {
        turn->end = steps->ended ? SAGA_STEPS_GOES_ON : SAGA_STEPS_CANCELLED;
        return;
    }
    compensate(steps, turn, row);
}

/* --- cancellation and replacement ----------------------------------------- */

void saga_steps_cancel(struct saga_steps *steps, struct text by,
                       struct saga_steps_turn *turn)
{
    struct saga_step_row *row = saga_steps_awaited(steps);
    struct buffer reason = BUFFER_EMPTY;

    *turn = (struct saga_steps_turn){.taken = false};
    if (saga_steps_course(steps) == SAGA_STEPS_CAN_CANCEL) {
        buffer_printf(&reason, "cancelled by " TEXT_FORMAT, TEXT_ARGS(by));
        if (text_equal(by, SAGA_STEPS_OPERATOR))
            saga_step_action_add(steps, row, SAGA_ACTION_CANCEL);
        end_wait(turn, row, SAGA_STEP_TIMED_OUT);
        row->reason = arena_copy(steps->arena, buffer_text(&reason));
        buffer_free(&reason);
        go_back(steps, turn);
    } else if (row != NULL && saga_step_is_marked(row)) {
        row->reason = TEXT_NONE;
        row->changed = true;
    }
}

/* Returns true if a requested cancellation has become the turn. */
static bool obey_mark(struct saga_steps *steps, struct saga_steps_turn *turn,
                      const struct saga_step_row *row)
{
    if (!saga_step_is_marked(row))
        return false;
    saga_steps_cancel(steps, SAGA_STEPS_OPERATOR, turn);
    return turn->taken;
}

/* The reason of a REPLACED row, which links it to its successor. */
static struct text replaced_by(struct saga_steps *steps, int round)
{
    char text[48];

    snprintf(text, sizeof(text), "replaced by round %d", round);
    return arena_copy(steps->arena, text_of(text));
}

/* Continues the awaited row in a new round, and returns that round. The old row
 * keeps its message id known, also to a host of 0.5.0. */
static struct saga_step_row *replace(struct saga_steps *steps,
                                     struct saga_steps_turn *turn,
                                     struct saga_step_row *row)
{
    struct saga_step_row next = *row;

    next.nactions = 0;
    next.round = newest(steps, row->step)->round + 1;
    next.answered_at = newest_of(steps, row->step, &row->command_id)
                           ->answered_at;
    end_wait(turn, row, SAGA_STEP_REPLACED);
    row->reason = replaced_by(steps, next.round);
    row->declined_late = false; /* 0.6.0 compares the whole reason */
    return add_row(steps, &next);
}

/* The round that a replaced compensation's confirmation counts for. */
static struct saga_step_row *successor(struct saga_steps *steps,
                                       struct saga_step_row *row)
{
    for (size_t i = 0; row->state == SAGA_STEP_REPLACED && i < steps->nrows;
         i++)
        if (steps->rows[i].step == row->step &&
            text_equal(row->reason, replaced_by(steps, steps->rows[i].round)))
            row = &steps->rows[i];
    return row;
}

void saga_steps_refresh(struct saga_steps *steps, struct saga_steps_turn *turn)
{
    struct saga_step_row *row = saga_steps_awaited(steps);

    *turn = (struct saga_steps_turn){.taken = false};
    if (row == NULL || obey_mark(steps, turn, row))
        return;
    saga_step_action_add(steps, row, SAGA_ACTION_FRESH);
    row = replace(steps, turn, row);
    if (awaits_confirmation(row)) {
        compensate(steps, turn, row);
        return;
    }
    row->state = SAGA_STEP_SENT;
    row->command_id = make_id(steps, row->name, "command", row->round);
    row->sends = 1;
    row->sent_at = steps->now;
    row->reason = TEXT_NONE;
    await(steps, turn, row, &rule_of(steps, row)->forward, 0);
    add_send(steps, turn, row, false);
}

/* --- replies -------------------------------------------------------------- */

/* Records a success that is no longer awaited as a new round of the step. The
 * round's compensation then has an id that the receiver has not seen. */
static void succeed_late(struct saga_steps *steps, struct saga_steps_turn *turn,
                         const struct saga_step_row *before)
{
    struct saga_step_row made = {
        .name = before->name,
        .step = before->step,
        .round = newest(steps, before->step)->round + 1,
        .state = SAGA_STEP_SUCCEEDED,
        .command_id = before->command_id,
        .sent_at = before->sent_at,
        .answered_at = steps->now,
    };
    const struct saga_step_row *row = add_row(steps, &made);

    if (saga_steps_course(steps) != SAGA_STEPS_GIVEN_UP) {
        /* A compensation could also undo the success that the saga needs. */
        turn->noted = true;
        add_alert(steps, turn, row, SAGA_STEPS_TWICE);
        return;
    }
    turn->taken = true;
    if (is_pivotal(rule_of(steps, row)))
        add_alert(steps, turn, row, SAGA_STEPS_BEYOND);
    go_back(steps, turn);
}

/* A suspended step has no place in the rules, so the saga continues after its
 * last declared step. */
static size_t step_after(const struct saga_steps *steps,
                         const struct saga_step_row *row)
{
    size_t next = steps->nrules;

    if (row->step != SAGA_STEP_GONE)
        return row->step + 1;
    while (next > 0 && newest(steps, next - 1) == NULL)
        next--;
    return next;
}

static void succeed(struct saga_steps *steps, struct saga_steps_turn *turn,
                    struct saga_step_row *row)
{
    if (row->state == SAGA_STEP_REPLACED &&
        awaits_reply(newest(steps, row->step))) {
        /* The former command has won, and its replacement is now the spare. */
        const struct saga_step_row former = *row;

        row = replace(steps, turn, newest(steps, row->step));
        row->command_id = former.command_id;
        row->sent_at = former.sent_at;
        row->sends = former.sends;
    }
    if (awaits_reply(row)) {
        row->answered_at = steps->now;
        if (obey_mark(steps, turn, row))
            return;
        end_wait(turn, row, SAGA_STEP_SUCCEEDED);
        row->reason = TEXT_NONE;
        go_on(steps, turn, step_after(steps, row));
    } else if (row->state == SAGA_STEP_FAILED || row->answered_at == 0) {
        succeed_late(steps, turn, row);
    }
}

static void decline_late(struct saga_steps *steps, struct saga_steps_turn *turn,
                         struct saga_step_row *row)
{
    /* Only a restart needs to know, or the operator who replaced a command. */
    if ((steps->lineage == NULL && row->state != SAGA_STEP_REPLACED) ||
        is_answered(row))
        return;
    row->declined_late = row->changed = turn->noted = true;
}

static void decline(struct saga_steps *steps, struct saga_steps_turn *turn,
                    struct saga_step_row *row, struct text type)
{
    if (!awaits_reply(row)) {
        decline_late(steps, turn, row);
    } else if (!rule_of(steps, row)->retriable) {
        end_wait(turn, row, SAGA_STEP_FAILED);
        row->answered_at = steps->now;
        row->reason = arena_copy(steps->arena, type);
        go_back(steps, turn);
    } else if (row->reason.data == NULL) {
        row->state = SAGA_STEP_OVERDUE;
        row->reason = arena_copy(steps->arena, type);
        row->changed = turn->taken = true;
        add_alert(steps, turn, row, SAGA_STEPS_DECLINED);
    }
}

static void undone(struct saga_steps *steps, struct saga_steps_turn *turn,
                   struct saga_step_row *row)
{
    if (!awaits_confirmation(row))
        return;
    end_wait(turn, row, SAGA_STEP_COMPENSATED);
    row->compensated_at = steps->now;
    go_back(steps, turn);
}

static bool has(const struct text *types, size_t count, struct text type)
{
    for (size_t i = 0; i < count; i++)
        if (text_equal(types[i], type))
            return true;
    return false;
}

enum answer { ANSWER_NONE, ANSWER_SUCCESS, ANSWER_REFUSAL, ANSWER_UNDONE };

static enum answer answer_of(const struct saga_step_rule *rule,
                             struct text type)
{
    if (has(rule->forward.succeeds, rule->forward.nsucceeds, type))
        return ANSWER_SUCCESS;
    if (has(rule->fails, rule->nfails, type))
        return ANSWER_REFUSAL;
    if (rule->compensated &&
        has(rule->back.succeeds, rule->back.nsucceeds, type))
        return ANSWER_UNDONE;
    return ANSWER_NONE;
}

size_t saga_steps_of_type(const struct saga_step_rule *rules, size_t nrules,
                          struct text type)
{
    for (size_t i = 0; i < nrules; i++)
        if (answer_of(&rules[i], type) != ANSWER_NONE)
            return i;
    return SAGA_STEP_GONE;
}

/* Returns the step's row whose compensation awaits confirmation, or else its
 * newest row. */
static struct saga_step_row *undone_row(const struct saga_steps *steps,
                                        size_t step)
{
    struct saga_step_row *awaited = saga_steps_awaited(steps);

    return awaited != NULL && awaited->step == step ? awaited
                                                    : newest(steps, step);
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
                                  enum answer answer)
{
    if (row == NULL || row->state == SAGA_STEP_SKIPPED)
        return "its command was not sent";
    if (answer == ANSWER_UNDONE && !row->has_compensation_id)
        return "its compensation was not sent";
    if (answer == ANSWER_REFUSAL && row->state == SAGA_STEP_SUCCEEDED)
        return "its step has already succeeded";
    return NULL;
}

void saga_steps_reply(struct saga_steps *steps,
                      const struct saga_steps_reply *reply,
                      struct saga_steps_turn *turn)
{
    size_t step = saga_steps_of_type(steps->rules, steps->nrules, reply->type);
    struct saga_step_row *row, *named = NULL;
    enum answer answer;

    *turn = (struct saga_steps_turn){.taken = false};
    if (step == SAGA_STEP_GONE)
        return;
    if (reply->command_id != NULL && !knows(steps, reply->command_id, &named)) {
        turn->ignored = is_of_former(steps, reply->command_id)
                            ? NULL
                            : SAGA_STEPS_UNKNOWN_ID;
        return;
    }
    if (reply->command_id == NULL && reply->cause != NULL &&
        !knows(steps, reply->cause, &named) &&
        is_of_former(steps, reply->cause))
        return;
    if (named == NULL && reply->cause != NULL)
        (void)knows(steps, reply->cause, &named);
    answer = answer_of(&steps->rules[step], reply->type);
    row = answer != ANSWER_UNDONE
              ? newest_of(steps, step,
                          reply->command_id != NULL ? reply->command_id
                                                    : reply->cause)
          : named != NULL && named->step == step ? successor(steps, named)
                                                 : undone_row(steps, step);
    turn->ignored = why_unexpected(row, answer);
    if (row == NULL)
        return;
    if (answer == ANSWER_SUCCESS)
        succeed(steps, turn, row);
    else if (answer == ANSWER_REFUSAL)
        decline(steps, turn, row, reply->type);
    else
        undone(steps, turn, row);
}

/* The awaited command or compensation is done, without a reply. */
static void conclude(struct saga_steps *steps, struct saga_steps_turn *turn,
                     struct saga_step_row *row)
{
    if (awaits_reply(row))
        succeed(steps, turn, row);
    else
        undone(steps, turn, row);
}

bool saga_steps_decided(struct saga_steps *steps, struct text rejection,
                        struct saga_steps_turn *turn)
{
    struct saga_step_row *row = saga_steps_awaited(steps);
    bool retriable = rule_of(steps, row)->retriable;

    if (rejection.data == NULL) {
        *turn = (struct saga_steps_turn){.taken = false};
        conclude(steps, turn, row);
        return true;
    }
    if (awaits_confirmation(row)) {
        row->reason = arena_copy(steps->arena, rejection);
        add_alert(steps, turn, row, SAGA_STEPS_REJECTED);
        return false;
    }
    if (!retriable)
        *turn = (struct saga_steps_turn){.taken = false};
    decline(steps, turn, row, rejection);
    return !retriable;
}

/* --- start, timeouts and operator orders ---------------------------------- */

void saga_steps_start(struct saga_steps *steps, struct saga_steps_turn *turn)
{
    *turn = (struct saga_steps_turn){.taken = false};
    if (steps->nrows == 0 && !steps->ended)
        go_on(steps, turn, 0);
}

static void send_again(struct saga_steps *steps, struct saga_steps_turn *turn,
                       struct saga_step_row *row)
{
    const struct saga_step_rule *rule = rule_of(steps, row);
    bool back = awaits_confirmation(row);
    int *sends = back ? &row->compensation_sends : &row->sends;
    int resends = *sends;

    *sends += 1;
    if (!back)
        row->reason = TEXT_NONE;
    row->changed = turn->taken = true;
    await(steps, turn, row, back ? &rule->back : &rule->forward, resends);
    add_send(steps, turn, row, true);
}

static void give_up_waiting(struct saga_steps *steps,
                            struct saga_steps_turn *turn,
                            struct saga_step_row *row)
{
    int64_t timeout = rule_of(steps, row)->forward.timeout_us;
    char text[64];

    if (timeout % (60 * CLOCK_SECOND) == 0)
        snprintf(text, sizeof(text), "no answer within %" PRId64 " min",
                 timeout / (60 * CLOCK_SECOND));
    else if (timeout % CLOCK_SECOND == 0)
        snprintf(text, sizeof(text), "no answer within %" PRId64 " s",
                 timeout / CLOCK_SECOND);
    else
        snprintf(text, sizeof(text), "no answer within %" PRId64 " ms",
                 timeout / 1000);
    end_wait(turn, row, SAGA_STEP_TIMED_OUT);
    row->reason = arena_copy(steps->arena, text_of(text));
    go_back(steps, turn);
}

void saga_steps_overdue(struct saga_steps *steps, struct saga_steps_turn *turn)
{
    struct saga_step_row *row = saga_steps_awaited(steps);
    bool back;

    *turn = (struct saga_steps_turn){.taken = false};
    if (row == NULL || obey_mark(steps, turn, row))
        return;
    back = awaits_confirmation(row);
    if (!back && !is_pivotal(rule_of(steps, row))) {
        give_up_waiting(steps, turn, row);
        return;
    }
    send_again(steps, turn, row);
    if (back && row->compensation_sends > steps->retry.attempts) {
        if (row->state != SAGA_STEP_STUCK)
            add_alert(steps, turn, row, SAGA_STEPS_STUCK);
        row->state = SAGA_STEP_STUCK;
    } else if (!back) {
        if (row->state != SAGA_STEP_OVERDUE)
            add_alert(steps, turn, row, SAGA_STEPS_SILENT);
        else if (row->sends == steps->retry.attempts + 1)
            add_alert(steps, turn, row, SAGA_STEPS_STUCK);
        row->state = SAGA_STEP_OVERDUE;
    }
}

void saga_steps_retry(struct saga_steps *steps, struct saga_steps_turn *turn)
{
    struct saga_step_row *row = saga_steps_awaited(steps);

    *turn = (struct saga_steps_turn){.taken = false};
    if (row == NULL || obey_mark(steps, turn, row))
        return;
    saga_step_action_add(steps, row, SAGA_ACTION_RETRY);
    send_again(steps, turn, row);
}

void saga_steps_confirm(struct saga_steps *steps, struct text name,
                        struct saga_steps_turn *turn)
{
    struct saga_step_row *row = saga_steps_awaited(steps);

    *turn = (struct saga_steps_turn){.taken = false};
    if (row == NULL || !text_equal(row->name, name))
        return;
    saga_step_action_add(steps, row, SAGA_ACTION_CONFIRM);
    conclude(steps, turn, row);
}

const struct saga_step_message *
saga_steps_message(const struct saga_steps *steps,
                   const struct saga_steps_send *send)
{
    const struct saga_step_rule *rule = rule_of(steps, &steps->rows[send->row]);

    return send->compensation ? &rule->back : &rule->forward;
}

const struct saga_step_message *
saga_steps_declared(const struct saga_steps *steps,
                    const struct saga_step_row *row)
{
    if (row->step == SAGA_STEP_GONE)
        return NULL;
    return row->has_compensation_id ? &rule_of(steps, row)->back
                                    : &rule_of(steps, row)->forward;
}
