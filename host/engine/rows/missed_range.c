#include "engine/rows/missed_range.h"

#include "base/json.h"

#include <inttypes.h>
#include <stdio.h>

/* A row's name has the consumer's id and the source. Its key orders the rows.
 */
#define KIND "missed-range"

static const char *const PHASES[] = {"open", "closed", "taken", "inherited"};

static const char *name_of(const struct missed_ranges *all)
{
    struct buffer text = BUFFER_EMPTY;
    const char *name;

    buffer_printf(&text, "%s %s", all->consumer_id, all->source);
    name = arena_string(all->arena, buffer_text(&text));
    buffer_free(&text);
    return name;
}

/* --- reading -------------------------------------------------------------- */

static struct json_value member(struct json_value object, const char *name)
{
    struct json_value value;

    return json_find(object, text_of(name), &value)
               ? value
               : (struct json_value){.kind = JSON_NULL};
}

static struct json_members items_of(struct json_value array)
{
    return json_members_of(
        array.kind == JSON_ARRAY ? array : json_first(TEXT_LITERAL("[]")));
}

static int64_t integer_of(struct json_value value)
{
    int64_t integer;

    return json_decode_int64(value, &integer) ? integer : 0;
}

static struct text string_of(struct json_value value, struct arena *arena)
{
    struct buffer decoded = BUFFER_EMPTY;
    const char *string;

    if (value.kind == JSON_STRING)
        json_decode_string(value, &decoded);
    string = arena_string(arena, buffer_text(&decoded));
    buffer_free(&decoded);
    return text_of(string);
}

static struct aggregate_set parse_names(struct json_value object,
                                        struct arena *arena)
{
    const bool except = member(object, "except").kind == JSON_ARRAY;
    struct json_members items = items_of(
        member(object, except ? "except" : "only"));
    struct text *names = NULL;
    size_t count = 0;

    for (struct json_value item; json_items_next(&items, &item);) {
        names = arena_grow(arena, names, count, sizeof(*names));
        names[count++] = string_of(item, arena);
    }
    return (struct aggregate_set){names, count, except};
}

static struct missed_edge parse_edge(struct json_value object,
                                     struct arena *arena)
{
    struct missed_edge edge = {.key = integer_of(member(object, "key"))};
    struct json_members items = items_of(member(object, "positions"));
    struct checkpoints *at = &edge.at;

    for (struct json_value item; json_items_next(&items, &item);) {
        at->position = arena_grow(arena, at->position, (size_t)at->partitions,
                                  sizeof(int64_t));
        at->position[at->partitions++] = integer_of(item);
    }
    return edge;
}

static struct missed_range parse(struct json_value json, struct arena *arena)
{
    const struct text phase = string_of(member(json, "phase"), arena);
    struct missed_range r = {
        .events = {parse_names(member(json, "types"), arena),
                   parse_names(member(json, "aggregates"), arena)},
        .left = parse_edge(member(json, "left"), arena),
        .returned = parse_edge(member(json, "returned"), arena),
        .removed_at = integer_of(member(json, "removed_at")),
        .after = integer_of(member(json, "after")),
        .attempts = integer_of(member(json, "attempts")),
        .suspect_through = integer_of(member(json, "suspect_through"))};

    for (size_t i = 0; i < sizeof(PHASES) / sizeof(*PHASES); i++)
        if (text_equal(phase, text_of(PHASES[i])))
            r.phase = (enum missed_phase)i;
    return r;
}

enum status missed_ranges_read(struct missed_ranges *all, struct diag *diag)
{
    struct state_row *rows;
    size_t count;
    enum status status = state_table_list(all->state, KIND, name_of(all),
                                          all->arena, &rows, &count, diag);

    all->list = NULL;
    all->count = 0;
    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        const struct text json = text_of(rows[i].value);

        if (json_check(json, NULL, NULL) != STATUS_OK)
            return diag_set(diag, STATUS_PERMANENT,
                            "the row '" KIND "', '%s', '%s' of MOONTIDE_STATE "
                            "is not JSON; restore or delete it",
                            rows[i].name, rows[i].key);
        missed_ranges_add(all, parse(json_first(json), all->arena));
    }
    return status;
}

/* --- writing -------------------------------------------------------------- */

static void write_names(const char *key, struct aggregate_set set,
                        struct buffer *json)
{
    buffer_printf(json, ",\"%s\":{\"%s\":[", key,
                  set.except ? "except" : "only");
    for (size_t i = 0; i < set.count; i++) {
        buffer_append_string(json, i > 0 ? "," : "");
        json_write_string(json, set.names[i]);
    }
    buffer_append_string(json, "]}");
}

static void write_edge(const char *key, const struct missed_edge *edge,
                       struct buffer *json)
{
    buffer_printf(json, ",\"%s\":{\"key\":%" PRId64 ",\"positions\":[", key,
                  edge->key);
    for (int p = 0; p < edge->at.partitions; p++)
        buffer_printf(json, "%s%" PRId64, p > 0 ? "," : "",
                      edge->at.position[p]);
    buffer_append_string(json, "]}");
}

static void write_range(const struct missed_range *r, struct buffer *json)
{
    buffer_printf(json, "{\"phase\":\"%s\"", PHASES[r->phase]);
    write_names("types", r->events.types, json);
    write_names("aggregates", r->events.aggregates, json);
    write_edge("left", &r->left, json);
    write_edge("returned", &r->returned, json);
    buffer_printf(json,
                  ",\"removed_at\":%" PRId64 ",\"after\":%" PRId64
                  ",\"attempts\":%" PRId64 ",\"suspect_through\":%" PRId64 "}",
                  r->removed_at, r->after, r->attempts, r->suspect_through);
}

