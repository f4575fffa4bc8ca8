#include "model/saga/saga_flow.h"

#include "base/json.h"
#include "base/json_member.h"
#include "model/saga/saga_alert.h"
#include "model/saga/saga_correlation.h"
#include "model/saga/saga_fresh.h"
#include "model/saga/saga_local.h"
#include "model/saga/saga_note.h"
#include "sql_statements.h"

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
};

static struct saga_slot *slot_of(const struct flow *f)
{
    return &f->batch->slots[f->slot];
}

static const struct declaration *declaration_of(const struct flow *f)
{
    return f->batch->options.declaration;
}

/* --- the steps of an instance --------------------------------------------- */

static struct saga_steps *make_steps(struct saga_batch *b,
                                     const struct saga_slot *slot)
{
    const struct declaration *d = b->options.declaration;
    struct saga_steps *steps = arena_alloc_zero(&b->arena, sizeof(*steps));

    *steps = (struct saga_steps){
        .rules = d->steps,
        .nrules = d->nsteps,
        .retry = d->policy.retry,
        .instance = slot->row.id,
        .space = saga_instance_id_space(
            &slot->row, &b->options.effects.typed.installation->id),
        .has_suspended = b->has_suspended,
        .arena = &b->arena,
    };
    if (d->restarts) {
        struct uuid *lineage = arena_alloc(&b->arena, sizeof(*lineage));

        *lineage = saga_instance_lineage(&slot->row);
        steps->lineage = lineage;
    }
    return steps;
}

/* Works on a copy of the steps, so that a failed unit leaves them unchanged. */
static void begin(struct flow *f)
{
    const struct saga_slot *slot = slot_of(f);
    struct saga_batch *b = f->batch;
    const struct saga_steps *before = slot->steps;
    const struct saga_step_row *row = before != NULL
                                          ? saga_steps_awaited(before)
                                          : NULL;

    f->awaited = row != NULL && !saga_steps_compensate(before) ? row->step
                                                               : SAGA_STEP_GONE;
    f->steps = make_steps(b, slot);
    f->steps->ended = slot->completed;
    f->steps->now = clock_now(b->options.clock);
    for (size_t i = 0; before != NULL && i < before->nrows; i++) {
        f->steps->rows = arena_grow(&b->arena, f->steps->rows, i,
                                    sizeof(*f->steps->rows));
        f->steps->rows[i] = before->rows[i];
        f->steps->nrows++;
    }
}

enum status saga_flow_load(struct saga_batch *b, struct db *db,
                           struct diag *diag)
{
    struct saga_step_owner *owners;
    size_t count = 0;

    if (b->options.declaration->nsteps == 0)
        return STATUS_OK;
    owners = arena_alloc(&b->arena, b->nslots * sizeof(*owners) + 1);
    for (size_t i = 0; i < b->nslots; i++) {
        struct saga_slot *slot = &b->slots[i];

        if (!slot->present)
            continue;
        slot->steps = make_steps(b, slot);
        owners[count++] = (struct saga_step_owner){slot->row.saga_id,
                                                   slot->steps, &slot->chain};
    }
    return saga_step_store_load(&b->steps, db, owners, count, &b->arena, diag);
}

enum status saga_flow_save(struct saga_batch *b, struct db *db, int64_t tag,
                           struct diag *diag)
{
    struct saga_step_owner *owners;
    size_t count = 0;

    if (b->options.declaration->nsteps == 0)
        return STATUS_OK;
    owners = arena_alloc(&b->arena, b->nslots * sizeof(*owners) + 1);
    for (size_t i = 0; i < b->nslots; i++) {
        const struct saga_slot *slot = &b->slots[i];
        enum status status;

        saga_alerts_log(b, slot);
        if (!slot->dirty || slot->steps == NULL)
            continue;
        status = saga_fresh_withdraw(db, slot->steps, tag, diag);
        if (status != STATUS_OK)
            return status;
        owners[count++] = (struct saga_step_owner){slot->row.saga_id,
                                                   slot->steps, NULL};
    }
    return saga_step_store_save(&b->steps, db, owners, count, b->options.ids,
                                clock_now(b->options.clock), tag, &b->arena,
                                diag);
}

/* --- carrying out a turn -------------------------------------------------- */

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

/* Appends the step's fields to the common outbox metadata. */
static struct text add_metadata(struct arena *arena, struct text metadata,
                                const struct saga_step_row *row,
                                bool compensation)
{
    struct buffer out = BUFFER_EMPTY;
    bool first = metadata.len <= 2;
    struct text kept;

    buffer_append_text(&out,
                       metadata.len < 2
                           ? TEXT_LITERAL("{")
                           : (struct text){metadata.data, metadata.len - 1});
    json_member_text(&out, &first, "step", row->name);
    json_member_string(&out, &first, "kind",
                       compensation ? "compensation" : "command");
    json_member_int64(&out, &first, "round", row->round);
    buffer_append_char(&out, '}');
    kept = arena_copy(arena, buffer_text(&out));
    buffer_free(&out);
    return kept;
}

