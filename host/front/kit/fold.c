#include "front/kit/fold.h"

#include "base/json.h"
#include "base/map.h"
#include "base/memory.h"
#include "front/kit/fold_unique.h"
#include "model/empty_lists.h"
#include "script/vm/probe.h"
#include "store/topic/previous_messages.h"

#include <inttypes.h>

struct fold_key {
    struct text key;
    bool present;
    const struct message *last; /* newest message applied to this key */
};

struct fold {
    struct handler handler;
    const struct declaration *declaration;
    struct arena arena;
    struct map slots; /* key -> index in keys */
    struct fold_key *keys;
    size_t nkeys, capacity;
    /* the current message and its keys */
    const struct message *message;
    struct text *pending;
    size_t npending, pending_capacity;
    struct fold_unique *unique; /* NULL if it is not enforced */
};

static enum status find(struct script *script, const char *name,
                        const struct declaration **declaration,
                        struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_declarations(script, &count);

    for (size_t i = 0; i < count; i++)
        if (strcmp(list[i].name, name) == 0) {
            *declaration = &list[i];
            if (list[i].kind == DECLARATION_PROJECTION)
                return STATUS_OK;
            return diag_set(diag, STATUS_USAGE,
                            "'%s' keeps no state: check it with a host", name);
        }
    return diag_set(diag, STATUS_USAGE, "no file declares a projection '%s'",
                    name);
}

static void take_key(void *arg, struct text key)
{
    struct fold *fold = arg;

    if (fold->npending == fold->pending_capacity) {
        fold->pending_capacity = 2 * fold->npending + 8;
        fold->pending = mem_grow(fold->pending, fold->pending_capacity,
                                 sizeof(*fold->pending));
    }
    fold->pending[fold->npending++] = arena_copy(&fold->arena, key);
}

static struct handler_call
call_of(const struct fold *fold, const struct message *message, struct text key)
{
    return (struct handler_call){
        .declaration = fold->declaration,
        .message = message,
        .key = key,
        .attempt = 1,
    };
}

static size_t slot_of(struct fold *fold, struct text key)
{
    bool added;
    int64_t slot = map_put(&fold->slots, key, (int64_t)fold->nkeys, &added);

    if (!added)
        return (size_t)slot;
    if (fold->nkeys == fold->capacity) {
        fold->capacity = 2 * fold->nkeys + 16;
        fold->keys = mem_grow(fold->keys, fold->capacity, sizeof(*fold->keys));
    }
    fold->keys[fold->nkeys] = (struct fold_key){.key = key};
    return fold->nkeys++;
}

static enum status apply(struct fold *fold, struct text key,
                         struct failure *failure, struct diag *diag)
{
    const struct handler_ops *ops = fold->handler.ops;
    const struct handler_call call = call_of(fold, fold->message, key);
    size_t slot = slot_of(fold, key);
    enum handler_outcome outcome;
    enum status status = STATUS_OK;

    if (!fold->keys[slot].present)
        status = ops->state_initial(fold->handler.code, &call, slot, failure);
    if (status == STATUS_OK)
        status = ops->apply_state(fold->handler.code, &call, slot, &outcome,
                                  failure, diag);
    if (status != STATUS_OK)
        return status;
    if (outcome == HANDLER_UNTOUCHED)
        return STATUS_OK;
    fold->keys[slot].present = outcome == HANDLER_CHANGED;
    fold->keys[slot].last = fold->message;
    return STATUS_OK;
}

static bool wanted(const struct declaration *d, const struct message *m)
{
    bool aggregate = d->naggregates == 0;

    for (size_t i = 0; !aggregate && i < d->naggregates; i++)
        aggregate = text_equal(d->aggregates[i], m->aggregate_type);
    return aggregate && declaration_reads(d, m->type);
}

/* A state that does not fit its fields has no values yet. The end of the fold
 * reports it. */
