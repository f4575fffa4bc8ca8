/*
 * Decides a command: looks for a stored result, loads the state, calls the
 * command's function and checks its events. aggregate_write.c stores them.
 *
 * Invariant: each new event of the command's own stream expects the sequence
 * number before it, starting from the loaded state, and has passed `apply`
 * once. Events for other streams get neither check. A decision relies on locks
 * instead of sequence numbers; see aggregate_tags.c.
 *
 * Example: account A-7 has a balance of 100 at sequence number 4. Two commands
 * load it, and each withdraws 80. Both events expect 4, so only one becomes
 * event 5. The other command gets CONFLICT, is repeated by its caller, and sees
 * a balance of 20. Without the expectation, the balance would be -60.
 */
#include "model/aggregate/aggregate_parts.h"

#include "base/json.h"
#include "base/memory.h"
#include "base/refusal.h"
#include "base/telemetry/span.h"
#include "model/aggregate/snapshot.h"
#include "model/cause.h"
#include "store/topic/events/append.h"
#include "store/topic/events/closed_streams.h"
#include "store/topic/events/event_stream.h"

enum status aggregates_open(const struct aggregates_options *options,
                            struct aggregates **aggregates, struct diag *diag)
{
    struct aggregates *opened = mem_alloc(sizeof(*opened));
    enum status status;

    opened->options = *options;
    opened->creations = mem_alloc((options->count + 1) * sizeof(void *));
    for (size_t i = 0; i < options->count; i++)
        opened->creations[i] = mem_alloc(
            (options->declarations[i].ncommands + 1) * sizeof(int64_t));
    status = snapshots_open(options->dialect, options->names,
                            &opened->snapshots, diag);
    if (status != STATUS_OK) {
        aggregates_close(opened);
        return status;
    }
    *aggregates = opened;
    return STATUS_OK;
}

void aggregates_close(struct aggregates *aggregates)
{
    if (aggregates == NULL)
        return;
    snapshots_close(aggregates->snapshots);
    for (size_t i = 0; i < aggregates->options.count; i++)
        mem_free(aggregates->creations[i]);
    mem_free(aggregates->creations);
    arena_free(&aggregates->arena);
    arena_free(&aggregates->page);
    buffer_free(&aggregates->json);
    mem_free(aggregates);
}

/* --- validating the request ----------------------------------------------- */

static bool is_internal(const struct declaration *d, struct text command)
{
    for (size_t i = 0; i < d->ninternal; i++)
        if (text_equal(d->internal[i], command))
            return true;
    return false;
}

enum status aggregate_find_for(const struct declaration *declarations,
                               size_t count,
                               const struct aggregate_command *command,
                               const struct declaration **declaration,
                               struct diag *diag)
{
    const char *kind = command->by_tags ? "decision" : "aggregate";
    const char **names;
    size_t nnames = 0;
    char wanted[256];
    const char *near;

    for (const struct declaration *d = declarations; d < declarations + count;
         d++) {
        if (!text_equal(text_of(d->name), command->aggregate))
            continue;
        if (d->by_tags != command->by_tags)
            return diag_set(diag, STATUS_USAGE, "'%s' is %s", d->name,
                            d->by_tags ? "a decision, not an aggregate"
                                       : "an aggregate, not a decision");
        if (command->from_http && is_internal(d, command->name))
            return diag_set(
                diag, STATUS_USAGE,
                "the %s '" TEXT_FORMAT "' is internal; only handlers, specs "
                "and the command line can send it",
                d->by_tags ? "decision" : "command",
                TEXT_ARGS(d->by_tags ? command->aggregate : command->name));
        *declaration = d;
        return STATUS_OK;
    }
    names = mem_alloc((count + 1) * sizeof(*names));
    for (size_t i = 0; i < count; i++)
        if (declarations[i].by_tags == command->by_tags &&
            !(command->from_http &&
              is_internal(&declarations[i], command->name)))
            names[nnames++] = declarations[i].name;
    text_clean(command->aggregate, wanted, sizeof(wanted));
    near = text_nearest(wanted, names);
    mem_free(names);
    return diag_set(diag, STATUS_USAGE,
                    "no %s is called '%.200s'%s%s%s; `moontide check` "
                    "lists them",
                    kind, wanted, near != NULL ? "; did you mean '" : "",
                    near != NULL ? near : "", near != NULL ? "'?" : "");
}

