#include "front/kit/trace_text.h"

#include "base/json.h"
#include "base/map.h"
#include "base/secrets.h"
#include "model/aggregate/aggregate.h"
#include "model/saga/saga_steps.h"

#include <inttypes.h>

#define VALUE_BYTES 100
#define LIST_ITEMS  20 /* of one line */

void trace_text_value(char *const *secrets, struct text value,
                      struct buffer *out)
{
    struct buffer masked = BUFFER_EMPTY;
    const struct text text = secrets_mask(secrets, value, &masked);
    size_t len = text.len < VALUE_BYTES ? text.len : VALUE_BYTES;

    while (len > 0 && len < text.len && (text.data[len] & 0xC0) == 0x80)
        len--;
    buffer_append(out, text.data, len);
    buffer_append_string(out, len < text.len ? "..." : "");
    buffer_free(&masked);
}

void trace_text_payload(char *const *secrets, struct text json,
                        struct buffer *out)
{
    if (json.len == 0 || text_equal(json, TEXT_LITERAL("{}")))
        return;
    buffer_append_char(out, ' ');
    trace_text_value(secrets, json, out);
}

void trace_text_event(char *const *secrets, const char *topic,
                      const struct message *message, struct buffer *out)
{
    if (message->position > 0 && topic != NULL &&
        strcmp(topic, TOPIC_EVENT_STORE) != 0)
        buffer_printf(out, "%s ", topic);
    if (message->position > 0)
        buffer_printf(out, "#%" PRId64 " ", message->position);
    buffer_append_text(out, message->type);
    if (message->key.len > 0)
        buffer_printf(out, " " TEXT_FORMAT, TEXT_ARGS(message->key));
    trace_text_payload(secrets, message->payload, out);
}

/* Items that are separated by commas. */
struct list {
    struct buffer *out;
    size_t count;
};

/* Returns false if the item must be omitted. */
static bool list_next(struct list *list)
{
    if (list->count > 0 && list->count < LIST_ITEMS)
        buffer_append_string(list->out, ", ");
    return list->count++ < LIST_ITEMS;
}

static void list_add(struct list *list, const char *words, struct text name)
{
    if (list_next(list))
        buffer_printf(list->out, "%s" TEXT_FORMAT, words, TEXT_ARGS(name));
}

static void list_end(const struct list *list)
{
    if (list->count > LIST_ITEMS)
        buffer_printf(list->out, " and %zu more", list->count - LIST_ITEMS);
}

/* A name can come from a payload, so it is shown like a value. It keeps its
 * quotation marks only if it needs escapes or is empty. */
static void add_change(char *const *secrets, struct text name,
                       struct text value, struct list *list)
{
    struct buffer quoted = BUFFER_EMPTY;

    if (!list_next(list))
        return;
    json_write_string(&quoted, name);
    if (name.len == 0 || quoted.len != name.len + 2)
        name = buffer_text(&quoted);
    trace_text_value(secrets, name, list->out);
    buffer_append_string(list->out, " = ");
    trace_text_value(secrets, value, list->out);
    buffer_free(&quoted);
}

struct member {
    struct text name, value;
    bool stays;
};

void trace_text_changes(char *const *secrets, struct text before,
                        struct text after, struct buffer *out)
{
    struct buffer scratch = BUFFER_EMPTY;
    struct arena arena = ARENA_EMPTY;
    struct map places = MAP_EMPTY;
    struct list list = {.out = out};
    struct member *old = NULL;
    struct json_members members;
    struct json_value value;
    struct text key;
    size_t count = 0;
    bool added;

    if (before.len == 0 || before.data[0] != '{' || after.len == 0 ||
        after.data[0] != '{')
        return;
    members = json_members_of(json_first(before));
    for (; json_members_next(&members, &scratch, &key, &value); count++) {
        old = arena_grow(&arena, old, count, sizeof(*old));
        old[count] = (struct member){arena_copy(&arena, key), value.raw, false};
        (void)map_put(&places, old[count].name, (int64_t)count, &added);
    }
    members = json_members_of(json_first(after));
    while (json_members_next(&members, &scratch, &key, &value)) {
        const int64_t at = map_get(&places, key);
        struct member *was = old != NULL && at != MAP_ABSENT ? &old[at] : NULL;

        if (was != NULL)
            was->stays = true;
        if (was == NULL || !text_equal(was->value, value.raw))
            add_change(secrets, key, value.raw, &list);
    }
    for (size_t i = 0; i < count; i++)
        if (!old[i].stays)
            add_change(secrets, old[i].name, TEXT_LITERAL("nil"), &list);
    list_end(&list);
    map_free(&places);
    arena_free(&arena);
    buffer_free(&scratch);
}

void trace_text_saga(const struct declaration *d,
                     const struct handler_saga *saga, struct buffer *out)
{
    const struct text none = TEXT_LITERAL("");
    struct list list = {.out = out};

    if (saga->function == HANDLER_SAGA_MESSAGE)
        list_add(&list,
                 saga->compensation ? "compensates step " : "starts step ",
                 d->steps[saga->step].name);
    else if (saga->function == HANDLER_SAGA_WHEN && !saga->runs)
        list_add(&list, "skips step ", d->steps[saga->step].name);
    else if (saga->function == HANDLER_SAGA_END)
        list_add(&list, saga->outcome, none);
    else if (saga->function == HANDLER_SAGA_REFUSED)
        list_add(&list, "refuses the cancellation", none);
    for (size_t i = 0; i < saga->ndeadlines; i++) {
        const struct handler_deadline *deadline = &saga->deadlines[i];

        if (deadline->name < d->ndeadlines)
            list_add(&list,
                     deadline->cancelled ? "cancels deadline "
                                         : "sets deadline ",
                     d->deadlines[deadline->name]);
    }
    if (saga->completed && saga->function != HANDLER_SAGA_END)
        list_add(&list, "completed", none);
    list_end(&list);
}

void trace_text_command(const struct handler_decided *decided,
                        struct buffer *out)
{
    const struct aggregate_command *command = decided->command;

    if (command->by_tags)
        buffer_printf(out, "decision " TEXT_FORMAT,
                      TEXT_ARGS(command->aggregate));
    else
        buffer_printf(out,
                      "command " TEXT_FORMAT " " TEXT_FORMAT " " TEXT_FORMAT,
                      TEXT_ARGS(command->aggregate), TEXT_ARGS(command->id),
                      TEXT_ARGS(command->name));
}

void trace_text_outcome(const struct handler_decided *decided,
                        struct buffer *out)
{
    const struct handler_decision *decision = decided->decision;
    struct list list = {.out = out};

    if (decided->outcome->closed) {
        buffer_append_string(out, "rejected: the stream is closed");
    } else if (decided->error != NULL) {
        buffer_append_string(out, decided->error);
    } else if (decided->outcome->repeated) {
        buffer_append_string(out, "not run again, because its id is known");
    } else if (decision->rejected) {
        buffer_printf(out, "rejected: " TEXT_FORMAT,
                      TEXT_ARGS(decision->reason));
    } else {
        buffer_append_string(out, decision->count > 0 ? "accepted with "
                                                      : "accepted");
        for (size_t i = 0; i < decision->count; i++)
            list_add(&list, "", decision->events[i].type);
        list_end(&list);
        list.count = 0;
        for (size_t i = 0; i < decision->ntyped; i++)
            list_add(&list, i == 0 ? "; emits " : "", decision->typed[i].type);
        list_end(&list);
    }
}
