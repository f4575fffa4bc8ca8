#include "model/saga/saga_steps.h"

#include "base/buffer.h"
#include "base/clock.h"
#include "base/json.h"
#include "model/cause.h"
#include "model/saga/saga_doubt.h"
#include "model/saga/saga_match.h"
#include "model/saga/saga_round.h"
#include "model/saga/saga_rows.h"
#include "model/saga/saga_step_action.h"

#include <inttypes.h>
#include <stdio.h>

/* --- rows ----------------------------------------------------------------- */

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
        .compensation = saga_rows_awaits_confirmation(row),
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

static void review_doubts(struct saga_steps *steps,
                          struct saga_steps_turn *turn)
{
    const bool ended = steps->ended || turn->end != SAGA_STEPS_GOES_ON;

    for (size_t i = 0; i < steps->nrows; i++)
        if (saga_doubt_review(steps, &steps->rows[i], ended))
            add_alert(steps, turn, &steps->rows[i], SAGA_STEPS_UNKNOWN);
}

/* Sets the deadline for the reply. After a resend, the wait is the longer of
 * `wait` and the policy's delay. `resends` counts the earlier resends. */
static void await(struct saga_steps *steps, struct saga_steps_turn *turn,
                  struct saga_step_row *row, int64_t wait, int resends)
{
    uint64_t random;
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
    row->cancel_requested = false;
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
        (rule->forward.nsucceeds > 0 || rule->forward.to.data == NULL)) {
        await(steps, turn, row, rule->forward.timeout_us, 0);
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
        if (saga_rows_newest(steps, step) != NULL)
            continue;
        turn->asks = steps->rules[step].conditional;
        turn->asked = step;
        if (turn->asks || begin_step(steps, turn, step, true))
            return;
    }
    turn->end = SAGA_STEPS_COMPLETED;
    review_doubts(steps, turn);
}

void saga_steps_chosen(struct saga_steps *steps, bool runs,
                       struct saga_steps_turn *turn)
{
    turn->asks = false;
    if (!begin_step(steps, turn, turn->asked, runs))
        go_on(steps, turn, turn->asked + 1);
}

static bool is_to_be_undone(const struct saga_steps *steps,
                            const struct saga_step_row *row)
{
    if (row->step == SAGA_STEP_GONE || !saga_rows_rule(steps, row)->compensated)
        return false;
    if (row->state == SAGA_STEP_TIMED_OUT)
        return !saga_round_is_void(steps, row);
    return row->state == SAGA_STEP_SUCCEEDED || saga_doubt_has(steps, row);
}

/* Adds a round for the command of `before`. Its compensation then has an id
 * that the receiver has not seen. */
static struct saga_step_row *add_round(struct saga_steps *steps,
                                       const struct saga_step_row *before)
{
    return add_row(
        steps, &(struct saga_step_row){
                   .name = before->name,
                   .step = before->step,
                   .round = saga_rows_newest(steps, before->step)->round + 1,
                   .command_id = before->command_id,
                   .sent_at = before->sent_at,
               });
}

/* Sends a compensation for the first time. While an attempt of its call is
 * running, it could overtake that attempt, so it is held. */
static void release(struct saga_steps *steps, struct saga_steps_turn *turn,
                    struct saga_step_row *row)
{
    await(steps, turn, row, saga_rows_rule(steps, row)->back.timeout_us, 0);
    row->changed = turn->taken = true;
    row->compensation_sends = !saga_round_is_busy(steps, row);
    if (row->compensation_sends == 0)
        return;
    row->compensation_sent_at = steps->now;
    add_send(steps, turn, row, false);
}

static void compensate(struct saga_steps *steps, struct saga_steps_turn *turn,
                       struct saga_step_row *row)
{
    row->state = SAGA_STEP_COMPENSATING;
    row->compensation_id = make_id(steps, row->name, "compensation",
                                   row->round);
    row->has_compensation_id = true;
    saga_round_settle(steps, row, SAGA_ROUND_SECOND_SUCCESS);
    release(steps, turn, row);
}

