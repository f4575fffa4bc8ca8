#include "model/saga/saga_flow.h"

#include "base/json.h"
#include "model/saga/saga_alert.h"
#include "model/saga/saga_correlation.h"
#include "model/saga/saga_fresh.h"
#include "model/saga/saga_history.h"
#include "model/saga/saga_note.h"
#include "model/saga/saga_round.h"
#include "model/saga/saga_rows.h"
#include "model/saga/saga_send.h"
#include "model/saga/saga_wait.h"

/* State of the current unit of work. */
struct flow {
    struct saga_batch *batch;
    size_t slot;
    struct handler_call *call;
    struct handler_part part;
    bool of_deadline;
    struct text origin; /* if of_deadline; see saga_fresh_origin */
    struct handler_order order;
    struct saga_steps *steps;
    struct saga_steps_turn turn;
    size_t awaited; /* the forward step at which the unit began */
    size_t sent;    /* number of turn.sends already sent */
    bool hurries;   /* an operator has asked for the resend */
};

static struct saga_slot *slot_of(const struct flow *f)
{
    return &f->batch->slots[f->slot];
}

static const struct declaration *declaration_of(const struct flow *f)
{
    return f->batch->options.declaration;
}

/* --- carrying out a turn -------------------------------------------------- */

static void begin(struct flow *f)
{
    const struct saga_step_row *row;

    f->steps = saga_history_copy(f->batch, slot_of(f));
    row = saga_steps_awaited(f->steps);
    f->awaited = row != NULL && saga_rows_awaits_reply(row) ? row->step
                                                            : SAGA_STEP_GONE;
    f->sent = 0;
}

static enum status call_script(struct flow *f, struct handler_saga *saga,
                               struct failure *failure, struct diag *diag)
{
    if (saga_moved_admit(&f->batch->moved, f->steps, f->awaited, failure) !=
        STATUS_OK)
        return STATUS_FAILED;
    saga->part = f->part;
    saga->of_deadline = f->of_deadline;
    saga->order = f->order;
    saga->steps = f->steps;
    return saga_batch_call(f->batch, f->slot, f->call, saga, failure, diag);
}

/* A local command is always the last of its turn, and its outcome may begin a
 * new turn. */
static enum status deliver(struct flow *f, struct saga_steps_send what,
                           struct text message, struct failure *failure,
                           struct diag *diag)
{
    struct saga_send send = {.batch = f->batch,
                             .slot = slot_of(f),
                             .cause = f->call->message,
                             .what = what,
                             .message = message,
                             .hurries = f->hurries};
    const enum status status = saga_send(&send, failure, diag);

    if (status != STATUS_OK ||
        saga_steps_message(f->steps, &what)->aggregate.data == NULL)
        return status;
    if (!what.again) /* a successful retry makes its alerts obsolete */
        saga_alerts_keep(f->batch, slot_of(f), &f->turn);
    if (saga_steps_decided(f->steps, send.rejection, &f->turn))
        f->sent = 0;
    return STATUS_OK;
}

static enum status send(struct flow *f, const struct saga_steps_send *send,
                        struct failure *failure, struct diag *diag)
{
    struct saga_step_row *row = &f->steps->rows[send->row];
    struct handler_saga saga = {
        .function = HANDLER_SAGA_MESSAGE,
        .step = row->step,
        .compensation = send->compensation,
    };
    enum status status = STATUS_OK;

    if (send->again)
        saga.message = row->message;
    else
        status = call_script(f, &saga, failure, diag);
    if (status != STATUS_OK)
        return status;
    if (f->of_deadline && !send->again && !f->order.event_lost)
        f->origin = TEXT_LITERAL("");
    f->order.event_lost = false;
    /* Keep the message for a resend. That of a call is kept in its round, where
     * its job reads it. */
    if (saga_steps_message(f->steps, send)->listener.data != NULL)
        row->message = TEXT_NONE;
    else if (row->deadline_at != 0)
        row->message = saga.message;
    return deliver(f, *send, saga.message, failure, diag);
}

static struct saga_wait wait_of(const struct flow *f)
{
    return (struct saga_wait){f->batch, slot_of(f), f->call->message,
                              f->of_deadline ? f->origin : TEXT_NONE};
}

static enum status move_deadline(struct flow *f, struct diag *diag)
{
    const struct saga_wait wait = wait_of(f);

    if (!f->turn.deadline_changed)
        return STATUS_OK;
    if (f->turn.deadline_at != 0)
        return saga_wait_set(&wait, true, f->turn.wait_us, diag);
    saga_wait_cancel(&wait);
    return STATUS_OK;
}

