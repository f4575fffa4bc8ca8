#include "front/kit/decide.h"

#include "base/result.h"
#include "model/aggregate/aggregate.h"
#include "model/empty_lists.h"
#include "store/topic/events/closed_streams.h"

#define SLOT 0

static const char COMMAND_ID[] = "00000000-0000-7000-8000-000000000000";

struct deciding {
    const struct decide_command *command;
    const struct declaration *declaration;
    struct handler handler;
    struct arena arena;
    struct message message; /* placeholder for the command */
    struct failure failure;
    struct tag_query query; /* of a decision */
};

static struct handler_call call_of(const struct deciding *d,
                                   const struct message *message)
{
    return (struct handler_call){
        .declaration = d->declaration,
        .message = message,
        .key = d->command->id,
        .attempt = 1,
        .query = d->command->by_tags ? &d->query : NULL,
    };
}

static enum status apply(struct deciding *d, const struct append_event *event,
                         int64_t sequence)
{
    struct message message = {
        .position = sequence + 1,
        .id = event->id,
        .key = d->command->id,
        .type = event->type,
        .revision = event->revision,
        .payload = event->payload,
        .metadata = event->metadata,
        .occurred_at = event->has_occurred_at ? event->occurred_at
                                              : d->command->now_us,
        .aggregate_type = text_of(d->declaration->name),
        .aggregate_id = d->command->id,
        .sequence = sequence,
    };
    const struct handler_call call = call_of(d, &message);

    if (d->command->by_tags && event->aggregate_type.data != NULL)
        message.aggregate_type = event->aggregate_type;
    if (d->command->by_tags && event->aggregate_id.data != NULL)
        message.aggregate_id = message.key = event->aggregate_id;
    return d->handler.ops->apply_event(d->handler.code, &call, SLOT,
                                       &d->failure);
}

static enum status apply_all(struct deciding *d,
                             const struct append_event *events, size_t count,
                             int64_t from)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        status = apply(d, &events[i], from + (int64_t)i);
    return status;
}

/* Appends the current state as a member. A host never stores it, so it need not
 * be JSON. */
static enum status encode(struct deciding *d, struct buffer *out)
{
    const struct handler *h = &d->handler;
    struct handler_call call = call_of(d, &d->message);
    size_t len = out->len;

    call.unchecked = true;
    buffer_append_string(out, "\"state\":");
    if (h->ops->state_encode(h->code, &call, SLOT, out, NULL, &d->arena,
                             &d->failure) == STATUS_OK)
        return STATUS_OK;
    out->len = len;
    buffer_append_string(out, "\"flat_state\":");
    return h->ops->state_flatten(h->code, &call, SLOT, out, &d->failure);
}

static struct handler_command command_of(const struct deciding *d)
{
    return (struct handler_command){
        .name = d->command->name,
        .args = d->command->args,
        .metadata = d->command->metadata,
        .id = text_of(COMMAND_ID),
        .cause = text_of(COMMAND_ID),
    };
}

static enum status take_query(struct deciding *d)
{
    const struct handler_call call = call_of(d, &d->message);
    const struct handler_command command = command_of(d);
    struct handler_decision decision = {.count = 0};
    enum status status = d->handler.ops->query(
        d->handler.code, &call, &command, &d->arena, &decision, &d->failure);

    d->query = decision.query;
    return status;
}

static enum status ask(struct deciding *d, struct handler_decision *decision)
{
    const struct handler_call call = call_of(d, &d->message);
    const struct handler_command command = command_of(d);

    *decision = (struct handler_decision){.count = 0};
    return d->handler.ops->command(d->handler.code, &call, SLOT, &command,
                                   &d->arena, decision, &d->failure);
}

/* Runs the command, and refuses it if it changes the state. The next command
 * would see such a change only if the state were not reloaded. */
static enum status decide(struct deciding *d, struct handler_decision *decision)
{
    struct buffer before = BUFFER_EMPTY, after = BUFFER_EMPTY;
    enum status status = encode(d, &before);

    if (status == STATUS_OK)
        status = ask(d, decision);
    if (status == STATUS_OK)
        status = encode(d, &after);
    if (status == STATUS_OK &&
        !text_equal(buffer_text(&before), buffer_text(&after))) {
        failure_set(&d->failure, false, "state",
                    "command '%.*s' changes the state; only apply may do that, "
                    "so return events instead",
                    TEXT_ARGS(d->command->name));
        status = STATUS_FAILED;
    }
    buffer_free(&before);
    buffer_free(&after);
    return status;
}

static void event_members(struct result *r, const void *value)
{
    const struct append_event *event = value;

    result_text(r, "type", event->type);
    result_integer(r, "revision", event->revision);
    result_json(r, "payload", event->payload);
    result_json(r, "metadata", event->metadata);
    result_text(r, "aggregate_type?", event->aggregate_type);
    result_text(r, "aggregate_id?", event->aggregate_id);
}