void saga_steps_release(struct saga_steps *steps, struct saga_steps_turn *turn)
{
    struct saga_step_row *row = saga_steps_awaited(steps);

    *turn = (struct saga_steps_turn){.taken = false};
    if (saga_rows_is_held(row) && !saga_round_is_busy(steps, row))
        release(steps, turn, row);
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
    if (row->state == SAGA_STEP_REPLACED) {
        const int sends = row->sends;

        row = add_round(steps, row);
        row->sends = sends;
        row->reason = TEXT_LITERAL("its replaced command may have run");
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
    } else if (row != NULL && row->cancel_requested) {
        row->cancel_requested = false;
        row->changed = true;
    }
}

/* Returns true if a requested cancellation has become the turn. */
static bool obey_mark(struct saga_steps *steps, struct saga_steps_turn *turn,
                      const struct saga_step_row *row)
{
    if (!row->cancel_requested)
        return false;
    saga_steps_cancel(steps, SAGA_STEPS_OPERATOR, turn);
    return turn->taken;
}

/* Continues the awaited row in a new round, and returns that round. The old row
 * keeps its message id known. */
static struct saga_step_row *replace(struct saga_steps *steps,
                                     struct saga_steps_turn *turn,
                                     struct saga_step_row *row)
{
    struct saga_step_row next = *row;

    next.nactions = 0;
    next.round = saga_rows_newest(steps, row->step)->round + 1;
    next.answered_at = saga_rows_newest_of(steps, row->step, &row->command_id)
                           ->answered_at;
    end_wait(turn, row, SAGA_STEP_REPLACED);
    row->replaced_by = next.round;
    row->reason = TEXT_NONE;
    row->declined_late = false; /* the new round carries it */
    return add_row(steps, &next);
}

void saga_steps_refresh(struct saga_steps *steps, struct saga_steps_turn *turn)
{
    struct saga_step_row *row = saga_steps_awaited(steps);

    *turn = (struct saga_steps_turn){.taken = false};
    if (row == NULL || obey_mark(steps, turn, row))
        return;
    saga_step_action_add(steps, row, SAGA_ACTION_FRESH);
    row = replace(steps, turn, row);
    if (saga_rows_awaits_confirmation(row)) {
        compensate(steps, turn, row);
        return;
    }
    row->state = SAGA_STEP_SENT;
    row->command_id = make_id(steps, row->name, "command", row->round);
    row->sends = 1;
    row->sent_at = steps->now;
    row->reason = TEXT_NONE;
    await(steps, turn, row, saga_rows_rule(steps, row)->forward.timeout_us, 0);
    add_send(steps, turn, row, false);
}

/* --- replies -------------------------------------------------------------- */

/* Records a success that is no longer awaited as a new round of the step. */
static void succeed_late(struct saga_steps *steps, struct saga_steps_turn *turn,
                         const struct saga_step_row *before)
{
    struct saga_step_row *row;

    if (before->step == SAGA_STEP_GONE) {
        turn->noted = true;
        saga_round_raise(steps, before, SAGA_ROUND_LATE_REMOVED);
        return;
    }
    row = add_round(steps, before);
    row->state = SAGA_STEP_SUCCEEDED;
    row->answered_at = steps->now;
    if (saga_steps_course(steps) != SAGA_STEPS_GIVEN_UP) {
        /* A compensation could also undo the success that the saga needs. */
        turn->noted = true;
        add_alert(steps, turn, row, SAGA_STEPS_TWICE);
        saga_round_raise(steps, row, SAGA_ROUND_SECOND_SUCCESS);
        return;
    }
    turn->taken = true;
    if (saga_rows_is_pivotal(saga_rows_rule(steps, row))) {
        add_alert(steps, turn, row, SAGA_STEPS_BEYOND);
        saga_round_raise(steps, row, SAGA_ROUND_LATE_PIVOT);
    }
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
    while (next > 0 && saga_rows_newest(steps, next - 1) == NULL)
        next--;
    return next;
}