enum status aggregate_find(const struct declaration *declarations, size_t count,
                           struct text name,
                           const struct declaration **declaration,
                           struct diag *diag)
{
    const struct aggregate_command command = {.aggregate = name};

    return aggregate_find_for(declarations, count, &command, declaration, diag);
}

enum status aggregate_has_command(const struct declaration *declaration,
                                  struct text name, bool from_http,
                                  struct diag *diag)
{
    const char **names;
    size_t nnames = 0;
    char wanted[256];
    const char *near;

    for (size_t i = 0; i < declaration->ncommands; i++)
        if (text_equal(declaration->commands[i], name))
            return STATUS_OK;
    names = mem_alloc((declaration->ncommands + 1) * sizeof(*names));
    for (size_t i = 0; i < declaration->ncommands; i++)
        if (!from_http || !is_internal(declaration, declaration->commands[i]))
            names[nnames++] = declaration->commands[i].data;
    text_clean(name, wanted, sizeof(wanted));
    near = text_nearest(wanted, names);
    mem_free(names);
    return diag_set(diag, STATUS_USAGE,
                    "aggregate '%s' has no command '%.200s'%s%s%s (%s:%d)",
                    declaration->name, wanted,
                    near != NULL ? "; did you mean '" : "",
                    near != NULL ? near : "", near != NULL ? "'?" : "",
                    declaration->file, declaration->line);
}

static enum status check_json(const char *what, struct text json, bool object,
                              struct diag *diag)
{
    enum status status = json_check(json, NULL, diag);

    if (status != STATUS_OK)
        return diag_wrap(diag, "%s", what);
    if (object && json_first(json).kind != JSON_OBJECT)
        return diag_set(diag, STATUS_INVALID, "%s: a JSON object expected",
                        what);
    return STATUS_OK;
}

enum status aggregate_check_id(struct text id, struct diag *diag)
{
    if (!text_utf8_valid(id))
        return diag_set(diag, STATUS_INVALID,
                        "the id of the aggregate is not valid UTF-8");
    if (id.len > 0 && memchr(id.data, '\0', id.len) != NULL)
        return diag_set(diag, STATUS_INVALID,
                        "the id of the aggregate contains a NUL character");
    if (id.len == 0 || text_utf8_length(id) > MESSAGE_KEY_MAX)
        return diag_set(diag, STATUS_INVALID,
                        "the id of the aggregate has %zu characters; 1 to %d "
                        "are allowed",
                        text_utf8_length(id), MESSAGE_KEY_MAX);
    return STATUS_OK;
}

static enum status check_command(const struct dispatch *d, struct diag *diag)
{
    const struct aggregate_command *command = d->command;
    enum status status = aggregate_check_id(command->id, diag);

    if (status != STATUS_OK)
        return status;
    status = aggregate_has_command(d->declaration, command->name,
                                   command->from_http, diag);
    if (status == STATUS_OK && command->args.data != NULL)
        status = check_json("the command's arguments", command->args, false,
                            diag);
    if (status == STATUS_OK && command->metadata.data != NULL)
        status = check_json("the command's metadata", command->metadata, true,
                            diag);
    return status;
}

/* --- deciding
 * ------------------------------------------------------------------------------
 */

