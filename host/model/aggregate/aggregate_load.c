/*
 * Builds an aggregate's state from its latest snapshot and the later events.
 *
 * Invariant: the state equals that of applying the stream's events up to
 * d->last in order. A snapshot is ignored if it cannot be decoded, if its last
 * event is missing, or if another version of `initial`, `apply` or their
 * dependencies ("other code") wrote it. A snapshot of other code is still used,
 * with a warning, if its last event exists but earlier ones were deleted.
 * Snapshots derived from it count as other code too.
 *
 * Example: A-7 has events 0 to 99 and a snapshot at 59. The read starts at 59,
 * to prove that this event exists, and applies 60 to 99. If a restore has cut
 * the stream back to 49, the load starts again at 0. Trusting the snapshot
 * would count ten deposits that no longer exist.
 *
 * If the aggregate can close its streams (`closes`), applying stops at a
 * missing event. That is an error in an open stream, and normal in a closed
 * one, which may have been archived. Other aggregates ignore gaps.
 */
#include "model/aggregate/aggregate_parts.h"

#include "base/sizes.h"
#include "engine/rows/release_row.h"
#include "model/aggregate/snapshot.h"
#include "model/tags/tag_selection.h"
#include "store/topic/events/event_stream.h"

#include <inttypes.h>

struct handler_call aggregate_call_of(const struct dispatch *d,
                                      const struct message *message)
{
    return (struct handler_call){
        .declaration = d->declaration,
        .message = message,
        .key = d->command->id,
        .attempt = 1,
        .query = d->selection != NULL ? &d->selection->query : NULL,
        .charged = d->command->charged,
    };
}

struct text aggregate_args(const struct dispatch *d)
{
    return d->command->args.data != NULL ? d->command->args
                                         : TEXT_LITERAL("{}");
}

/* A placeholder message for calls that have a command but no event. */
struct message aggregate_command_message(const struct dispatch *d)
{
    return (struct message){
        .id = d->id,
        .key = d->command->id,
        .type = d->command->name,
        .occurred_at = d->now_us,
        .aggregate_type = text_of(d->declaration->name),
        .aggregate_id = d->command->id,
        .sequence = MESSAGE_NO_SEQUENCE,
    };
}

struct snapshot_of aggregate_snapshot_of(const struct declaration *declaration,
                                         struct text id)
{
    return (struct snapshot_of){
        .aggregate_type = text_of(declaration->name),
        .aggregate_id = id,
        .version = declaration->snapshot_version,
        .code_digest = text_of(declaration->state_reach),
    };
}

static struct snapshot_of snapshot_of(const struct dispatch *d)
{
    struct snapshot_of of = aggregate_snapshot_of(d->declaration,
                                                  d->command->id);

    /* A snapshot that derives from an outdated one is outdated too. */
    if (d->outdated)
        of.code_digest = TEXT_NONE;
    return of;
}

static void log_snapshot(const struct dispatch *d, int64_t sequence,
                         const char *what, const char *why)
{
    const struct log_about about = {.consumer = d->declaration->name};

    log_write(d->aggregates->options.log, LOG_WARN, &about,
              "the snapshot of %.*s at sequence number %" PRId64 " %s: %s",
              TEXT_ARGS(d->command->id), sequence, what, why);
}

static void log_unused(const struct dispatch *d,
                       const struct snapshot *snapshot, const char *why)
{
    log_snapshot(d, snapshot->sequence,
                 "is not used and all events are read instead", why);
}

static enum status read_stored(struct dispatch *d, int64_t from,
                               struct message **messages, size_t *count,
                               struct diag *diag)
{
    struct aggregates *a = d->aggregates;

    arena_reset(&a->page);
    return event_stream_read(
        a->options.store, d->db, text_of(d->declaration->name), d->command->id,
        from, SIZE(AGGREGATE_PAGE_EVENTS), &a->page, messages, count, diag);
}

static enum status read_page(struct dispatch *d, int64_t from,
                             struct message **messages, size_t *count,
                             struct diag *diag)
{
    const struct event_stream *stream = d->command->preloaded;
    size_t at = 0;

    if (stream == NULL)
        return read_stored(d, from, messages, count, diag);
    d->needs_stored |= from < stream->from;
    while (at < stream->count && stream->messages[at].sequence < from)
        at++;
    *count = stream->count - at < SIZE(AGGREGATE_PAGE_EVENTS)
                 ? stream->count - at
                 : SIZE(AGGREGATE_PAGE_EVENTS);
    *messages = *count > 0 ? stream->messages + at : NULL;
    return d->needs_stored ? STATUS_FAILED : STATUS_OK;
}

/* A snapshot of other code is kept only if some of its events are gone. */
static enum status drop_if_replaceable(struct dispatch *d,
                                       struct snapshot *snapshot,
                                       struct diag *diag)
{
    size_t count = SIZE(AGGREGATE_PAGE_EVENTS);
    int64_t next = 0;
    bool whole = true;