static enum status end(struct flow *f, struct failure *failure,
                       struct diag *diag)
{
    const struct saga_wait wait = wait_of(f);
    struct handler_saga saga = {
        .function = HANDLER_SAGA_END,
        .outcome = f->turn.end == SAGA_STEPS_COMPLETED ? "Completed"
                                                       : "Cancelled",
    };
    enum status status = STATUS_OK;

    if (f->turn.end == SAGA_STEPS_GOES_ON)
        return STATUS_OK;
    if (saga_moved_admit(&f->batch->moved, f->steps, f->awaited, failure) !=
        STATUS_OK)
        return STATUS_FAILED;
    if (declaration_of(f)->reports_end)
        status = call_script(f, &saga, failure, diag);
    slot_of(f)->completed = f->steps->ended = true;
    saga_wait_clear(&wait);
    return status;
}

static enum status ask(struct flow *f, struct failure *failure,
                       struct diag *diag)
{
    struct handler_saga saga = {.function = HANDLER_SAGA_WHEN,
                                .step = f->turn.asked};
    enum status status = call_script(f, &saga, failure, diag);

    if (status == STATUS_OK)
        saga_steps_chosen(f->steps, saga.runs, &f->turn);
    return status;
}

static enum status carry_out(struct flow *f, struct failure *failure,
                             struct diag *diag)
{
    struct saga_wait wait;
    enum status status = STATUS_OK;

    slot_of(f)->dirty = true;
    slot_of(f)->steps = f->steps;
    while (status == STATUS_OK && (f->sent < f->turn.nsends || f->turn.asks))
        status = f->sent < f->turn.nsends
                     ? send(f, &f->turn.sends[f->sent++], failure, diag)
                     : ask(f, failure, diag);
    if (status == STATUS_OK)
        status = move_deadline(f, diag);
    if (status != STATUS_OK)
        return status;
    saga_alerts_keep(f->batch, slot_of(f), &f->turn);
    status = end(f, failure, diag);
    saga_round_close_others(f->steps);
    wait = wait_of(f);
    return status == STATUS_OK ? saga_wait_for_calls(&wait, diag) : status;
}

/* Calls a handler of the event, and then carries out the turn. */
static enum status handle(struct flow *f, enum handler_saga_function function,
                          struct failure *failure, struct diag *diag)
{
    struct handler_saga saga = {.function = function};
    enum status status = call_script(f, &saga, failure, diag);

    return status == STATUS_OK ? carry_out(f, failure, diag) : status;
}

/* --- cancellation --------------------------------------------------------- */

static bool cancels(const struct declaration *d, struct text type)
{
    for (size_t i = 0; i < d->ncancels; i++)
        if (text_equal(d->cancels[i], type))
            return true;
    return false;
}

/* The compensations continue the saga's chain, even if the event has its own.
 */
static enum status cancel_by_event(struct flow *f, struct failure *failure,
                                   struct diag *diag)
{
    struct handler_saga saga = {.function = HANDLER_SAGA_EVENT};
    const struct text chain = slot_of(f)->chain;
    enum status status;

    f->call->message = saga_correlation_inherit(f->call->message, chain,
                                                &f->batch->arena);
    status = call_script(f, &saga, failure, diag);
    f->call->message = saga_correlation_impose(f->call->message, chain,
                                               &f->batch->arena);
    return status == STATUS_OK ? carry_out(f, failure, diag) : status;
}

static enum status cancel(struct flow *f, struct text by,
                          struct failure *failure, struct diag *diag)
{
    if (saga_steps_course(f->steps) == SAGA_STEPS_GIVEN_UP)
        return STATUS_OK;
    saga_steps_cancel(f->steps, by, &f->turn);
    if (!f->turn.taken) {
        saga_note_refusal(f->batch, f->call, by, f->steps->ended);
        return handle(f, HANDLER_SAGA_REFUSED, failure, diag);
    }
    return f->of_deadline ? carry_out(f, failure, diag)
                          : cancel_by_event(f, failure, diag);
}

/* --- events --------------------------------------------------------------- */

