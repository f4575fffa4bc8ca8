#include "model/saga/saga_send.h"

#include "base/json_member.h"
#include "model/saga/saga_local.h"
#include "model/saga/saga_round.h"

#include <inttypes.h>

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

static const struct saga_step_row *row_of(const struct saga_send *s)
{
    return &s->slot->steps->rows[s->what.row];
}

static struct outgoing_saga saga_of(const struct saga_send *s)
{
    return (struct outgoing_saga){s->batch->options.declaration->name,
                                  s->slot->row.saga_id};
}

static struct text chain_of(const struct saga_send *s)
{
    const struct outgoing_saga saga = saga_of(s);
    struct arena *arena = &s->batch->arena;

    return add_metadata(arena, outgoing_chain(s->cause, &saga, arena),
                        row_of(s), s->what.compensation);
}

static enum status publish(const struct saga_send *s,
                           const struct saga_step_message *message,
                           struct diag *diag)
{
    const struct saga_step_row *row = row_of(s);
    const struct outgoing_saga saga = saga_of(s);
    const bool back = s->what.compensation;
    struct outgoing outgoing = {
        .route = message->to,
        .type = message->command,
        .payload = s->message,
        .event_id = back ? row->compensation_id : row->command_id,
        .own_id = true,
        .again = s->what.again,
        .resend = (back ? row->compensation_sends : row->sends) - 1,
        .compensates = back,
        .command_id = row->command_id,
        .ordering_key = saga.id,
    };

    outgoing_trace(&outgoing, s->cause, &saga, &s->batch->arena);
    outgoing.metadata = add_metadata(&s->batch->arena, outgoing.metadata, row,
                                     back);
    return effects_publish(s->batch->effects, &outgoing, diag);
}

static enum status add_call(const struct saga_send *s,
                            struct saga_round **round, struct diag *diag)
{
    const struct saga_step_row *row = row_of(s);
    const int64_t limit = s->batch->options.effects.payload_limit;

    if ((int64_t)s->message.len > limit)
        return diag_set(diag, STATUS_LIMIT,
                        "payload has %zu bytes; limits.payload allows %" PRId64,
                        s->message.len, limit);
    /* The service may not know the message's id as an idempotency key. */
    if (s->what.again)
        return diag_set(diag, STATUS_INVALID,
                        "it was not first sent as a call; restore the step, or "
                        "use `moontide sagas confirm` or `retry --fresh`");
    *round = saga_round_put(s->slot->steps, row->name,
                            saga_step_message_id(row));
    (*round)->compensates = s->what.compensation;
    (*round)->undoes = row->command_id;
    (*round)->message = s->message;
    (*round)->metadata = chain_of(s);
    return STATUS_OK;
}

/* A job that has not ended continues, so a resend cannot double it. */
static enum status call(const struct saga_send *s,
                        const struct saga_step_message *message,
                        struct diag *diag)
{
    struct saga_round *round = saga_round_find(s->slot->steps,
                                               saga_step_message_id(row_of(s)));
    const enum status status = saga_round_is_call(round)
                                   ? STATUS_OK
                                   : add_call(s, &round, diag);

    if (status != STATUS_OK || round->state == SAGA_ROUND_ANSWERED ||
        (round->state == SAGA_ROUND_WAITING &&
         round->job != SAGA_ROUND_JOB_OVER &&
         (round->job != SAGA_ROUND_JOB_IDLE || !s->hurries)))
        return status;
    round->state = SAGA_ROUND_WAITING;
    round->outcome = SAGA_ROUND_NO_OUTCOME;
    round->result = TEXT_NONE;
    round->listener = message->listener;
    round->changed = true;
    return STATUS_OK;
}

enum status saga_send(struct saga_send *s, struct failure *failure,
                      struct diag *diag)
{
    const struct saga_step_message *message = saga_steps_message(s->slot->steps,
                                                                 &s->what);
    enum status status;

    if (message->aggregate.data != NULL)
        return saga_local_run(s->batch, message, s->message, s->cause,
                              chain_of(s), &s->rejection, failure, diag);
    status = message->listener.data != NULL ? call(s, message, diag)
                                            : publish(s, message, diag);
    if (status != STATUS_LIMIT && status != STATUS_INVALID)
        return status;
    failure_set(failure, false, "publish", "the message of step '%.*s': %s",
                TEXT_ARGS(row_of(s)->name), diag->message);
    return STATUS_FAILED;
}
