#include "app/ops/read/op_history.h"

#include "app/ops/read/op_events.h"
#include "app/ops/read/op_read_models.h"
#include "app/ops/replay/state_diff.h"
#include "base/sizes.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>

#define AT_DOC "a position, an RFC 3339 time or an age like 2h"

/* clang-format off */
#define KEY_PARAMS                                                             \
    OP_PARAM_REQUIRED("projection", "the name of the projection"),             \
    OP_PARAM_REQUIRED("key", "the key of a read model"),                       \
    {.name = "partial", .type = OP_FLAG,                                       \
     .doc = "replay although part of the history was deleted"}
/* clang-format on */

static const struct op_param at_params[] = {
    KEY_PARAMS,
    {.name = "at", .required = true, .doc = AT_DOC},
    {.name = NULL},
};

static const struct op_param list_params[] = {
    KEY_PARAMS,
    {.name = "at", .doc = "end here: " AT_DOC},
    {.name = "after",
     .type = OP_INTEGER,
     .max = INT64_MAX,
     .doc = "start after this position"},
    {.name = "last",
     .type = OP_FLAG,
     .doc = "list the final entries instead of the first ones"},
    OP_PARAM_LIMIT,
    {.name = NULL},
};

static bool parse_position(const char *given, struct op_history *data)
{
    const char *colon = strrchr(given, ':');
    const char *digits = colon != NULL ? colon + 1 : given;
    char *end;

    /* A topic starts with a letter, and a malformed time with a digit. */
    if (digits[0] < '0' || digits[0] > '9' || (colon != NULL && given[0] < 'a'))
        return false;
    errno = 0;
    data->history.upto = strtoll(digits, &end, 10);
    if (colon != NULL)
        data->topic = (struct text){given, (size_t)(colon - given)};
    return *end == '\0' && errno == 0;
}

/* `clock` is NULL if the argument is only checked. */
static enum status parse_at(const char *given, const struct clock *clock,
                            struct op_history *data, struct diag *diag)
{
    const struct text text = text_of(given);
    struct key_history *h = &data->history;
    bool digits = given != NULL && strspn(given, "0123456789") == text.len;
    struct diag why = {.message = "it is not a position"};
    int64_t age;

    h->upto = h->until_us = INT64_MAX;
    if (given == NULL || parse_position(given, data))
        return STATUS_OK;
    h->upto = INT64_MAX;
    if (!digits && clock_parse_duration(text, &age, NULL) == STATUS_OK) {
        h->until_us = clock != NULL ? clock_now(clock) - age : 0;
        return STATUS_OK;
    }
    if (!digits && clock_parse(text, &h->until_us, &why) == STATUS_OK)
        return STATUS_OK;
    return diag_set(diag, STATUS_USAGE,
                    "--at takes a position like 42, a time like "
                    "2027-01-31T12:00:00Z or an age like 2h, not '%.100s': %s",
                    given, why.message);
}

static enum status check(struct op_call *call, struct diag *diag)
{
    struct op_history unused = {.count = 0};
    size_t len = text_utf8_length(text_of(op_text(call, "key")));

    if (len == 0 || len > MESSAGE_KEY_MAX)
        return diag_set(diag, STATUS_USAGE, "a key has 1 to %d characters",
                        MESSAGE_KEY_MAX);
    return parse_at(op_text(call, "at"), NULL, &unused, diag);
}

static void add_change(void *arg, struct text path, struct text before,
                       struct text after)
{
    struct op_history *data = arg;
    struct arena *arena = &data->history.call->arena;
    struct history_entry *entry = &data->entries[data->count - 1];

    entry->changes = arena_grow(arena, entry->changes, entry->nchanges,
                                sizeof(*entry->changes));
    entry->changes[entry->nchanges++] = (struct history_change){
        arena_copy(arena, path), arena_copy(arena, before),
        arena_copy(arena, after)};
}

static void change_members(struct result *r, const void *value)
{
    const struct history_change *change = value;

    result_text(r, "path", change->path);
    result_json(r, "before?", change->before);
    result_json(r, "after?", change->after);
}

static void entry_members(struct result *r, const void *value)
{
    const struct history_entry *entry = value;

    result_object(r, "event", &op_events_event, entry->message);
    result_string(r, "outcome", entry->outcome);
    result_bool(r, "pending", entry->pending);
    result_string(r, "status|null", entry->status);
    result_string(r, "reason|null", entry->reason);
    result_list(r, "changes", RESULT_OF(*entry->changes, change_members),
                entry->changes, entry->nchanges);
}

static const struct result_type entry_type = RESULT(NULL, struct history_entry,
                                                    entry_members);