static void take_reply(struct flow *f, struct text type)
{
    struct text metadata = f->call->message->metadata;
    struct arena *arena = &f->batch->arena;
    struct text named = outgoing_member(arena, metadata, "command_id");
    struct saga_steps_reply reply = {.type = type};
    struct uuid command, cause;

    if (uuid_parse(named, &command))
        reply.command_id = &command;
    if (uuid_parse(outgoing_member(arena, metadata, "causation_id"), &cause))
        reply.cause = &cause;
    if (named.data != NULL && reply.command_id == NULL)
        f->turn.ignored = SAGA_STEPS_UNKNOWN_ID;
    else
        saga_steps_reply(f->steps, &reply, &f->turn);
    if (f->turn.taken)
        f->call->message = saga_correlation_inherit(f->call->message,
                                                    slot_of(f)->chain, arena);
    if (!f->turn.taken && f->turn.ignored != NULL)
        saga_note_ignored(f->batch, f->call, type, f->turn.ignored);
}

enum status saga_flow_event(struct saga_batch *b, size_t slot,
                            struct handler_call *call,
                            const struct handler_part *part,
                            struct failure *failure, struct diag *diag)
{
    const struct declaration *d = b->options.declaration;
    struct saga_slot *s = &b->slots[slot];
    struct text type = d->types[part->type];
    bool begins = !s->present;
    bool answers = saga_steps_of_type(d->steps, d->nsteps, type) !=
                   SAGA_STEP_GONE;
    struct flow f = {.batch = b, .slot = slot, .call = call, .part = *part};
    enum status status = STATUS_OK;

    if (cancels(d, type)) {
        begin(&f);
        return cancel(&f, type, failure, diag);
    }
    if (!begins && (d->starts[part->type] || (s->completed && !answers)))
        return STATUS_OK;
    if (begins)
        saga_batch_begin_instance(b, slot);
    begin(&f);
    if (begins)
        saga_steps_start(f.steps, &f.turn);
    else if (answers)
        status = saga_fresh_note_spare(b->options.db, f.steps, diag);
    if (status != STATUS_OK)
        return status;
    if (!begins && answers)
        take_reply(&f, type);
    if (answers && !f.turn.taken)
        return f.turn.noted ? carry_out(&f, failure, diag) : STATUS_OK;
    return handle(&f, HANDLER_SAGA_EVENT, failure, diag);
}

/* --- the outcomes of calls ------------------------------------------------ */

/* Takes every stored outcome, and then sends a compensation that has waited for
 * an attempt. */
static enum status take_outcomes(struct flow *f, struct failure *failure,
                                 struct diag *diag)
{
    enum status status = STATUS_OK;
    struct saga_round *round;

    while (status == STATUS_OK &&
           (round = saga_round_next_answer(f->steps)) != NULL) {
        const struct text step = round->step;

        saga_steps_answer(f->steps, round, &f->turn);
        if (f->turn.ignored != NULL)
            saga_note_ignored(f->batch, f->call, step, f->turn.ignored);
        status = carry_out(f, failure, diag);
        begin(f);
    }
    if (status != STATUS_OK || !saga_rows_is_held(saga_steps_awaited(f->steps)))
        return status;
    saga_steps_release(f->steps, &f->turn);
    return carry_out(f, failure, diag);
}

/* --- repairs -------------------------------------------------------------- */

static bool orders(const struct flow *f, struct text order, const char *what)
{
    return text_equal(outgoing_member(&f->batch->arena, order, "operator"),
                      text_of(what));
}

/* Makes the call's message the flow's event. If the message is split, the last
 * part that can move the saga has led to the awaited message. */
static enum status adopt_event(struct flow *f, struct failure *failure)
{
    const struct handler *handler = &f->batch->options.handler;
    const struct declaration *d = declaration_of(f);
    struct handler_part *parts;
    size_t count;
    enum status status;

    f->call->message = saga_correlation_inherit(
        f->call->message, f->order.deadline->metadata, &f->batch->arena);
    status = handler->ops->saga_parts(handler->code, f->call, &f->batch->arena,
                                      &parts, &count, failure);
    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        const struct text type = d->types[parts[i].type];

        if (f->of_deadline || cancels(d, type) || d->starts[parts[i].type] ||
            saga_steps_of_type(d->steps, d->nsteps, type) != SAGA_STEP_GONE) {
            f->part = parts[i];
            f->of_deadline = f->order.event_lost = false;
        }
    }
    return status;
}

/* The outbox knows the event too, in case the deadline was deleted. */
static enum status recall_event(struct flow *f,
                                const struct saga_fresh_former *former,
                                struct event_page *page,
                                struct failure *failure, struct diag *diag)
{
    struct uuid id;
    enum status status = STATUS_OK;