/* Whether the compensation of a call has yet to be built, and so will see its
 * result. It may be held, or wait for that of another round. */
static bool precedes_compensation(const struct saga_steps *steps,
                                  const struct saga_step_row *row)
{
    return saga_rows_is_held(row) ||
           (row->state == SAGA_STEP_TIMED_OUT && is_to_be_undone(steps, row) &&
            saga_round_is_call(saga_round_find(steps, &row->command_id)));
}

static void succeed(struct saga_steps *steps, struct saga_steps_turn *turn,
                    struct saga_step_row *row)
{
    if (row->state == SAGA_STEP_REPLACED && row->step != SAGA_STEP_GONE &&
        saga_rows_awaits_reply(saga_rows_newest(steps, row->step))) {
        /* The former command has won, and its replacement is now the spare. */
        const struct saga_step_row former = *row;

        row = replace(steps, turn, saga_rows_newest(steps, row->step));
        row->command_id = former.command_id;
        row->sent_at = former.sent_at;
        row->sends = former.sends;
    }
    if (saga_rows_awaits_reply(row)) {
        row->answered_at = steps->now;
        if (obey_mark(steps, turn, row))
            return;
        end_wait(turn, row, SAGA_STEP_SUCCEEDED);
        row->reason = TEXT_NONE;
        go_on(steps, turn, step_after(steps, row));
    } else if (precedes_compensation(steps, row)) {
        row->answered_at = steps->now;
        row->changed = turn->noted = true;
    } else if (row->state == SAGA_STEP_FAILED || row->answered_at == 0) {
        succeed_late(steps, turn, row);
    }
}

static void decline_late(struct saga_steps *steps, struct saga_steps_turn *turn,
                         struct saga_step_row *row)
{
    /* Only a restart needs to know, or the operator who replaced a command. */
    if ((steps->lineage == NULL && row->state != SAGA_STEP_REPLACED) ||
        saga_rows_is_answered(row))
        return;
    row->declined_late = row->changed = turn->noted = true;
}

static void decline(struct saga_steps *steps, struct saga_steps_turn *turn,
                    struct saga_step_row *row, struct text type)
{
    if (!saga_rows_awaits_reply(row)) {
        decline_late(steps, turn, row);
    } else if (!saga_rows_rule(steps, row)->retriable) {
        end_wait(turn, row, SAGA_STEP_FAILED);
        row->answered_at = steps->now;
        row->reason = arena_copy(steps->arena, type);
        go_back(steps, turn);
    } else if (row->reason.data == NULL) {
        row->state = SAGA_STEP_OVERDUE;
        row->cancel_requested = false;
        row->reason = arena_copy(steps->arena, type);
        row->changed = turn->taken = true;
        add_alert(steps, turn, row, SAGA_STEPS_DECLINED);
    }
}

static void undone(struct saga_steps *steps, struct saga_steps_turn *turn,
                   struct saga_step_row *row)
{
    if (!saga_rows_awaits_confirmation(row))
        return;
    end_wait(turn, row, SAGA_STEP_COMPENSATED);
    row->compensated_at = steps->now;
    go_back(steps, turn);
}

static void refuse_undoing(struct saga_steps *steps,
                           struct saga_steps_turn *turn,
                           struct saga_step_row *row, struct text rejection)
{
    if (!saga_rows_awaits_confirmation(row))
        return;
    row->reason = arena_copy(steps->arena, rejection);
    row->changed = turn->taken = true;
    add_alert(steps, turn, row, SAGA_STEPS_REJECTED);
}

