/*
 * Stores the outcomes of commands that have an id, and returns them to retries.
 *
 * Invariant: an outcome commits with its events, under the command id as a
 * unique key. While that row is kept, the id cannot take effect again. It is
 * refused for another command or stream, and with `strict` for other arguments.
 *
 * Example: `withdraw` appends event 5 to A-7, but the reply is lost. The client
 * sends the same id again. The row refers to event 5, which is read back and
 * returned as `repeated`, so the money is withdrawn once. If both requests run
 * at once, one conflicts, and finds the row when it is repeated. Rejections are
 * stored too, so a retry stays rejected even after a deposit.
 */
#include "model/aggregate/aggregate_parts.h"

#include "base/json.h"
#include "base/json_member.h"
#include "base/refusal.h"
#include "engine/rows/deadline.h"
#include "model/aggregate/command_digest.h"
#include "model/aggregate/command_results.h"
#include "store/topic/events/event_stream.h"

#include <inttypes.h>

/* After a rename, a new id would run the command twice. */
#define REUSED_ADVICE                                                          \
    "if this is a retry under another name, the command has run and must not " \
    "be sent again; otherwise use a new id"

/* A result is kept as {"rejected":{"reason":...,"details":...}} or
 * {"version":n,"events":{"0":{...}}}, with each event as
 * {"aggregate_type","aggregate_id","sequence"}. */

static void write_rejected(struct buffer *out,
                           const struct aggregate_outcome *outcome)
{
    bool first = true;

    buffer_append_string(out, "{\"rejected\":{");
    json_member_text(out, &first, "reason", outcome->reason);
    if (outcome->details.data != NULL) {
        json_member_raw(out, &first, "details", outcome->details);
    }
    buffer_append_string(out, "}}");
}

static void write_accepted(struct buffer *out,
                           const struct aggregate_outcome *outcome)
{
    buffer_printf(out, "{\"version\":%" PRId64 ",\"events\":{",
                  outcome->version);
    for (size_t i = 0; i < outcome->nevents; i++) {
        const struct aggregate_event *event = &outcome->events[i];

        buffer_printf(out, "%s\"%zu\":", i > 0 ? "," : "", i);
        command_result_print_event(event->aggregate_type, event->aggregate_id,
                                   event->sequence, out);
    }
    buffer_append_string(out, "}}");
}

static struct text digest_of(const struct dispatch *d)
{
    const struct declaration *declaration = d->declaration;
    const struct declaration_field *declared = NULL;
    char digest[DIGEST_LEN + 1];

    for (size_t i = 0; i < declaration->ncommands; i++)
        if (text_equal(declaration->commands[i], d->command->name))
            declared = &declaration->arguments[i];
    command_digest_compute(&d->id, declared, aggregate_args(d), digest);
    return arena_copy(&d->aggregates->arena, text_of(digest));
}

static struct command_result result_of(const struct dispatch *d)
{
    struct aggregates *a = d->aggregates;

    buffer_clear(&a->json);
    if (d->outcome->rejected)
        write_rejected(&a->json, d->outcome);
    else
        write_accepted(&a->json, d->outcome);
    return (struct command_result){
        .id = d->id,
        .aggregate_type = text_of(d->declaration->name),
        .aggregate_id = d->command->id,
        .name = d->command->name,
        .outcome = arena_copy(&a->arena, buffer_text(&a->json)),
        .digest = a->options.strict ? digest_of(d) : TEXT_NONE,
    };
}

/* REFUSED if the stored result belongs to other arguments. */
static enum status check_digest(const struct dispatch *d, struct text stored,
                                struct diag *diag)
{
    char id[UUID_TEXT_LEN + 1];

    if (stored.data == NULL || text_equal(stored, digest_of(d)))
        return STATUS_OK;
    uuid_format(&d->id, id);
    diag_set(diag, STATUS_REFUSED,
             "command id %s was used with other arguments already; use a new "
             "id for each command",
             id);
    return refusal_set(diag, REFUSAL_ID);
}

enum status aggregate_result_keep(struct dispatch **all, size_t count,
                                  struct diag *diag)
{
    struct aggregates *a = all[0]->aggregates;
    struct command_result *results = arena_alloc(&a->arena,
                                                 count * sizeof(*results));
    size_t kept = 0;
    int64_t now; /* retention uses the database's clock */
    enum status status;

    for (size_t i = 0; i < count; i++)
        if (all[i]->command->has_command_id)
            results[kept++] = result_of(all[i]);
    if (kept == 0)
        return STATUS_OK;
    status = deadline_clock(all[0]->db, a->options.clock, &now, diag);
    if (status == STATUS_OK)
        status = command_result_write(all[0]->db, a->options.names, results,
                                      kept, now, &a->arena, diag);
    return status;
}

static bool member(struct json_value object, const char *name,
                   struct json_value *value)
{
    return json_find(object, text_of(name), value);
}