    if (f->origin.data != NULL && f->origin.len == 0)
        return STATUS_OK;
    f->order.event_lost = true;
    if (uuid_parse(f->origin, &id))
        status = saga_fresh_find(f->batch, &id, page, f->call, diag);
    if (status == STATUS_OK && former->has_cause)
        status = saga_fresh_find(f->batch, &former->cause, page, f->call, diag);
    return status == STATUS_OK && page->count > 0 ? adopt_event(f, failure)
                                                  : status;
}

static enum status refresh(struct flow *f, bool force, struct failure *failure,
                           struct diag *diag)
{
    const struct saga_batch_options *options = &f->batch->options;
    const struct saga_step_row *row = saga_steps_awaited(f->steps);
    struct event_page page = {.count = 0};
    struct saga_fresh_former former;
    enum status status = saga_fresh_inspect(options->db, f->steps, &former,
                                            diag);

    if (status != STATUS_OK)
        return status;
    if (former.may_have_run && !force) {
        failure_set(failure, true, "error", SAGA_FRESH_NEEDS_FORCE,
                    TEXT_ARGS(row->name), TEXT_ARGS(slot_of(f)->row.saga_id));
        return STATUS_FAILED;
    }
    status = recall_event(f, &former, &page, failure, diag);
    if (status == STATUS_OK) {
        if (force && former.in_outbox && !row->has_compensation_id)
            saga_round_mark_sent(f->steps, row);
        saga_steps_refresh(f->steps, &f->turn);
        status = carry_out(f, failure, diag);
    }
    f->call->message = f->order.deadline;
    event_page_free(&page);
    return status;
}

static enum status confirm_with(struct flow *f, struct text payload,
                                struct failure *failure, struct diag *diag)
{
    const struct saga_step_row *row = saga_steps_awaited(f->steps);
    const struct saga_step_message *awaited = saga_steps_declared(f->steps,
                                                                  row);
    struct message *reply = arena_alloc(&f->batch->arena, sizeof(*reply));

    if (awaited == NULL || awaited->nsucceeds == 0 || payload.data == NULL) {
        failure_set(failure, true, "error", SAGA_FLOW_NO_REPLY,
                    TEXT_ARGS(row->name));
        return STATUS_FAILED;
    }
    *reply = *f->call->message;
    reply->type = awaited->succeeds[0];
    reply->revision = 0;
    reply->payload = payload;
    while (!text_equal(declaration_of(f)->types[f->part.type], reply->type))
        f->part.type++;
    f->call->message = f->order.reply = reply;
    f->of_deadline = false;
    saga_steps_confirm(f->steps, row->name, &f->turn);
    return handle(f, HANDLER_SAGA_EVENT, failure, diag);
}

/* The payload is the call's result, unless a real one is stored. */
static enum status confirm_call(struct flow *f, struct saga_round *round,
                                struct text payload, struct failure *failure,
                                struct diag *diag)
{
    if (payload.data != NULL && round->outcome != SAGA_ROUND_SUCCESS) {
        round->state = SAGA_ROUND_CLOSED;
        round->outcome = SAGA_ROUND_SUCCESS;
        round->result = arena_copy(&f->batch->arena, payload);
        round->changed = true;
    }
    saga_steps_confirm(f->steps, round->step, &f->turn);
    return carry_out(f, failure, diag);
}

static enum status repair(struct flow *f, struct text order,
                          struct failure *failure, struct diag *diag)
{
    const struct saga_step_row *row = saga_steps_awaited(f->steps);
    struct json_members members = outgoing_members(order);
    struct buffer scratch = BUFFER_EMPTY;
    struct text key, payload = TEXT_NONE;
    struct json_value value;
    struct saga_round *round;
    struct uuid id;
    bool force = false;

    if (row == NULL ||
        !uuid_parse(outgoing_member(&f->batch->arena, order, "message_id"),
                    &id) ||
        !uuid_equal(&id, saga_step_message_id(row)))
        return STATUS_OK; /* a reply came first */
    while (json_members_next(&members, &scratch, &key, &value)) {
        force |= text_equal(key, TEXT_LITERAL("force"));
        if (text_equal(key, TEXT_LITERAL("payload")))
            payload = value.raw;
    }
    buffer_free(&scratch);
    f->order.deadline = f->call->message;
    if (!orders(f, order, "confirm"))
        return refresh(f, force, failure, diag);
    round = saga_round_find(f->steps, &id);
    return saga_round_is_call(round)
               ? confirm_call(f, round, payload, failure, diag)
               : confirm_with(f, payload, failure, diag);
}