static void take_answer(struct saga_steps *steps, struct saga_steps_turn *turn,
                        struct saga_match match, struct text reason)
{
    *turn = (struct saga_steps_turn){.ignored = match.ignored};
    if (match.row == NULL)
        return;
    if (match.answer == SAGA_ANSWER_SUCCESS)
        succeed(steps, turn, match.row);
    else if (match.answer == SAGA_ANSWER_REFUSAL)
        decline(steps, turn, match.row, reason);
    else if (match.answer == SAGA_ANSWER_UNDONE)
        undone(steps, turn, match.row);
    else
        refuse_undoing(steps, turn, match.row, reason);
    review_doubts(steps, turn);
}

void saga_steps_reply(struct saga_steps *steps,
                      const struct saga_steps_reply *reply,
                      struct saga_steps_turn *turn)
{
    take_answer(steps, turn, saga_match_reply(steps, reply), reply->type);
}

/* An erasure may have replaced the stored reason. */
static struct text rejection_of(const struct saga_round *round,
                                struct arena *arena)
{
    struct buffer reason = BUFFER_EMPTY;
    struct text kept;

    if (round->result.len > 0 && round->result.data[0] == '"')
        json_decode_string(json_first(round->result), &reason);
    kept = reason.len > 0 ? arena_copy(arena, buffer_text(&reason))
                          : TEXT_LITERAL("rejected");
    buffer_free(&reason);
    return kept;
}

void saga_steps_answer(struct saga_steps *steps, struct saga_round *round,
                       struct saga_steps_turn *turn)
{
    const bool succeeded = round->outcome == SAGA_ROUND_SUCCESS;
    const struct uuid id = round->id;
    struct saga_step_row *row;

    round->state = SAGA_ROUND_CLOSED;
    round->changed = true;
    take_answer(steps, turn, saga_match_outcome(steps, &id, succeeded),
                succeeded ? TEXT_NONE : rejection_of(round, steps->arena));
    row = saga_steps_awaited(steps);
    if (row != NULL && uuid_equal(saga_step_message_id(row), &id))
        await(
            steps, turn, row, SAGA_STEPS_RETRY_US,
            (row->has_compensation_id ? row->compensation_sends : row->sends) -
                1);
}

/* The awaited command or compensation is done, without a reply. */
static void conclude(struct saga_steps *steps, struct saga_steps_turn *turn,
                     struct saga_step_row *row)
{
    if (saga_rows_awaits_reply(row))
        succeed(steps, turn, row);
    else
        undone(steps, turn, row);
}

bool saga_steps_decided(struct saga_steps *steps, struct text rejection,
                        struct saga_steps_turn *turn)
{
    struct saga_step_row *row = saga_steps_awaited(steps);
    bool retriable = saga_rows_rule(steps, row)->retriable;

    if (rejection.data == NULL) {
        *turn = (struct saga_steps_turn){.taken = false};
        conclude(steps, turn, row);
        return true;
    }
    if (saga_rows_awaits_confirmation(row)) {
        refuse_undoing(steps, turn, row, rejection);
        return false;
    }
    if (!retriable)
        *turn = (struct saga_steps_turn){.taken = false};
    decline(steps, turn, row, rejection);
    review_doubts(steps, turn);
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
    const struct saga_step_rule *rule = saga_rows_rule(steps, row);
    bool back = saga_rows_awaits_confirmation(row);
    int *sends = back ? &row->compensation_sends : &row->sends;
    int resends = *sends;

    if (saga_rows_is_held(row)) {
        release(steps, turn, row);
        return;
    }
    *sends += 1;
    if (!back)
        row->reason = TEXT_NONE;
    row->changed = turn->taken = true;
    await(steps, turn, row, (back ? &rule->back : &rule->forward)->timeout_us,
          resends);
    add_send(steps, turn, row, true);
}

static void give_up_waiting(struct saga_steps *steps,
                            struct saga_steps_turn *turn,
                            struct saga_step_row *row)
{
    int64_t timeout = saga_rows_rule(steps, row)->forward.timeout_us;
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
    back = saga_rows_awaits_confirmation(row);
    if (!back && !saga_rows_is_pivotal(saga_rows_rule(steps, row))) {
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