static enum status publish(struct flow *f, const struct saga_steps_send *send,
                           struct text payload, struct failure *failure,
                           struct diag *diag)
{
    const struct saga_step_row *row = &f->steps->rows[send->row];
    const struct saga_step_message *message = saga_steps_message(f->steps,
                                                                 send);
    struct outgoing_saga saga = {declaration_of(f)->name,
                                 slot_of(f)->row.saga_id};
    struct outgoing outgoing = {
        .route = message->to,
        .type = message->command,
        .payload = payload,
        .event_id = send->compensation ? row->compensation_id : row->command_id,
        .own_id = true,
        .again = send->again,
        .resend = (send->compensation ? row->compensation_sends : row->sends) -
                  1,
        .compensates = send->compensation,
        .command_id = row->command_id,
        .ordering_key = saga.id,
    };
    enum status status;

    outgoing_trace(&outgoing, f->call->message, &saga, &f->batch->arena);
    outgoing.metadata = add_metadata(&f->batch->arena, outgoing.metadata, row,
                                     send->compensation);
    status = effects_publish(f->batch->effects, &outgoing, diag);
    if (status != STATUS_LIMIT && status != STATUS_INVALID)
        return status;
    failure_set(failure, false, "publish", "the message of step '%.*s': %s",
                TEXT_ARGS(row->name), diag->message);
    return STATUS_FAILED;
}

/* Runs a command on a local aggregate. Such a command is always the last of its
 * turn, and its outcome may begin a new turn. */
static enum status run_local(struct flow *f, const struct saga_steps_send *send,
                             struct text request, struct failure *failure,
                             struct diag *diag)
{
    struct arena *arena = &f->batch->arena;
    const struct outgoing_saga saga = {declaration_of(f)->name,
                                       slot_of(f)->row.saga_id};
    struct text metadata = add_metadata(
        arena, outgoing_chain(f->call->message, &saga, arena),
        &f->steps->rows[send->row], send->compensation);
    struct text rejection;
    enum status status = saga_local_run(
        f->batch, saga_steps_message(f->steps, send), request, f->call->message,
        metadata, &rejection, failure, diag);

    if (status != STATUS_OK)
        return status;
    if (!send->again) /* a successful retry makes its alerts obsolete */
        saga_alerts_keep(f->batch, slot_of(f), &f->turn);
    if (saga_steps_decided(f->steps, rejection, &f->turn))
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
    if (row->deadline_at != 0) /* keep the message for a resend */
        row->message = saga.message;
    if (saga_steps_message(f->steps, send)->aggregate.data != NULL)
        return run_local(f, send, saga.message, failure, diag);
    return publish(f, send, saga.message, failure, diag);
}

static void write_step(struct buffer *out, struct text name)
{
    buffer_append_string(out, "{\"step\":");
    json_write_string(out, name);
}

/* The payload that the list of deadlines shows for an awaited step. */
static struct text write_awaited(struct arena *arena,
                                 const struct saga_step_row *row)
{
    struct buffer out = BUFFER_EMPTY;
    struct text kept;

    write_step(&out, row->name);
    buffer_printf(&out, ",\"round\":%d,\"state\":\"%s\"}", row->round,
                  saga_step_state_word(row->state));
    kept = arena_copy(arena, buffer_text(&out));
    buffer_free(&out);
    return kept;
}

static struct saga_deadline_of deadline_of(const struct flow *f)
{
    const struct saga_slot *slot = slot_of(f);

    return (struct saga_deadline_of){
        .saga_id = slot->row.saga_id,
        .instance = slot->row.id,
        .partition = slot->partition,
    };
}

static enum status set_deadline(struct flow *f, bool relative, int64_t at_us,
                                struct diag *diag)
{
    const struct saga_deadline_of of = deadline_of(f);
    const struct outgoing_saga saga = {declaration_of(f)->name, of.saga_id};
    struct saga_step_row *row = saga_steps_awaited(f->steps);
    const struct uuid id = saga_batch_deadline_id(
        f->batch, TEXT_LITERAL(SAGA_FLOW_DEADLINE));
    const struct saga_deadline_set set = {
        .id = &id,
        .name = TEXT_LITERAL(SAGA_FLOW_DEADLINE),
        .relative = relative,
        .at_us = at_us,
        .payload = write_awaited(&f->batch->arena, row),
        .metadata = saga_fresh_keep_origin(
            &f->batch->arena,
            outgoing_chain(f->call->message, &saga, &f->batch->arena),
            f->of_deadline ? f->origin : TEXT_NONE),
    };