static enum status decide(struct dispatch *d, struct handler_decision *decision)
{
    const struct handler *handler = &d->aggregates->options.handler;
    const struct aggregate_command *command = d->command;
    const struct message message = aggregate_command_message(d);
    const struct handler_call call = aggregate_call_of(d, &message);
    char id[UUID_TEXT_LEN + 1], cause[UUID_TEXT_LEN + 1];
    const struct handler_command asked = {
        .name = command->name,
        .args = aggregate_args(d),
        .metadata = command->metadata,
        .id = {id, UUID_TEXT_LEN},
        .cause = {cause, UUID_TEXT_LEN},
    };

    uuid_format(&d->id, id);
    uuid_format(command->has_cause ? &command->cause : &d->id, cause);
    *decision = (struct handler_decision){.count = 0};
    return handler->ops->command(handler->code, &call, AGGREGATE_SLOT, &asked,
                                 &d->aggregates->arena, decision, d->failure);
}

bool aggregate_owns(const struct dispatch *d, const struct append_event *event)
{
    return !d->command->by_tags &&
           text_equal(event->aggregate_id, d->command->id) &&
           text_equal(event->aggregate_type, text_of(d->declaration->name));
}

bool aggregate_has_own_event(const struct dispatch *d)
{
    for (size_t i = 0; i < d->decision.count; i++)
        if (d->decision.events[i].expect != APPEND_ANY)
            return true;
    return false;
}

bool aggregate_needs_tables(const struct aggregate_command *command,
                            const struct aggregate_outcome *outcome)
{
    return command->unprepared && outcome->ntyped > 0;
}

static enum status try_tagged(struct dispatch *d, struct append_event *event,
                              struct message *message)
{
    enum status status = aggregate_tags_place(d, event, message);

    message->aggregate_type = event->aggregate_type;
    message->aggregate_id = message->key = event->aggregate_id;
    return status == STATUS_OK ? aggregate_apply(d, message) : status;
}

/* A client may use a command id again after its result has expired, so the
 * stream's length counts too. */
static uint64_t id_tail(const struct dispatch *d, int64_t number)
{
    const struct aggregate_command *command = d->command;
    struct uuid origin;

    if (command->has_origin)
        return cause_event_tail(&command->origin, number);
    if (!command->has_command_id || command->by_tags)
        return 0;
    origin = uuid_v5(&command->command_id, command->id);
    origin = uuid_v5(&origin, command->aggregate);
    return cause_event_tail(&origin, d->last + 1 + number);
}

/* The aggregate's own events must directly follow the loaded ones. Each is
 * applied first as a test, because an event that cannot be applied would make
 * the aggregate unreadable. */
static enum status place_events(struct dispatch *d,
                                struct handler_decision *decision)
{
    int64_t last = d->last;

    d->was_closed = d->closed;
    for (size_t i = 0; i < decision->count; i++) {
        struct append_event *event = &decision->events[i];
        struct message message = aggregate_command_message(d);
        enum status status;

        if (event->aggregate_type.data == NULL)
            event->aggregate_type = text_of(d->declaration->name);
        if (event->aggregate_id.data == NULL && !d->command->by_tags)
            event->aggregate_id = d->command->id;
        event->expect = APPEND_ANY;
        event->id_tail = id_tail(d, (int64_t)i);
        if (aggregate_owns(d, event) && d->closed && d->declaration->closes) {
            failure_set(d->failure, false, "error",
                        "%s:%d: command '" TEXT_FORMAT "' returned an event "
                        "after moontide.close(), which must be the last",
                        d->declaration->file, d->declaration->line,
                        TEXT_ARGS(d->command->name));
            return STATUS_FAILED;
        }
        if (aggregate_owns(d, event)) {
            d->closed = text_equal(event->type, TEXT_LITERAL(MESSAGE_CLOSED));
            event->expect = last < 0 ? APPEND_NONE : APPEND_AT;
            event->expected = last++;
        } else if (!d->command->by_tags) {
            continue;
        }
        message.type = event->type;
        message.revision = event->revision;
        message.payload = event->payload;
        message.metadata = event->metadata;
        message.sequence = last;
        if (event->has_occurred_at)
            message.occurred_at = event->occurred_at;
        if (event->has_id)
            message.id = event->id;
        status = d->command->by_tags ? try_tagged(d, event, &message)
                                     : aggregate_apply(d, &message);
        if (status == STATUS_FAILED)
            failure_add(d->failure,
                        "; at event %zu that command '" TEXT_FORMAT
                        "' returned, which is not appended: " TEXT_FORMAT,
                        i + 1, TEXT_ARGS(d->command->name),
                        TEXT_ARGS(event->type));
        if (status != STATUS_OK)
            return status;
    }
    return STATUS_OK;
}

