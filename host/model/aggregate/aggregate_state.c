#include "model/aggregate/aggregate_state.h"

#include "model/aggregate/aggregate_parts.h"

static enum status encode(struct dispatch *d, struct arena *arena,
                          struct text *json, struct diag *diag)
{
    struct aggregates *a = d->aggregates;
    const struct handler *handler = &a->options.handler;
    const struct message message = aggregate_command_message(d);
    const struct handler_call call = aggregate_call_of(d, &message);
    enum status status;

    buffer_clear(&a->json);
    status = handler->ops->state_encode(handler->code, &call, AGGREGATE_SLOT,
                                        &a->json, NULL, &a->arena, d->failure);
    if (status != STATUS_OK)
        return diag_set(diag, status, "the state cannot be shown as JSON: %s",
                        d->failure->reason);
    *json = arena_copy(arena, buffer_text(&a->json));
    return STATUS_OK;
}

enum status aggregate_state_read(struct aggregates *aggregates, struct db *db,
                                 const struct declaration *declaration,
                                 struct text id, struct arena *arena,
                                 struct aggregate_state *state,
                                 struct diag *diag)
{
    const struct handler *handler = &aggregates->options.handler;
    const struct aggregate_command command = {
        .aggregate = text_of(declaration->name),
        .id = id,
        .name = TEXT_LITERAL("state"),
    };
    struct aggregate_outcome outcome = {.snapshot = -1};
    struct failure failure = {.reason = ""};
    struct dispatch d = {
        .aggregates = aggregates,
        .db = db,
        .declaration = declaration,
        .command = &command,
        .now_us = clock_now(aggregates->options.clock),
        .outcome = &outcome,
        .failure = &failure,
    };
    enum status status = aggregate_load(&d, diag);

    *state = (struct aggregate_state){.version = d.last,
                                      .loaded = outcome.loaded,
                                      .snapshot = outcome.snapshot,
                                      .closed = d.closed &&
                                                declaration->closes};
    if (status == STATUS_FAILED)
        diag_set(diag, status, "%s", failure.reason);
    if (status == STATUS_OK && d.last >= 0)
        status = encode(&d, arena, &state->json, diag);
    handler->ops->batch_end(handler->code);
    return status;
}
