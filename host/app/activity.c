#include "app/activity.h"

#include "app/figures.h"
#include "base/json.h"

#include <inttypes.h>

#define KIND_KEY  "key"  /* its subject is [partition, tag, position, topic] */
#define KIND_LOCK "lock" /* its subject describes the holder */

static const struct figure_set ACTIVITY = {"activity", ACTIVITY_KEEP_US};

static const char *key_subject(const struct activity *a, struct arena *arena)
{
    struct buffer text = BUFFER_EMPTY;
    const char *subject;

    buffer_printf(&text, "[%" PRId64 ",%" PRId64 ",%" PRId64 ",",
                  a->busiest.partition, a->busiest.tag, a->busiest.position);
    json_write_string(&text, text_of(a->source));
    buffer_append_char(&text, ']');
    subject = arena_string(arena, buffer_text(&text));
    buffer_free(&text);
    return subject;
}

enum status activity_add(struct application *app, const struct activity *list,
                         size_t count, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct figure *added = arena_alloc(&arena, count * (METER_ITEMS + 2) *
                                                   sizeof(*added));
    size_t n = 0;
    enum status status;

    for (const struct activity *a = list; a < list + count; a++) {
        for (int item = 0; item < METER_ITEMS; item++)
            if (a->items[item] > 0)
                added[n++] = (struct figure){a->consumer, meter_word(item), "",
                                             a->items[item], 0};
        if (a->busiest.messages > 0)
            added[n++] = (struct figure){a->consumer, KIND_KEY,
                                         key_subject(a, &arena),
                                         a->busiest.messages, 0};
        if (a->holder != NULL)
            added[n++] = (struct figure){a->consumer, KIND_LOCK, a->holder, 1,
                                         0};
    }
    status = figures_add(app, &ACTIVITY, added, n, diag);
    arena_free(&arena);
    return status;
}

static bool parse_key(struct text subject, struct busy_key *key,
                      struct json_value *topic)
{
    int64_t *const numbers[] = {&key->partition, &key->tag, &key->position};
    struct json_members items;

    if (subject.data[0] != '[' || json_check(subject, NULL, NULL) != STATUS_OK)
        return false;
    items = json_members_of(json_first(subject));
    for (size_t i = 0; i < sizeof(numbers) / sizeof(*numbers); i++)
        if (!json_items_next(&items, topic) ||
            !json_decode_int64(*topic, numbers[i]))
            return false;
    return json_items_next(&items, topic) && topic->kind == JSON_STRING;
}

/* The figures of one key are adjacent, and `sum` has the previous ones. */
static void take_key(struct activity *a, const struct figure *f,
                     struct busy_key *sum, struct arena *arena)
{
    struct busy_key key = {.messages = f->amount};
    struct buffer source = BUFFER_EMPTY;
    struct json_value topic;

    if (!parse_key(text_of(f->subject), &key, &topic))
        return;
    if (key.partition == sum->partition && key.tag == sum->tag)
        key.messages += sum->messages;
    *sum = key;
    if (key.messages <= a->busiest.messages)
        return;
    json_decode_string(topic, &source);
    a->busiest = key;
    a->source = arena_string(arena, buffer_text(&source));
    buffer_free(&source);
}

static void take(struct activity *a, const struct figure *f, int64_t now,
                 struct busy_key *sum, struct arena *arena)
{
    if (strcmp(f->kind, KIND_KEY) == 0)
        take_key(a, f, sum, arena);
    if (strcmp(f->kind, KIND_LOCK) == 0 &&
        (a->holder == NULL || now - f->at < a->holder_age_us)) {
        a->holder = f->subject;
        a->holder_age_us = now > f->at ? now - f->at : 0;
    }
    for (int item = 0; item < METER_ITEMS; item++)
        if (strcmp(f->kind, meter_word(item)) == 0)
            a->items[item] = f->amount;
}

enum status activity_read(struct application *app,
                          const struct state_table *state, const char *consumer,
                          struct arena *arena, struct activity **list,
                          size_t *count, struct diag *diag)
{
    struct activity *last = NULL;
    struct busy_key sum = {.messages = 0};
    struct figures figures;
    enum status status = figures_read(app, state, &ACTIVITY, arena, &figures,
                                      diag);

    *list = NULL;
    *count = 0;
    for (size_t i = 0; status == STATUS_OK && i < figures.count; i++) {
        const struct figure *f = &figures.items[i];

        if (consumer != NULL && strcmp(consumer, f->consumer) != 0)
            continue;
        if (last == NULL || strcmp(last->consumer, f->consumer) != 0) {
            *list = arena_grow(arena, *list, *count, sizeof(**list));
            last = &(*list)[(*count)++];
            *last = (struct activity){.consumer = f->consumer};
            sum.messages = 0;
        }
        take(last, f, figures.now, &sum, arena);
    }
    return status;
}

int64_t activity_time(const struct activity *a)
{
    int64_t us = 0;

    for (int phase = 0; phase < METER_PHASES; phase++)
        us += a->items[phase];
    return us;
}

static int percent(int64_t part, int64_t whole)
{
    if (part >= whole)
        return part > 0 ? 100 : 0;
    return (int)(100.0 * (double)part / (double)whole + 0.5);
}

int activity_percent(const struct activity *a, int64_t us)
{
    return percent(us, activity_time(a));
}

int activity_key_percent(const struct activity *a)
{
    return percent(a->busiest.messages, a->items[METER_MESSAGES]);
}

double activity_round_trips(const struct activity *a)
{
    if (a->items[METER_MESSAGES] == 0)
        return -1;
    return (double)a->items[METER_ROUND_TRIPS] /
           (double)a->items[METER_MESSAGES];
}