    while (whole && next <= snapshot->sequence &&
           count == SIZE(AGGREGATE_PAGE_EVENTS)) {
        struct message *messages;
        enum status status = read_page(d, next, &messages, &count, diag);

        if (status != STATUS_OK)
            return status;
        for (size_t i = 0; whole && i < count && next <= snapshot->sequence;
             i++)
            whole = messages[i].sequence == next++;
    }
    snapshot->found = !whole;
    if (!whole)
        log_snapshot(d, snapshot->sequence, "may be out of date",
                     "other code or an earlier release stored it, but it is "
                     "used because events of its stream were deleted; restore "
                     "them, or raise snapshot.version to do without them");
    return STATUS_OK;
}

/* Fills the slot from the latest snapshot. *snapshot says whether a usable one
 * was found. */
static enum status begin_with_snapshot(struct dispatch *d,
                                       struct snapshot *snapshot,
                                       struct diag *diag)
{
    struct aggregates *a = d->aggregates;
    const struct handler *handler = &a->options.handler;
    const struct message message = aggregate_command_message(d);
    const struct handler_call call = aggregate_call_of(d, &message);
    const struct snapshot_of of = snapshot_of(d);
    struct failure failure;
    enum status status = STATUS_OK;

    *snapshot = (struct snapshot){.found = false};
    if (d->command->snapshot != NULL)
        *snapshot = *d->command->snapshot;
    else if (d->declaration->snapshot_every > 0 &&
             d->command->preloaded == NULL)
        status = snapshot_read(a->snapshots, d->db, &of, &a->arena, snapshot,
                               diag);
    if (status != STATUS_OK || !snapshot->found)
        return status;
    if (snapshot->other_code)
        status = drop_if_replaceable(d, snapshot, diag);
    if (status != STATUS_OK || !snapshot->found)
        return status;
    status = handler->ops->state_decode(handler->code, &call, AGGREGATE_SLOT,
                                        snapshot->state, &failure);
    if (status != STATUS_FAILED)
        return status;
    log_unused(d, snapshot, failure.reason);
    snapshot->found = false;
    return STATUS_OK;
}

enum status aggregate_restart(struct dispatch *d)
{
    const struct handler *handler = &d->aggregates->options.handler;
    const struct message message = aggregate_command_message(d);
    const struct handler_call call = aggregate_call_of(d, &message);

    d->last = -1;
    return handler->ops->state_initial(handler->code, &call, AGGREGATE_SLOT,
                                       d->failure);
}

enum status aggregate_apply(struct dispatch *d, const struct message *message)
{
    const struct handler *handler = &d->aggregates->options.handler;
    struct handler_call call = aggregate_call_of(d, message);

    call.needs_stored = message->position == AGGREGATE_UNSTORED
                            ? &d->needs_stored
                            : NULL;
    return handler->ops->apply_event(handler->code, &call, AGGREGATE_SLOT,
                                     d->failure);
}

/* Adds the stored event to the failure, to help the user fix the script. */
static void name_event(const struct dispatch *d, const struct message *message)
{
    failure_add(d->failure,
                "; at event %" PRId64 " of %s " TEXT_FORMAT ": " TEXT_FORMAT
                ", revision %d, position %" PRId64,
                message->sequence, d->declaration->name,
                TEXT_ARGS(d->command->id), TEXT_ARGS(message->type),
                message->revision, message->position);
}

/* The current release may have written the event, so a handler of a former
 * release waits for its worker's switch. */
static enum status explain_failure(const struct dispatch *d,
                                   const struct message *message,
                                   struct diag *diag)
{
    const struct aggregates_options *options = &d->aggregates->options;
    struct release_head head = {.current.number = 0};
    enum status status = STATUS_OK;

    name_event(d, message);
    if (options->effects != NULL)
        status = release_read_head(
            &(struct releases){d->db, options->application}, &head, diag);
    if (head.current.number > 0 &&
        strcmp(head.current.digest, options->release) != 0) {
        failure_add(d->failure, "; another release was deployed meanwhile");
        d->failure->waits = true;
    }
    return status == STATUS_OK ? STATUS_FAILED : status;
}

/* Applies the stream's events, starting at sequence number `from`. */
static enum status apply_stream(struct dispatch *d, int64_t from,
                                const struct snapshot *snapshot, bool *ahead,
                                struct diag *diag)
{
    struct message *messages;
    size_t count;

    *ahead = false;
    do {
        enum status status = read_page(d, from, &messages, &count, diag);

        if (status != STATUS_OK)
            return status;
        for (size_t i = 0; i < count; i++) {
            d->closed = text_equal(messages[i].type,
                                   TEXT_LITERAL(MESSAGE_CLOSED));
            if (snapshot->found && messages[i].sequence == snapshot->sequence) {
                d->last = snapshot->sequence;
                continue; /* already in the snapshot */
            }
            if (snapshot->found && d->last < 0)
                break;
            /* `apply` may fail on the remains of an archived stream. */
            d->has_gap |= d->declaration->closes &&
                          messages[i].sequence != d->last + 1;
            if (!d->has_gap)
                status = aggregate_apply(d, &messages[i]);
            if (status == STATUS_FAILED)
                status = explain_failure(d, &messages[i], diag);
            if (status != STATUS_OK)
                return status;
            d->last = messages[i].sequence;
            d->outcome->loaded++;
        }
        /* a snapshot whose last event is missing does not belong to this
         * stream */
        *ahead = snapshot->found && d->last < 0;
        from = d->last + 1;
    } while (count == SIZE(AGGREGATE_PAGE_EVENTS) && !*ahead);
    if (!d->has_gap || d->closed)
        return STATUS_OK;
    failure_set(d->failure, false, "state",
                "events were deleted from the open stream %s " TEXT_FORMAT
                "; restore them from a backup",
                d->declaration->name, TEXT_ARGS(d->command->id));
    return STATUS_FAILED;
}

