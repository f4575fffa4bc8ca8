#include "model/saga/saga_flow.h"

#include "base/json.h"
#include "base/json_member.h"
#include "model/saga/saga_correlation.h"
#include "model/saga/saga_local.h"
#include "model/saga/saga_note.h"
#include "sql_statements.h"

/* An alarm to log when the batch ends. */
struct saga_alert {
    struct saga_alert *next;
    size_t slot;
    struct saga_step_row row;
    enum saga_steps_alarm alarm;
};

/* State of the current unit of work. */
struct flow {
    struct saga_batch *batch;
    size_t slot;
    struct handler_call *call;
    struct handler_part part;
    bool of_deadline;
    struct saga_steps *steps;
    struct saga_steps_turn turn;
    size_t awaited; /* the step at which the unit began */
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

    f->awaited = row != NULL ? row->step : SAGA_STEP_GONE;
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

/* --- alarms --------------------------------------------------------------- */

static void keep_alerts(struct flow *f)
{
    struct saga_batch *b = f->batch;

    for (size_t i = 0; i < f->turn.nalerts; i++) {
        struct saga_alert *alert = arena_alloc(&b->arena, sizeof(*alert));

        *alert = (struct saga_alert){
            .next = slot_of(f)->alerts,
            .slot = f->slot,
            .row = f->steps->rows[f->turn.alerts[i].row],
            .alarm = f->turn.alerts[i].alarm,
        };
        slot_of(f)->alerts = alert;
    }
    f->turn.nalerts = 0;
}

static void log_step(const struct saga_batch *b, const struct saga_slot *slot,
                     const struct saga_alert *alert)
{
    const struct log_about about = {
        .consumer = b->options.declaration->name,
    };
    struct text saga = slot->row.saga_id;
    struct text step = alert->row.name;
    bool back = alert->row.state == SAGA_STEP_STUCK;

    switch (alert->alarm) {
    case SAGA_STEPS_SILENT: /* see time_out */
        break;
    case SAGA_STEPS_DECLINED:
        log_write(b->options.log, LOG_WARN, &about,
                  "step '%.*s' of saga '%.*s' was declined (%.*s) and can no "
                  "longer be undone: its command will be resent",
                  TEXT_ARGS(step), TEXT_ARGS(saga),
                  TEXT_ARGS(alert->row.reason));
        break;
    case SAGA_STEPS_STUCK:
        log_write(b->options.log, LOG_ERROR, &about,
                  "the %s of step '%.*s' of saga '%.*s' was sent %d times "
                  "without a reply; resending continues; see `moontide sagas "
                  "show`, retry and confirm",
                  back ? "compensation" : "command", TEXT_ARGS(step),
                  TEXT_ARGS(saga),
                  back ? alert->row.compensation_sends : alert->row.sends);
        break;
    case SAGA_STEPS_REJECTED:
        log_write(b->options.log, LOG_WARN, &about,
                  "the compensation of step '%.*s' of saga '%.*s' was rejected "
                  "(%.*s) and will be retried",
                  TEXT_ARGS(step), TEXT_ARGS(saga),
                  TEXT_ARGS(alert->row.reason));
        break;
    case SAGA_STEPS_BEYOND:
        log_write(b->options.log, LOG_ERROR, &about,
                  "step '%.*s' of saga '%.*s' succeeded after the saga was "
                  "cancelled and has no compensation: undo it manually",
                  TEXT_ARGS(step), TEXT_ARGS(saga));
        break;
    }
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

        for (const struct saga_alert *a = slot->alerts; a != NULL; a = a->next)
            log_step(b, slot, a);
        if (slot->dirty && slot->steps != NULL)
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
        keep_alerts(f);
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
    if (row->deadline_at != 0) /* keep the message for a resend */
        row->message = saga.message;
    if (saga_steps_message(f->steps, send)->aggregate.data != NULL)
        return run_local(f, send, saga.message, failure, diag);
    return publish(f, send, saga.message, failure, diag);
}

/* The payload that the list of deadlines shows for an awaited step. */
static struct text write_awaited(struct arena *arena,
                                 const struct saga_step_row *row)
{
    struct buffer out = BUFFER_EMPTY;
    struct text kept;

    buffer_append_string(&out, "{\"step\":");
    json_write_string(&out, row->name);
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
        .metadata = outgoing_chain(f->call->message, &saga, &f->batch->arena),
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
    keep_alerts(f);
    return end(f, failure, diag);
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
    struct handler_saga saga = {.function = HANDLER_SAGA_EVENT};
    enum status status;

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
    status = call_script(&f, &saga, failure, diag);
    return status == STATUS_OK ? carry_out(&f, failure, diag) : status;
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

enum status saga_flow_deadline(struct saga_batch *b, size_t slot,
                               struct handler_call *call, struct text order,
                               struct failure *failure, struct diag *diag)
{
    struct flow f = {
        .batch = b,
        .slot = slot,
        .call = call,
        .of_deadline = true,
    };
    struct text what = outgoing_member(&b->arena, order, "operator");
    const struct saga_step_row *row;

    begin(&f);
    row = saga_steps_awaited(f.steps);
    if (row != NULL && row->step == SAGA_STEP_GONE &&
        !text_equal(what, TEXT_LITERAL("confirm"))) {
        failure_set(failure, false, "held",
                    "only later scripts declare the step '" TEXT_FORMAT
                    "'; deploy them again",
                    TEXT_ARGS(row->name));
        failure->waits = true;
        return STATUS_FAILED;
    }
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

enum status saga_flow_stop_timeouts(struct db *db,
                                    const struct catalog *catalog,
                                    const char *saga_type, struct text step,
                                    const char *reason, struct diag *diag)
{
    const struct saga_step_row row = {
        .name = step, .round = 1, .state = SAGA_STEP_SENT};
    struct arena arena = ARENA_EMPTY;
    const struct db_value params[] = {
        db_string(saga_type), db_text_value(write_awaited(&arena, &row)),
        db_string(reason)};
    enum status status = db_execute(
        db, catalog_sql(catalog, SQL_SAGA_STEP_TIMEOUTS_STOP), params, 3, NULL,
        diag);

    arena_free(&arena);
    return status;
}