static void note_unique(struct fold *fold, size_t slot)
{
    const struct fold_key *k = &fold->keys[slot];
    const struct handler_call call = call_of(fold, k->last, k->key);
    struct arena arena = ARENA_EMPTY;
    struct db_value *fields = arena_alloc(
        &arena, (fold->declaration->nfields + 1) * sizeof(*fields));
    struct buffer json = BUFFER_EMPTY;
    struct failure ignored;
    const bool fits = k->present && fold->handler.ops->state_encode(
                                        fold->handler.code, &call, slot, &json,
                                        fields, &arena, &ignored) == STATUS_OK;

    fold_unique_set(fold->unique, fold->declaration, slot,
                    fits ? fields : NULL);
    buffer_free(&json);
    arena_free(&arena);
}

static enum status check_unique(struct fold *fold, struct failure *failure)
{
    for (size_t i = 0; i < fold->npending; i++)
        note_unique(fold, slot_of(fold, fold->pending[i]));
    for (size_t i = 0; i < fold->npending; i++) {
        size_t holder;
        const char *field = fold_unique_take(fold->unique, fold->declaration,
                                             slot_of(fold, fold->pending[i]),
                                             &holder);

        if (field == NULL)
            continue;
        failure_set(failure, false, "unique",
                    "'%.*s' and '%.*s' have the same %s",
                    TEXT_ARGS(fold->keys[holder].key),
                    TEXT_ARGS(fold->pending[i]), field);
        return STATUS_FAILED;
    }
    return STATUS_OK;
}

static bool has_unique(const struct declaration *d)
{
    for (size_t i = 0; i < d->nfields; i++)
        if (d->fields[i].unique)
            return true;
    return false;
}

static enum status apply_message(struct fold *fold, struct diag *diag)
{
    const struct message *m = fold->message;
    const struct handler_call call = call_of(fold, m, TEXT_NONE);
    struct failure failure;
    enum status status = STATUS_OK;

    fold->npending = 0;
    if (fold->declaration->own_key)
        status = fold->handler.ops->keys(fold->handler.code, &call, take_key,
                                         fold, &failure);
    else if (m->key.data != NULL)
        take_key(fold, m->key);
    for (size_t i = 0; status == STATUS_OK && i < fold->npending; i++)
        status = apply(fold, fold->pending[i], &failure, diag);
    if (status == STATUS_OK && fold->unique != NULL)
        status = check_unique(fold, &failure);
    if (status == STATUS_FAILED)
        return diag_set(diag, STATUS_FAILED, "message %" PRId64 " (%.*s): %s",
                        m->position, TEXT_ARGS(m->type), failure.reason);
    return status;
}

static enum status give(struct fold *fold, fold_fn fn, void *arg,
                        struct diag *diag)
{
    struct db_value *fields = mem_alloc((fold->declaration->nfields + 1) *
                                        sizeof(*fields));
    struct buffer json = BUFFER_EMPTY;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < fold->nkeys; i++) {
        const struct fold_key *k = &fold->keys[i];
        struct handler_call call;
        struct failure failure;

        if (!k->present)
            continue;
        call = call_of(fold, k->last, k->key);
        buffer_clear(&json);
        status = fold->handler.ops->state_encode(fold->handler.code, &call, i,
                                                 &json, fields, &fold->arena,
                                                 &failure);
        if (status == STATUS_OK)
            status = fn(arg, k->key, buffer_text(&json), diag);
        else if (status == STATUS_FAILED)
            diag_set(diag, status, "state of '%.*s': %s", TEXT_ARGS(k->key),
                     failure.reason);
    }
    buffer_free(&json);
    mem_free(fields);
    return status;
}

/* Runs one pass over the messages, and passes the read models to `fn`. */
static enum status run_pass(struct fold *fold, const struct message *messages,
                            size_t count, fold_fn fn, void *arg,
                            struct diag *diag)
{
    enum status status = STATUS_OK;

    map_clear(&fold->slots);
    fold->nkeys = 0;
    arena_reset(&fold->arena);
    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        if (!wanted(fold->declaration, &messages[i]))
            continue;
        fold->message = &messages[i];
        status = apply_message(fold, diag);
    }
    if (status == STATUS_OK)
        status = give(fold, fn, arg, diag);
    fold->handler.ops->batch_end(fold->handler.code);
    return status;
}

static enum status remember(void *arg, struct text key, struct text state,
                            struct diag *diag)
{
    struct buffer *out = arg;

    (void)diag;
    json_write_string(out, key);
    buffer_append_text(out, state);
    return STATUS_OK;
}

