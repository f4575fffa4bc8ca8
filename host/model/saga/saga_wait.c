#include "model/saga/saga_wait.h"

#include "base/json.h"
#include "model/effect/effect_note.h"
#include "model/saga/saga_flow.h"
#include "model/saga/saga_fresh.h"
#include "model/saga/saga_round.h"
#include "model/saga/saga_rows.h"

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

static struct saga_deadline_of deadline_of(const struct saga_wait *w)
{
    return (struct saga_deadline_of){
        .saga_id = w->slot->row.saga_id,
        .instance = w->slot->row.id,
        .partition = w->slot->partition,
    };
}

static struct text chain_of(const struct saga_wait *w)
{
    const struct outgoing_saga saga = {w->batch->options.declaration->name,
                                       w->slot->row.saga_id};
    struct arena *arena = &w->batch->arena;

    return saga_fresh_keep_origin(arena, outgoing_chain(w->cause, &saga, arena),
                                  w->origin);
}

static enum status put(const struct saga_wait *w, struct saga_deadline_set set,
                       int64_t *due_at, struct diag *diag)
{
    const struct saga_deadline_of of = deadline_of(w);
    const struct uuid id = saga_batch_deadline_id(w->batch, set.name);

    set.id = &id;
    return saga_deadlines_set(w->batch->deadlines, &of, &set, due_at, diag);
}

enum status saga_wait_set(const struct saga_wait *w, bool relative,
                          int64_t at_us, struct diag *diag)
{
    struct saga_step_row *row = saga_steps_awaited(w->slot->steps);
    const struct saga_deadline_set set = {
        .name = TEXT_LITERAL(SAGA_FLOW_DEADLINE),
        .relative = relative,
        .at_us = at_us,
        .payload = write_awaited(&w->batch->arena, row),
        .metadata = chain_of(w),
    };
    enum status status;

    row->changed = true;
    w->slot->chain = set.metadata;
    status = put(w, set, &row->deadline_at, diag);
    if (status == STATUS_OK)
        effect_note_due(w->batch->effects, "the deadline of step", row->name,
                        row->deadline_at);
    return status;
}

void saga_wait_cancel(const struct saga_wait *w)
{
    const struct saga_deadline_of of = deadline_of(w);

    saga_deadlines_cancel(w->batch->deadlines, &of,
                          TEXT_LITERAL(SAGA_FLOW_DEADLINE));
}

void saga_wait_clear(const struct saga_wait *w)
{
    const struct saga_deadline_of of = deadline_of(w);

    saga_deadlines_clear(w->batch->deadlines, &of);
}

enum status saga_wait_for_calls(const struct saga_wait *w, struct diag *diag)
{
    const struct saga_steps *steps = w->slot->steps;
    const bool answered = saga_round_next_answer(steps) != NULL;

    if (!saga_rows_is_held(saga_steps_awaited(steps)) &&
        !(answered && steps->ended))
        return STATUS_OK;
    return put(
        w,
        (struct saga_deadline_set){.name = TEXT_LITERAL(SAGA_ROUND_CALL),
                                   .relative = true,
                                   .at_us = answered ? 0 : SAGA_STEPS_RETRY_US,
                                   .metadata = chain_of(w)},
        NULL, diag);
}