/* Refuses a wrong expected sequence number, unless a concurrent retry of the
 * same command has already stored a result. */
static enum status refuse_unexpected(struct dispatch *d, struct diag *diag)
{
    bool done;
    enum status status = aggregate_result_find(d, &done, diag);

    if (status != STATUS_OK || done)
        return status;
    diag_set(diag, STATUS_REFUSED,
             "%s \"" TEXT_FORMAT
             "\" is at sequence number %lld, not at the expected %lld",
             d->declaration->name, TEXT_ARGS(d->command->id),
             (long long)d->last, (long long)d->command->expected);
    return refusal_set(diag, REFUSAL_VERSION);
}

/* A concurrent retry of the same command may have closed the stream. */
static enum status refuse_closed(struct dispatch *d, struct diag *diag)
{
    bool done;
    enum status status = aggregate_result_find(d, &done, diag);

    if (status != STATUS_OK || done)
        return status;
    d->outcome->closed = true;
    d->outcome->version = d->last;
    return closed_streams_refuse(text_of(d->declaration->name), d->command->id,
                                 diag);
}

/* A closed stream refuses every command, so it needs no state, and its `apply`
 * functions may be gone. Returns OK if the failed load was of such a stream. */
static enum status excuse_closed(struct dispatch *d, struct diag *diag)
{
    struct event_store *store = d->aggregates->options.store;
    const struct text type = text_of(d->declaration->name);
    enum status status;

    d->closed = false;
    status = event_stream_closings(store, d->db, type, &d->command->id, 1,
                                   &d->closed, diag);
    if (status != STATUS_OK || !d->closed)
        return status != STATUS_OK ? status : STATUS_FAILED;
    d->failure->waits = false;
    return event_stream_ends(store, d->db, type, &d->command->id, 1, &d->last,
                             diag);
}

static enum status run(struct dispatch *d, struct diag *diag)
{
    struct handler_decision *decision = &d->decision;
    enum status status = d->command->by_tags ? aggregate_tags_load(d, diag)
                                             : aggregate_load(d, diag);

    if (status == STATUS_FAILED && d->declaration->closes && !d->needs_stored)
        status = excuse_closed(d, diag);
    if (status == STATUS_OK && d->closed && d->declaration->closes)
        return refuse_closed(d, diag);
    if (status == STATUS_OK && d->command->has_expected &&
        d->command->expected != d->last)
        return refuse_unexpected(d, diag);
    if (status == STATUS_OK)
        status = aggregate_take_snapshot(d);
    if (status == STATUS_OK)
        status = decide(d, decision);
    d->outcome->invalid = decision->invalid;
    if (status != STATUS_OK)
        return status;
    d->outcome->version = d->last;
    d->outcome->rejected = decision->rejected;
    d->outcome->reason = decision->reason;
    d->outcome->details = decision->details;
    d->outcome->typed = decision->typed;
    d->outcome->ntyped = decision->ntyped;
    d->outcome->synchronous = decision->synchronous;
    return place_events(d, decision);
}

static enum status run_traced(struct dispatch *d, struct diag *diag)
{
    struct aggregates *a = d->aggregates;
    struct tracer *tracer = a->options.telemetry.tracer;
    struct aggregate_command *command;
    const char *error = NULL;
    char parent[TRACEPARENT_SIZE];
    struct span span;
    enum status status;