/* A missing read model is compared as an empty one, so that its creation and
 * deletion list each member. */
static struct text or_empty(struct text state)
{
    return state.data != NULL ? state : TEXT_LITERAL("{}");
}

static bool take_step(void *arg, const struct history_step *step)
{
    struct op_history *data = arg;
    struct op_call *call = data->history.call;

    data->entries = arena_grow(&call->arena, data->entries, data->count,
                               sizeof(*data->entries));
    data->entries[data->count++] = (struct history_entry){
        .message = step->message,
        .position = step->message->position,
        .time_us = step->message->occurred_at,
        .type = arena_copy(&call->arena, step->message->type),
        .outcome = step->outcome,
        .status = step->status,
        .reason = arena_string(&call->arena, text_of(step->reason)),
        .pending = step->pending,
    };
    state_diff(or_empty(step->before), or_empty(step->after), add_change, data);
    result_add(&call->items, &entry_type, &data->entries[data->count - 1]);
    return (int64_t)data->count < op_integer(call, "limit") &&
           call->items.len < SIZE(HISTORY_PAGE_BYTES);
}

static enum status replay(struct op_call *call, struct op_history *data,
                          struct diag *diag)
{
    struct application *app = call->context.app;
    struct key_history *h = &data->history;
    enum status status = op_read_projection(
        app->script,
        op_read_current_name(app->script, op_text(call, "projection")),
        &h->declaration, diag);

    h->call = call;
    h->key = text_of(op_text(call, "key"));
    h->partial = op_flag(call, "partial");
    if (status == STATUS_OK)
        status = parse_at(op_text(call, "at"), &app->clock, data, diag);
    if (status != STATUS_OK)
        return status;
    if (data->topic.data != NULL && h->declaration->nsources == 1 &&
        !text_equal(data->topic, text_of(h->declaration->source)))
        return diag_set(diag, STATUS_USAGE,
                        "projection '%s' reads %s, not %.*s",
                        h->declaration->name, h->declaration->source,
                        TEXT_ARGS(data->topic));
    return key_history_read(h, diag);
}

static void at_members(struct result *r, const void *value)
{
    const struct key_history *h = &((const struct op_history *)value)->history;

    result_text(r, "key", h->key);
    result_json(r, "state", h->state);
    result_integer(r, "position", h->position);
    result_string(r, "topic",
                  h->declaration != NULL ? h->declaration->source : NULL);
    result_texts(r, "notes", h->notes.items, h->notes.count);
}

static void list_members(struct result *r, const void *value)
{
    const struct op_history *data = value;

    op_items(r, "entries", &entry_type);
    result_bool(r, "earlier", data->history.earlier);
    result_bool(r, "more", data->history.more);
    at_members(r, data);
}

static enum status run_at(struct op_call *call, struct diag *diag)
{
    struct op_history *data = op_data(call, sizeof(*data));
    const struct key_history *h = &data->history;
    enum status status;

    data->history.after = INT64_MAX;
    status = replay(call, data, diag);
    if (status != STATUS_OK)
        return status;
    call->missing = h->state.data == NULL;
    if (!call->missing)
        return STATUS_OK;
    diag_set(diag, STATUS_FAILED,
             "projection '%s' had no read model with the key '%.*s' at %.100s",
             h->declaration->name, TEXT_ARGS(h->key), op_text(call, "at"));
    if (h->position > 0)
        diag_append(diag, "; its history up to position %" PRId64 " shows why",
                    h->position);
    return STATUS_FAILED;
}

static enum status run_list(struct op_call *call, struct diag *diag)
{
    struct op_history *data = op_data(call, sizeof(*data));
    struct key_history *h = &data->history;

    h->after = op_integer(call, "after");
    h->last = op_flag(call, "last") ? op_integer(call, "limit") : 0;
    h->take = take_step;
    h->arg = data;
    return replay(call, data, diag);
}

const struct op op_history[] = {
    [OP_HISTORY_AT] =
        {.name = "read-models.at",
         .doc = "Compute a read model as it was at a position or time",
         .params = at_params,
         .needs = OP_SCRIPTS | OP_STOPPABLE,
         .check = check,
         .run = run_at,
         .result = RESULT_OF(struct op_history, at_members)},
    [OP_HISTORY_LIST] =
        {.name = "read-models.history",
         .doc = "List the events of a read model with their changes",
         .params = list_params,
         .needs = OP_SCRIPTS | OP_STOPPABLE,
         .check = check,
         .run = run_list,
         .result = RESULT_OF(struct op_history, list_members)},
    {.name = NULL},
};
