#include "model/effect/guess.h"

#include "base/json.h"
#include "base/map.h"
#include "model/delivery_id.h"

#define DEPTH_MAX 8

enum source {
    UNIT_KEY,
    MESSAGE_KEY,
    MESSAGE_ID,
    DELIVERY,
    PAYLOAD,
    STATE,
    SOURCES
};

/* Where an id comes from. In a document, it is any scalar whose nearest member
 * has this name, which includes the items of lists. */
struct place {
    enum source source;
    struct text name;
    struct text prefix, suffix;
    size_t matched; /* length of the value; 0: no place was found */
};

struct search {
    struct guess *guess;
    struct arena *arena;
    struct text id;
    struct place place;
    struct map seen;
    struct buffer scratch, joined;
    void (*visit)(struct search *s, enum source source, struct text name,
                  struct text value);
};

/* Prefers the place that explains most of the id. */
static void locate(struct search *s, enum source source, struct text name,
                   struct text value)
{
    const char *at = value.len > s->place.matched
                         ? memmem(s->id.data, s->id.len, value.data, value.len)
                         : NULL;
    size_t before;

    if (at == NULL)
        return;
    before = (size_t)(at - s->id.data);
    s->place = (struct place){source,
                              arena_copy(s->arena, name),
                              {s->id.data, before},
                              {at + value.len, s->id.len - before - value.len},
                              value.len};
}

static void add(struct search *s, struct text id)
{
    struct guess *g = s->guess;
    bool added;

    g->ids[g->count] = arena_copy(s->arena, id);
    map_put(&s->seen, g->ids[g->count++], 0, &added);
}

static void collect(struct search *s, enum source source, struct text name,
                    struct text value)
{
    struct text id;

    (void)source;
    if (s->guess->count == s->guess->most || !text_equal(name, s->place.name))
        return;
    buffer_clear(&s->joined);
    buffer_append_text(&s->joined, s->place.prefix);
    buffer_append_text(&s->joined, value);
    buffer_append_text(&s->joined, s->place.suffix);
    id = buffer_text(&s->joined);
    if (id.len > 0 && id.len <= MESSAGE_KEY_MAX && text_utf8_valid(id) &&
        memchr(id.data, '\0', id.len) == NULL &&
        map_get(&s->seen, id) == MAP_ABSENT && s->guess->wanted(s->guess, id))
        add(s, id);
}

/* NOLINTNEXTLINE(misc-no-recursion): at most DEPTH_MAX levels */
static void walk(struct search *s, enum source source, struct text name,
                 struct json_value value, int depth)
{
    struct buffer decoded = BUFFER_EMPTY; /* each level keeps its own name */
    struct json_members inner;
    struct json_value item;

    if (value.kind == JSON_NUMBER)
        s->visit(s, source, name, value.raw);
    if (value.kind == JSON_STRING) {
        buffer_clear(&s->scratch);
        json_decode_string(value, &s->scratch);
        s->visit(s, source, name, buffer_text(&s->scratch));
    }
    if ((value.kind != JSON_OBJECT && value.kind != JSON_ARRAY) ||
        depth == DEPTH_MAX)
        return;
    inner = json_members_of(value);
    while (value.kind == JSON_OBJECT
               ? json_members_next(&inner, &decoded, &name, &item)
               : json_items_next(&inner, &item))
        walk(s, source, name, item, depth + 1);
    buffer_free(&decoded);
}

static void visit_uuid(struct search *s, enum source source, struct uuid id)
{
    char text[UUID_TEXT_LEN + 1];

    uuid_format(&id, text);
    s->visit(s, source, TEXT_LITERAL(""), text_of(text));
}

static void visit_delivery(struct search *s, const struct unit *unit)
{
    struct delivery_of delivery = *s->guess->delivery;

    delivery.message = unit->message;
    delivery.key = delivery.key.data != NULL ? unit->key : TEXT_NONE;
    visit_uuid(s, DELIVERY, delivery_id_of(&delivery, &s->scratch));
}

static void visit(struct search *s, const struct unit *unit, enum source source)
{
    const struct guess_batch *batch = s->guess->batch;
    struct text json = source == PAYLOAD ? unit->message->payload : TEXT_NONE;

    if (source == UNIT_KEY || source == MESSAGE_KEY)
        s->visit(s, source, TEXT_LITERAL(""),
                 source == UNIT_KEY ? unit->key : unit->message->key);
    if (source == MESSAGE_ID)
        visit_uuid(s, source, unit->message->id);
    if (source == DELIVERY && s->guess->delivery != NULL)
        visit_delivery(s, unit);
    if (source == STATE && batch->state_of != NULL)
        json = batch->state_of(batch->arg, unit);
    if (json.len > 0 && json_check(json, NULL, NULL) == STATUS_OK)
        walk(s, source, TEXT_LITERAL(""), json_first(json), 0);
}

void guess_ids(struct guess *g, struct text id, struct arena *arena)
{
    const struct guess_batch *batch = g->batch;
    const struct unit *own = &batch->units[batch->at];
    struct search s = {.guess = g, .arena = arena, .id = id, .visit = locate};

    g->ids = arena_alloc(arena, g->most * sizeof(*g->ids));
    g->count = 0;
    add(&s, id);
    for (enum source source = 0; g->units > 0 && source < SOURCES; source++)
        visit(&s, own, source);
    s.visit = collect;
    for (const struct unit *u = own;
         s.place.matched > 0 && g->count < g->most &&
         u < batch->units + batch->count && (size_t)(u - own) < g->units;
         u++)
        if (text_equal(u->message->type, own->message->type))
            visit(&s, u, s.place.source);
    map_free(&s.seen);
    buffer_free(&s.scratch);
    buffer_free(&s.joined);
}