    row->changed = true;
    slot_of(f)->chain = set.metadata;
    return saga_deadlines_set(f->batch->deadlines, &of, &set, &row->deadline_at,
                              diag);
}

static enum status move_deadline(struct flow *f, struct diag *diag)
{
    const struct saga_deadline_of of = deadline_of(f);

    if (!f->turn.deadline_changed)
        return STATUS_OK;
    if (f->turn.deadline_at != 0)
        return set_deadline(f, true, f->turn.wait_us, diag);
    saga_deadlines_cancel(f->batch->deadlines, &of,
                          TEXT_LITERAL(SAGA_FLOW_DEADLINE));
    return STATUS_OK;
}

static enum status end(struct flow *f, struct failure *failure,
                       struct diag *diag)
{
    const struct saga_deadline_of of = deadline_of(f);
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
    slot_of(f)->completed = true;
    saga_deadlines_clear(f->batch->deadlines, &of);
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
    return end(f, failure, diag);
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
                          : handle(f, HANDLER_SAGA_EVENT, failure, diag);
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
        take_reply(&f, type);
    if (answers && !f.turn.taken)
        return f.turn.noted ? carry_out(&f, failure, diag) : STATUS_OK;
    return handle(&f, HANDLER_SAGA_EVENT, failure, diag);
}

/* --- repairs -------------------------------------------------------------- */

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

/* The outbox knows the event too, in case the deadline was deleted or set again
 * by a host of 0.5.0. */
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
    if (!former.undelivered && !force) {
        failure_set(failure, true, "error", SAGA_FRESH_NEEDS_FORCE,
                    TEXT_ARGS(row->name), TEXT_ARGS(slot_of(f)->row.saga_id));
        return STATUS_FAILED;
    }
    status = recall_event(f, &former, &page, failure, diag);
    if (status == STATUS_OK) {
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

    if (awaited->nsucceeds == 0) {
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

static enum status repair(struct flow *f, struct text order,
                          struct failure *failure, struct diag *diag)
{
    const struct saga_step_row *row = saga_steps_awaited(f->steps);
    struct json_members members = outgoing_members(order);
    struct buffer scratch = BUFFER_EMPTY;
    struct text key, payload = TEXT_NONE;
    struct json_value value;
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
    return payload.data != NULL ? confirm_with(f, payload, failure, diag)
                                : refresh(f, force, failure, diag);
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

bool saga_flow_owns(struct text name)
{
    return text_equal(name, TEXT_LITERAL(SAGA_FLOW_DEADLINE)) ||
           text_equal(name, TEXT_LITERAL(SAGA_FLOW_CANCEL)) ||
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
    struct text what = outgoing_member(&b->arena, order, "operator");
    const struct saga_step_row *row;

    call->key = slot_of(&f)->row.saga_id;
    begin(&f);
    if (text_equal(name, TEXT_LITERAL(SAGA_FLOW_CANCEL)))
        return cancel(&f, SAGA_STEPS_OPERATOR, failure, diag);
    row = saga_steps_awaited(f.steps);
    if (row != NULL && row->step == SAGA_STEP_GONE &&
        (repairs || !text_equal(what, TEXT_LITERAL("confirm")))) {
        failure_set(failure, false, "held",
                    "only later scripts declare the step '" TEXT_FORMAT
                    "'; deploy them again",
                    TEXT_ARGS(row->name));
        failure->waits = true;
        return STATUS_FAILED;
    }
    if (repairs)
        return repair(&f, order, failure, diag);
    if (text_equal(what, TEXT_LITERAL("retry")))
        saga_steps_retry(f.steps, &f.turn);
    else if (text_equal(what, TEXT_LITERAL("confirm")))
        saga_steps_confirm(f.steps, outgoing_member(&b->arena, order, "step"),
                           &f.turn);
    else
        time_out(&f);
    if (f.turn.taken)
        return carry_out(&f, failure, diag);
    row = saga_steps_awaited(f.steps);
    if (row == NULL)
        return STATUS_OK;
    /* The row of the fired deadline is deleted, but a reply is still awaited,
     * so set the deadline again. */
    slot_of(&f)->dirty = true;
    slot_of(&f)->steps = f.steps;
    return set_deadline(&f, false, row->deadline_at, diag);
}

enum status saga_flow_stop_timeouts(struct db *db, const char *saga_type,
                                    struct text step, const char *reason,
                                    struct diag *diag)
{
    struct buffer start = BUFFER_EMPTY;
    enum status status;

    write_step(&start, step);
    status = db_execute(db,
                        SQL(SAGA_STEP_TIMEOUTS_STOP, db_string(saga_type),
                            db_text_value(buffer_text(&start)),
                            db_string(reason), db_string("\"SENT\"}")),
                        NULL, diag);
    buffer_free(&start);
    return status;
}