    if (tracer == NULL ||
        !span_continue(&span, tracer, SPAN_INTERNAL,
                       traceparent_get(d->command->metadata, parent)))
        return run(d, diag);
    command = arena_alloc(&a->arena, sizeof(*command));
    *command = *d->command;
    command->metadata = traceparent_set(command->metadata,
                                        text_of(span.traceparent),
                                        a->options.payload_limit, &a->arena);
    d->command = command;
    status = run(d, diag);
    span_text(&span, "moontide.command", command->name);
    span_text(&span, "moontide.key", command->id);
    if (status == STATUS_OK)
        span_text(&span, "moontide.outcome",
                  text_of(d->outcome->rejected ? "rejected" : "accepted"));
    else
        error = status == STATUS_FAILED ? d->failure->reason : diag->message;
    span_end(&span, "command", d->declaration->name, error);
    return status;
}

const struct declaration *
aggregates_find(const struct aggregates *a,
                const struct aggregate_command *command)
{
    const struct declaration *found = NULL;
    struct diag unseen;

    return aggregate_find_for(a->options.declarations, a->options.count,
                              command, &found, &unseen) == STATUS_OK
               ? found
               : NULL;
}

void aggregates_reset(struct aggregates *aggregates)
{
    arena_reset(&aggregates->arena);
    aggregates->now_us = 0;
    aggregates->new_tags = NULL;
    aggregates->nnew_tags = 0;
}

struct arena aggregates_detach(struct aggregates *aggregates)
{
    const struct arena arena = aggregates->arena;

    aggregates->arena = ARENA_EMPTY;
    aggregates_reset(aggregates);
    return arena;
}

/* A conflict or a void result is not reported, because the command runs again.
 */
static enum status report(const struct dispatch *d, enum status status,
                          const struct diag *diag)
{
    const struct aggregates_options *options = &d->aggregates->options;
    struct handler_decided decided = {.db = d->db,
                                      .effects = options->effects,
                                      .command = d->command,
                                      .outcome = d->outcome,
                                      .decision = &d->decision};

    if (options->handler.ops->decided == NULL || d->needs_stored ||
        status == STATUS_CONFLICT)
        return status;
    if (status != STATUS_OK)
        decided.error = status == STATUS_FAILED && d->failure->reason[0] != '\0'
                            ? d->failure->reason
                            : diag->message;
    options->handler.ops->decided(options->handler.code, &decided);
    return status;
}

enum status aggregate_decide(struct aggregates *aggregates, struct db *db,
                             const struct aggregate_command *command,
                             struct aggregate_outcome *outcome,
                             struct failure *failure,
                             struct dispatch **dispatch, struct diag *diag)
{
    const struct aggregates_options *options = &aggregates->options;
    struct dispatch *d = arena_alloc(&aggregates->arena, sizeof(*d));
    bool done = false;
    enum status status;

    if (aggregates->now_us == 0)
        aggregates->now_us = clock_now(options->clock);
    *d = (struct dispatch){
        .aggregates = aggregates,
        .db = db,
        .command = command,
        .now_us = aggregates->now_us,
        .last = -1,
        .outcome = outcome,
        .failure = failure,
    };
    *dispatch = d;
    d->id = command->has_command_id ? command->command_id
                                    : uuid_v7(options->ids, d->now_us);
    *outcome = (struct aggregate_outcome){
        .command_id = d->id,
        .version = -1,
        .snapshot = -1,
    };
    status = aggregate_find_for(options->declarations, options->count, command,
                                &d->declaration, diag);
    if (d->declaration == NULL)
        return status;
    status = check_command(d, diag);
    if (status == STATUS_OK && command->has_command_id && !command->fresh_id)
        status = aggregate_result_find(d, &done, diag);
    if (status == STATUS_OK && !done)
        status = run_traced(d, diag);
    return report(d, status, diag);
}