/* --- deadlines ------------------------------------------------------------ */

/* Only a step's first timeout is noted, and not each resend. */
static void time_out(struct flow *f)
{
    const struct saga_step_row *row = saga_steps_awaited(f->steps);

    if (row != NULL && row->state == SAGA_STEP_SENT)
        saga_note_timeout(f->batch, f->call, row->name,
                          f->steps->rules[row->step].pivot ||
                              f->steps->rules[row->step].retriable);
    saga_steps_overdue(f->steps, &f->turn);
}

/* The row of the fired deadline is deleted, so it is set again if a reply is
 * still awaited. */
static enum status keep_waiting(struct flow *f, struct diag *diag)
{
    const struct saga_step_row *row = saga_steps_awaited(f->steps);
    const struct saga_wait wait = wait_of(f);

    if (row == NULL)
        return STATUS_OK;
    slot_of(f)->dirty = true;
    slot_of(f)->steps = f->steps;
    return saga_wait_set(&wait, false, row->deadline_at, diag);
}

/* A stored outcome wins. If it does not end the wait, the timeout is due again.
 */
static enum status take_before_timeout(struct flow *f, struct failure *failure,
                                       struct diag *diag)
{
    const enum status status = take_outcomes(f, failure, diag);

    if (status != STATUS_OK ||
        saga_deadlines_changed(f->batch->deadlines, f->call->key,
                               TEXT_LITERAL(SAGA_FLOW_DEADLINE)))
        return status;
    return keep_waiting(f, diag);
}

static bool is_answered(const struct saga_steps *steps,
                        const struct saga_step_row *row)
{
    const struct saga_round *round = row != NULL
                                         ? saga_round_find(
                                               steps, saga_step_message_id(row))
                                         : NULL;

    return round != NULL && round->state == SAGA_ROUND_ANSWERED;
}

bool saga_flow_owns(struct text name)
{
    return text_equal(name, TEXT_LITERAL(SAGA_FLOW_DEADLINE)) ||
           text_equal(name, TEXT_LITERAL(SAGA_FLOW_CANCEL)) ||
           text_equal(name, TEXT_LITERAL(SAGA_ROUND_CALL)) ||
           text_equal(name, TEXT_LITERAL(SAGA_FLOW_REPAIR));
}

enum status saga_flow_deadline(struct saga_batch *b, size_t slot,
                               struct handler_call *call, struct text order,
                               struct failure *failure, struct diag *diag)
{
    struct flow f = {
        .batch = b,
        .slot = slot,
        .call = call,
        .of_deadline = true,
        .origin = saga_fresh_origin(&b->arena, call->message->metadata),
    };
    const struct text name = call->message->type;
    const bool repairs = text_equal(name, TEXT_LITERAL(SAGA_FLOW_REPAIR));
    const bool wakes = text_equal(name, TEXT_LITERAL(SAGA_ROUND_CALL));
    const bool confirms = orders(&f, order, "confirm");
    const struct saga_step_row *row;

    call->key = slot_of(&f)->row.saga_id;
    begin(&f);
    if (text_equal(name, TEXT_LITERAL(SAGA_FLOW_CANCEL)))
        return cancel(&f, SAGA_STEPS_OPERATOR, failure, diag);
    row = saga_steps_awaited(f.steps);
    if (row != NULL && row->step == SAGA_STEP_GONE &&
        (!confirms || (repairs && row->message.data != NULL))) {
        failure_set(failure, false, "held",
                    "a deployment has removed the step '" TEXT_FORMAT "'",
                    TEXT_ARGS(row->name));
        failure->waits = true;
        return STATUS_FAILED;
    }
    if (repairs)
        return repair(&f, order, failure, diag);
    if (wakes) {
        f.origin = saga_fresh_origin(&b->arena, slot_of(&f)->chain);
        return take_outcomes(&f, failure, diag);
    }
    f.hurries = orders(&f, order, "retry");
    if (f.hurries && is_answered(f.steps, row))
        return take_before_timeout(&f, failure, diag);
    if (f.hurries)
        saga_steps_retry(f.steps, &f.turn);
    else if (confirms)
        saga_steps_confirm(f.steps, outgoing_member(&b->arena, order, "step"),
                           &f.turn);
    else if (saga_round_next_answer(f.steps) != NULL)
        return take_before_timeout(&f, failure, diag);
    else
        time_out(&f);
    if (f.turn.taken)
        return carry_out(&f, failure, diag);
    return keep_waiting(&f, diag);
}