static void typed_members(struct result *r, const void *value)
{
    const struct append_event *event = value;
    const struct append_job *job = &event->job;

    result_text(r, "type", event->type);
    result_json(r, "payload", event->payload);
    result_json(r, "metadata", event->metadata);
    result_text(r, "key?", event->key);
    if (event->has_id)
        result_id(r, "id", &event->id);
    if (event->has_occurred_at)
        result_time(r, "occurred_at", event->occurred_at);
    result_number(r, "after", (double)job->after_us / CLOCK_SECOND);
    if (job->has_at)
        result_time(r, "at", job->at);
    result_text(r, "unique?", job->unique);
    result_bool(r, "replace", job->replace);
    result_integer(r, "priority", job->priority);
}

static enum status write_decision(struct deciding *d,
                                  const struct handler_decision *decision,
                                  struct buffer *out)
{
    struct result r = result_begin(out);

    result_string(&r, "outcome", decision->rejected ? "rejected" : "accepted");
    if (decision->rejected)
        result_text(&r, "reason", decision->reason);
    result_json(&r, "details?", decision->details);
    result_list(&r, "events", RESULT_OF(struct append_event, event_members),
                decision->events, decision->count);
    result_list(&r, "typed", RESULT_OF(struct append_event, typed_members),
                decision->typed, decision->ntyped);
    buffer_append_char(out, ',');
    if (encode(d, out) != STATUS_OK)
        return STATUS_FAILED;
    buffer_append_char(out, '}');
    return STATUS_OK;
}

static bool is_own(const struct deciding *d, const struct append_event *event)
{
    struct text type = event->aggregate_type, id = event->aggregate_id;

    return (type.data == NULL ||
            text_equal(type, text_of(d->declaration->name))) &&
           (id.data == NULL || text_equal(id, d->command->id));
}

static bool closes(const struct deciding *d, const struct append_event *event)
{
    return d->declaration->closes &&
           text_equal(event->type, TEXT_LITERAL(MESSAGE_CLOSED));
}

static enum status apply_returned(struct deciding *d,
                                  const struct handler_decision *decision)
{
    int64_t sequence = (int64_t)d->command->count;
    bool closed = false;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < decision->count; i++) {
        const struct append_event *event = &decision->events[i];

        if (!d->command->by_tags && !is_own(d, event))
            continue;
        if (closed) {
            failure_set(&d->failure, false, "error",
                        "command '%.*s' returned an event after "
                        "moontide.close(), which must be the last",
                        TEXT_ARGS(d->command->name));
            return STATUS_FAILED;
        }
        closed = closes(d, event);
        status = apply(d, event, sequence++);
    }
    return status;
}

static enum status run(struct deciding *d, struct buffer *out)
{
    const struct decide_command *command = d->command;
    const struct handler_call call = call_of(d, &d->message);
    struct handler_decision decision;
    enum status status = command->by_tags ? take_query(d) : STATUS_OK;

    if (status == STATUS_OK)
        status = d->handler.ops->state_initial(d->handler.code, &call, SLOT,
                                               &d->failure);
    if (status == STATUS_OK)
        status = apply_all(d, command->events, command->count, 0);
    if (status == STATUS_OK)
        status = decide(d, &decision);
    if (status == STATUS_OK)
        status = apply_returned(d, &decision);
    if (status == STATUS_OK)
        status = write_decision(d, &decision, out);
    return status;
}

static enum status find(struct script *script, struct deciding *d,
                        struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_aggregates(script, &count);
    const struct aggregate_command target = {.aggregate = d->command->aggregate,
                                             .by_tags = d->command->by_tags};
    enum status status = aggregate_find_for(list, count, &target,
                                            &d->declaration, diag);

    if (status == STATUS_OK)
        status = aggregate_has_command(d->declaration, d->command->name, false,
                                       diag);
    return status;
}

enum status decide_run(const struct script_options *options,
                       const struct decide_command *command, struct buffer *out,
                       struct diag *diag)
{
    struct deciding d = {.command = command, .arena = ARENA_EMPTY};
    struct script *script;
    size_t bad;
    enum status status = script_open(options, &script, diag);

    if (status != STATUS_OK)
        return status;
    d.handler = script_handler(script);
    d.message = (struct message){.key = command->id,
                                 .type = command->name,
                                 .occurred_at = command->now_us};
    status = find(script, &d, diag);
    if (status == STATUS_OK) {
        empty_lists_fix_events(script_event_types(script), command->events,
                               command->count, &d.arena);
        status = script_check_events(script, command->events, command->count,
                                     &bad, diag);
        if (status != STATUS_OK)
            diag_wrap(diag, "given event %zu", bad + 1);
    }
    for (size_t i = 0; status == STATUS_OK && i < command->count; i++)
        if (closes(&d, &command->events[i]))
            status = closed_streams_refuse(command->aggregate, command->id,
                                           diag);
    if (status == STATUS_OK) {
        status = run(&d, out);
        if (status == STATUS_FAILED)
            diag_set(diag, STATUS_FAILED, "%s", d.failure.reason);
    }
    arena_free(&d.arena);
    script_close(script);
    return status;
}