enum status missed_ranges_write(const struct missed_ranges *all,
                                struct diag *diag)
{
    const char *name = name_of(all);
    struct buffer json = BUFFER_EMPTY;
    enum status status = state_table_delete(all->state, KIND, name, NULL, diag);

    for (size_t i = 0; status == STATUS_OK && i < all->count; i++) {
        const struct missed_range *r = &all->list[i];
        char key[24];

        if (r->phase == MISSED_CLOSED &&
            r->after >= checkpoints_highest(&r->returned.at))
            continue;
        (void)snprintf(key, sizeof(key), "%04zu", i);
        buffer_clear(&json);
        write_range(r, &json);
        status = state_table_put(all->state, KIND, name, key, json.data, diag);
    }
    buffer_free(&json);
    return status;
}

/* --- changing the list ---------------------------------------------------- */

void missed_ranges_add(struct missed_ranges *all, struct missed_range range)
{
    if (event_set_is_empty(range.events))
        return;
    all->list = arena_grow(all->arena, all->list, all->count, sizeof(range));
    all->list[all->count++] = range;
}

struct missed_ranges missed_ranges_cut(struct missed_ranges *all,
                                       enum missed_phase phase,
                                       struct event_set events)
{
    const struct missed_ranges before = *all;
    struct missed_ranges parts = {.arena = all->arena};

    all->list = NULL;
    all->count = 0;
    for (size_t i = 0; i < before.count; i++) {
        struct missed_range r = before.list[i];
        const struct event_set cut = r.phase == phase
                                         ? events
                                         : (struct event_set){.types.count = 0};
        const struct event_sets rest = event_set_minus(r.events, cut,
                                                       all->arena);

        r.events = event_set_both(r.events, cut, all->arena);
        missed_ranges_add(&parts, r);
        for (size_t k = 0; k < rest.count; k++) {
            r.events = rest.list[k];
            missed_ranges_add(all, r);
        }
    }
    return parts;
}

static void lower(struct missed_edge *edge, int64_t position)
{
    for (int p = 0; p < edge->at.partitions; p++)
        if (edge->at.position[p] > position)
            edge->at.position[p] = position;
}

enum status missed_ranges_seek(struct missed_ranges *all, int64_t position,
                               struct diag *diag)
{
    const enum status status = missed_ranges_read(all, diag);

    /* Without the handler, the repeated events are missed too. */
    for (size_t i = 0; i < all->count; i++) {
        lower(&all->list[i].left, position);
        lower(&all->list[i].returned, position);
    }
    return status == STATUS_OK && all->count > 0
               ? missed_ranges_write(all, diag)
               : status;
}

/* --- edges ---------------------------------------------------------------- */

enum missed_side missed_edge_side(const struct missed_edge *edge,
                                  int64_t position, int partition)
{
    if (partition >= 0 && partition < edge->at.partitions &&
        edge->key != MISSED_UNKNOWN_KEY)
        return position > edge->at.position[partition] ? MISSED_AFTER
                                                       : MISSED_BEFORE;
    return position > checkpoints_highest(&edge->at)  ? MISSED_AFTER
           : position > checkpoints_lowest(&edge->at) ? MISSED_UNKNOWN
                                                      : MISSED_BEFORE;
}

static int64_t max(int64_t a, int64_t b)
{
    return a > b ? a : b;
}

/* Each partition of `a` rises to that of `b`, or else to the lowest of `b`. */
static struct missed_edge raised(struct missed_edge a,
                                 const struct missed_edge *b, bool paired,
                                 struct arena *arena)
{
    const int64_t lowest = checkpoints_lowest(&b->at);
    int64_t *at = arena_alloc(arena, (size_t)a.at.partitions * sizeof(*at));

    for (int p = 0; p < a.at.partitions; p++)
        at[p] = max(a.at.position[p], paired ? b->at.position[p] : lowest);
    a.at.position = at;
    return a;
}

struct missed_edge missed_edge_later(struct missed_edge a, struct missed_edge b,
                                     struct arena *arena)
{
    const int64_t lowest = max(checkpoints_lowest(&a.at),
                               checkpoints_lowest(&b.at));
    const bool paired = a.key == b.key && a.key != MISSED_UNKNOWN_KEY &&
                        a.at.partitions == b.at.partitions;
    int64_t *bounds;

    if (b.at.partitions == 0)
        return a;
    if (paired || checkpoints_highest(&b.at) <= lowest)
        return raised(a, &b, paired, arena);
    if (checkpoints_highest(&a.at) <= lowest)
        return raised(b, &a, false, arena);
    bounds = arena_alloc(arena, 2 * sizeof(*bounds));
    bounds[0] = lowest;
    bounds[1] = max(checkpoints_highest(&a.at), checkpoints_highest(&b.at));
    return (struct missed_edge){MISSED_UNKNOWN_KEY, {2, bounds}};
}

struct missed_edge missed_edge_level(int64_t position, struct arena *arena)
{
    int64_t *at = arena_alloc(arena, sizeof(*at));

    *at = position;
    return (struct missed_edge){MISSED_UNKNOWN_KEY, {1, at}};
}