/* Returns the message that the event would become if it were appended at index
 * `i`. */
static struct message message_of(const struct append_event *event, size_t i)
{
    return (struct message){
        .position = (int64_t)i + 1,
        .id = event->id,
        .key = event->aggregate_id,
        .type = event->type,
        .revision = event->revision,
        .payload = event->payload,
        .metadata = event->metadata,
        .occurred_at = event->occurred_at,
        .aggregate_type = event->aggregate_type,
        .aggregate_id = event->aggregate_id,
        .sequence = event->expect == APPEND_AT ? event->expected + 1 : -1,
    };
}

/* Links each message to the first of the given events of its stream, and
 * numbers it within the stream. Returns the first events, which the caller
 * frees. */
static struct first_event *link_firsts(struct message *messages, size_t count)
{
    struct first_event *firsts = mem_alloc((count + 1) * sizeof(*firsts));
    struct arena arena = ARENA_EMPTY;
    int64_t *next = arena_alloc_zero(&arena, (count + 1) * sizeof(*next));
    struct map streams = MAP_EMPTY;
    struct buffer name = BUFFER_EMPTY;

    for (size_t i = 0; i < count; i++) {
        struct message *m = &messages[i];
        int64_t first;
        bool added;

        firsts[i] = (struct first_event){m->type, m->payload, m->revision,
                                         m->id};
        buffer_clear(&name);
        buffer_append_text(&name, m->aggregate_type);
        buffer_append_char(&name, '\0');
        buffer_append_text(&name, m->aggregate_id);
        first = map_put(&streams, arena_copy(&arena, buffer_text(&name)),
                        (int64_t)i, &added);
        m->first = &firsts[first];
        if (m->sequence < 0)
            m->sequence = next[first];
        next[first] = m->sequence + 1;
    }
    buffer_free(&name);
    map_free(&streams);
    arena_free(&arena);
    return firsts;
}

enum status fold_messages(const struct script_options *options,
                          const char *projection, struct append_event *events,
                          size_t count, fold_fn fn, void *arg,
                          struct diag *diag)
{
    struct fold fold = {.arena = ARENA_EMPTY};
    struct buffer first = BUFFER_EMPTY, second = BUFFER_EMPTY;
    struct fold_unique unique = {.nslots = 0};
    struct message *messages;
    struct first_event *firsts;
    struct script *script;
    size_t bad;
    enum status status = script_open(options, &script, diag);

    if (status != STATUS_OK)
        return status;
    messages = mem_alloc((count + 1) * sizeof(*messages));
    fold.handler = script_handler(script);
    status = find(script, projection, &fold.declaration, diag);
    if (status == STATUS_OK) {
        empty_lists_fix_events(script_event_types(script), events, count,
                               &fold.arena);
        status = script_check_events(script, events, count, &bad, diag);
        if (status != STATUS_OK)
            diag_wrap(diag, "event %zu", bad + 1);
    }
    for (size_t i = 0; i < count; i++)
        messages[i] = message_of(&events[i], i);
    firsts = link_firsts(messages, count);
    (void)previous_messages_chain(messages, count, NULL);
    if (status == STATUS_OK && options->inputs.folds_unique &&
        has_unique(fold.declaration))
        fold.unique = &unique;
    if (status == STATUS_OK)
        status = run_pass(&fold, messages, count, remember, &first, diag);
    fold_unique_free(&unique);
    fold.unique = NULL;
    probe_mute(options->inputs.probe, true);
    if (status == STATUS_OK)
        status = run_pass(&fold, messages, count, remember, &second, diag);
    if (status == STATUS_OK &&
        !text_equal(buffer_text(&first), buffer_text(&second)))
        status = diag_set(diag, STATUS_FAILED,
                          "projection '%s' gives a different result when it "
                          "runs again: a handler changes a local of its file, "
                          "which outlives messages and rollbacks",
                          projection);
    if (status == STATUS_OK)
        status = run_pass(&fold, messages, count, fn, arg, diag);
    buffer_free(&first);
    buffer_free(&second);
    map_free(&fold.slots);
    mem_free(fold.keys);
    mem_free(fold.pending);
    mem_free(firsts);
    mem_free(messages);
    arena_free(&fold.arena);
    script_close(script);
    return status;
}