static struct text member_text(struct arena *arena, struct json_value object,
                               const char *name)
{
    struct buffer text = BUFFER_EMPTY;
    struct json_value value;
    struct text kept;

    if (!member(object, name, &value) || value.kind != JSON_STRING)
        return TEXT_NONE;
    json_decode_string(value, &text);
    kept = arena_copy(arena, buffer_text(&text));
    buffer_free(&text);
    return kept;
}

static enum status reread_event(struct dispatch *d, struct json_value place,
                                struct aggregate_event *event,
                                struct diag *diag)
{
    struct aggregates *a = d->aggregates;
    struct json_value value;
    struct message *message;
    size_t count;
    enum status status;

    *event = (struct aggregate_event){
        .aggregate_type = member_text(&a->arena, place, "aggregate_type"),
        .aggregate_id = member_text(&a->arena, place, "aggregate_id"),
    };
    if (!member(place, "sequence", &value) ||
        !json_decode_int64(value, &event->sequence))
        return diag_set(diag, STATUS_PERMANENT,
                        "the result of a command cannot be read");
    status = event_stream_read(a->options.store, d->db, event->aggregate_type,
                               event->aggregate_id, event->sequence, 1,
                               &a->arena, &message, &count, diag);
    if (status != STATUS_OK)
        return status;
    if (count == 0 || message->sequence != event->sequence)
        return diag_set(diag, STATUS_PERMANENT,
                        "an event of a completed command is missing");
    event->id = message->id;
    event->type = message->type;
    event->revision = message->revision;
    event->payload = message->payload;
    event->metadata = message->metadata;
    event->occurred_at = message->occurred_at;
    event->position = message->position;
    return STATUS_OK;
}

static enum status take_accepted(struct dispatch *d, struct json_value document,
                                 struct diag *diag)
{
    struct json_value events, value;
    struct json_members members;
    struct aggregate_event *list = NULL;
    size_t count = 0;

    if (member(document, "version", &value))
        (void)json_decode_int64(value, &d->outcome->version);
    if (!member(document, "events", &events) || events.kind != JSON_OBJECT)
        return diag_set(diag, STATUS_PERMANENT,
                        "the result of a command cannot be read");
    members = json_members_of(events);
    while (json_items_next(&members, &value)) {
        enum status status;

        list = arena_grow(&d->aggregates->arena, list, count, sizeof(*list));
        status = reread_event(d, value, &list[count++], diag);
        if (status != STATUS_OK)
            return status;
    }
    d->outcome->events = list;
    d->outcome->nevents = count;
    return STATUS_OK;
}

/* The first run of the command may have used the id in the other letter case.
 */
static bool is_target(const struct dispatch *d, struct text id)
{
    char twin[UUID_TEXT_LEN + 1];

    return text_equal(id, d->command->id) ||
           (d->aggregates->options.strict && uuid_twin(d->command->id, twin) &&
            text_equal(id, text_of(twin)));
}

enum status aggregate_result_find(struct dispatch *d, bool *done,
                                  struct diag *diag)
{
    struct aggregates *a = d->aggregates;
    struct command_result result = {.id = d->id};
    struct json_value document, rejected, details;
    char id[UUID_TEXT_LEN + 1];
    enum status status;

    *done = false;
    status = command_result_read(d->db, &a->arena, &result, diag);
    if (status != STATUS_OK || result.outcome.data == NULL)
        return status;
    if (!text_equal(result.aggregate_type, text_of(d->declaration->name)) ||
        !is_target(d, result.aggregate_id) ||
        !text_equal(result.name, d->command->name)) {
        const struct aggregate_command decision = aggregate_decision(
            result.aggregate_type);

        uuid_format(&d->id, id);
        if (text_equal(result.aggregate_id, decision.id) &&
            text_equal(result.name, decision.name))
            diag_set(diag, STATUS_REFUSED,
                     "command id %s was used for the decision '" TEXT_FORMAT
                     "' already; " REUSED_ADVICE,
                     id, TEXT_ARGS(result.aggregate_type));
        else
            diag_set(
                diag, STATUS_REFUSED,
                "command id %s was used for '" TEXT_FORMAT "' of " TEXT_FORMAT
                " \"" TEXT_FORMAT "\" already; " REUSED_ADVICE,
                id, TEXT_ARGS(result.name), TEXT_ARGS(result.aggregate_type),
                TEXT_ARGS(result.aggregate_id));
        return refusal_set(diag, REFUSAL_ID);
    }
    if (a->options.strict)
        status = check_digest(d, result.digest, diag);
    if (status != STATUS_OK)
        return status;
    *done = d->outcome->repeated = true;
    document = json_first(result.outcome);
    if (!member(document, "rejected", &rejected))
        return take_accepted(d, document, diag);
    d->outcome->rejected = true;
    d->outcome->reason = member_text(&a->arena, rejected, "reason");
    if (member(rejected, "details", &details))
        d->outcome->details = details.raw;
    return STATUS_OK;
}