static enum status load_exact(struct dispatch *d, struct diag *diag)
{
    struct snapshot snapshot;
    bool ahead = false;
    enum status status;

    d->outdated = false;
    status = begin_with_snapshot(d, &snapshot, diag);
    d->last = -1;
    d->outcome->loaded = 0;
    if (status == STATUS_OK && snapshot.found) {
        status = apply_stream(d, snapshot.sequence, &snapshot, &ahead, diag);
        if (status == STATUS_OK && ahead) {
            log_unused(d, &snapshot, "the stream has no such event");
            snapshot.found = false;
        }
    }
    d->outdated = snapshot.found && snapshot.other_code;
    d->outcome->snapshot = snapshot.found ? snapshot.sequence : -1;
    if (status != STATUS_OK || snapshot.found)
        return status;
    status = aggregate_restart(d);
    if (status == STATUS_OK)
        status = apply_stream(d, 0, &snapshot, &ahead, diag);
    return status;
}

/* `strict` turns UUID arguments to lower case, but a client may have named the
 * stream in capitals. An id without a stream therefore uses its twin: the same
 * UUID in the other letter case. */
enum status aggregate_load(struct dispatch *d, struct diag *diag)
{
    struct aggregates *a = d->aggregates;
    const struct text id = d->command->id;
    struct aggregate_command *moved;
    char twin[UUID_TEXT_LEN + 1];
    int64_t end = -1;
    enum status status = load_exact(d, diag);

    /* Only ids in capitals pay for the search for existing twins. */
    if (status != STATUS_OK || !a->options.strict || d->command->lacks_twin ||
        !uuid_twin(id, twin) ||
        (d->last >= 0 && memcmp(twin, id.data, id.len) < 0))
        return status;
    status = event_stream_ends(a->options.store, d->db,
                               text_of(d->declaration->name),
                               &(struct text){twin, id.len}, 1, &end, diag);
    if (status != STATUS_OK || end < 0)
        return status;
    if (d->last >= 0) {
        log_write(a->options.log, LOG_WARN,
                  &(struct log_about){.consumer = d->declaration->name},
                  "the streams " TEXT_FORMAT
                  " and %s have one UUID, and stay separate",
                  TEXT_ARGS(id), twin);
        return STATUS_OK;
    }
    d->needs_stored = d->command->preloaded != NULL;
    if (d->needs_stored)
        return STATUS_FAILED;
    moved = arena_alloc(&a->arena, sizeof(*moved));
    *moved = *d->command;
    moved->id = arena_copy(&a->arena, text_of(twin));
    d->command = moved;
    return load_exact(d, diag);
}

enum status aggregate_take_snapshot(struct dispatch *d)
{
    struct aggregates *a = d->aggregates;
    const struct handler *handler = &a->options.handler;
    const struct message message = aggregate_command_message(d);
    const struct handler_call call = aggregate_call_of(d, &message);
    struct failure failure;
    enum status status;

    if (d->declaration->snapshot_every == 0 ||
        d->last - d->outcome->snapshot < d->declaration->snapshot_every)
        return STATUS_OK;
    buffer_clear(&a->json);
    status = handler->ops->state_encode(handler->code, &call, AGGREGATE_SLOT,
                                        &a->json, NULL, &a->arena, &failure);
    if (status == STATUS_FAILED) {
        log_snapshot(d, d->last,
                     "cannot be stored, so each load reads more events",
                     failure.reason);
        return STATUS_OK;
    }
    if (status != STATUS_OK)
        return status;
    d->snapshot = (struct snapshot){
        .found = true,
        .sequence = d->last,
        .state = arena_copy(&a->arena, buffer_text(&a->json)),
    };
    return STATUS_OK;
}

enum status aggregate_keep_snapshot(struct dispatch *d, struct diag *diag)
{
    struct aggregates *a = d->aggregates;
    const struct snapshot_of of = snapshot_of(d);

    if (!d->snapshot.found)
        return STATUS_OK;
    return snapshot_write(a->snapshots, d->db, &of, &d->snapshot,
                          uuid_v7(a->options.ids, d->now_us), d->now_us,
                          &a->arena, diag);
}

enum status aggregate_moved(struct dispatch *d, bool *moved, struct diag *diag)
{
    struct message *messages;
    size_t count;
    enum status status = read_stored(d, d->last + 1, &messages, &count, diag);

    *moved = status == STATUS_OK && count > 0;
    return status;
}
