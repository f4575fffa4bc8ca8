/*
 * Versions 0.5.0 to 0.7.0 stored a range as "AFTER UPTO", then two edges as
 * "KEY COUNT POSITION...", then the type and its exceptions as "LENGTH:TEXT".
 * Aggregates could follow in that form, after "=" (only these) or "^" (all
 * others), and then "!ATTEMPTS SUSPECT_THROUGH". "?" meant that other hosts had
 * kept the handler for an unknown time. "@TIME" was the time of the removal,
 * unless that was a rollback. An inexact range had only "AFTER UPTO".
 *
 * A left type was a JSON array: its taker, and then pairs. A source was paired
 * with "HIGHEST POSITION...", "aggregate" with a name, and "heir" with a taker
 * that had continued the work.
 *
 * Invariant: an event whose outcome is unknown lies between the two positions
 * of an edge with an unknown key, so its dead letter states the doubt.
 */
#include "base/digest.h"
#include "base/json.h"
#include "store/migration/conversions.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define UNKNOWN_KEY (-1)

struct edge {
    int64_t key, *at;
    size_t count;
};

struct names_of {
    struct text *list;
    size_t count;
    bool except;
};

struct range {
    const char *phase;
    struct names_of types, aggregates;
    struct edge left, returned;
    int64_t removed_at, after, attempts, suspect_through;
};

static void add_name(struct names_of *names, struct text name,
                     struct arena *arena)
{
    names->list = arena_grow(arena, names->list, names->count, sizeof(name));
    names->list[names->count++] = name;
}

static void add_position(struct edge *edge, int64_t at, struct arena *arena)
{
    edge->at = arena_grow(arena, edge->at, edge->count, sizeof(at));
    edge->at[edge->count++] = at;
}

static struct edge between(int64_t from, int64_t to, struct arena *arena)
{
    struct edge edge = {.key = UNKNOWN_KEY};

    add_position(&edge, from, arena);
    add_position(&edge, to > from ? to : from, arena);
    return edge;
}

/* The first name is the type, and the others are the exceptions of "*". */
static struct names_of types_of(struct text *list, size_t count)
{
    return text_equal(list[0], TEXT_LITERAL("*"))
               ? (struct names_of){list + 1, count - 1, true}
               : (struct names_of){list, 1, false};
}

static void write_names(const char *key, const struct names_of *names,
                        struct buffer *json)
{
    buffer_printf(json, ",\"%s\":{\"%s\":[", key,
                  names->except ? "except" : "only");
    for (size_t i = 0; i < names->count; i++) {
        buffer_append_string(json, i > 0 ? "," : "");
        json_write_string(json, names->list[i]);
    }
    buffer_append_string(json, "]}");
}

static void write_edge(const char *key, const struct edge *edge,
                       struct buffer *json)
{
    buffer_printf(json, ",\"%s\":{\"key\":%" PRId64 ",\"positions\":[", key,
                  edge->key);
    for (size_t p = 0; p < edge->count; p++)
        buffer_printf(json, "%s%" PRId64, p > 0 ? "," : "", edge->at[p]);
    buffer_append_string(json, "]}");
}

/* The row's key is a digest of its old one, which is in the first columns. */
static void store(struct migration_page *page, struct db_rows *row,
                  struct text consumer, struct text source,
                  const struct range *r)
{
    struct buffer name = BUFFER_EMPTY, json = BUFFER_EMPTY;
    char key[DIGEST_LEN + 1];
    struct digest digest;

    digest_begin(&digest);
    for (int column = 0; column < 3; column++)
        digest_text(&digest, db_get_text(row, column));
    digest_end(&digest, key);
    buffer_printf(&name, TEXT_FORMAT " " TEXT_FORMAT, TEXT_ARGS(consumer),
                  TEXT_ARGS(source));
    buffer_printf(&json, "{\"phase\":\"%s\"", r->phase);
    write_names("types", &r->types, &json);
    write_names("aggregates", &r->aggregates, &json);
    write_edge("left", &r->left, &json);
    write_edge("returned", &r->returned, &json);
    buffer_printf(&json,
                  ",\"removed_at\":%" PRId64 ",\"after\":%" PRId64
                  ",\"attempts\":%" PRId64 ",\"suspect_through\":%" PRId64 "}",
                  r->removed_at, r->after, r->attempts, r->suspect_through);
    migration_write(page, "range",
                    (struct db_value[]){db_string(name.data), db_string(key),
                                        db_string(json.data)},
                    3);
    buffer_free(&name);
    buffer_free(&json);
}

static int64_t integer_at(struct db_rows *row, int column)
{
    return db_is_null(row, column) ? 0 : db_get_int64(row, column);
}

/* --- ranges --------------------------------------------------------------- */

/* A damaged count must not lead beyond the value. */
static size_t parse_count(char **rest)
{
    const size_t count = strtoul(*rest, rest, 10);

    return count < strlen(*rest) ? count : 0;
}

static struct edge parse_edge(char **rest, int64_t limit, struct arena *arena)
{
    struct edge edge = {.key = strtoll(*rest, rest, 10)};

    for (size_t count = parse_count(rest); count > 0; count--) {
        const int64_t at = strtoll(*rest, rest, 10);

        add_position(&edge, at < limit ? at : limit, arena);
    }
    return edge;
}

static struct names_of parse_names(char **rest, struct arena *arena)
{
    struct names_of names = {.count = 0};

    for (size_t len; (len = parse_count(rest)) > 0; *rest += 1 + len)
        add_name(&names, (struct text){*rest + 1, len}, arena);
    return names;
}

/* Returns false for a damaged closed range, whose type is unknown. */
static bool parse_range(struct db_rows *row, struct range *r,
                        struct arena *arena)
{
    const bool closed = text_equal(db_get_text(row, 0),
                                   TEXT_LITERAL("missed-events"));
    char *rest;
    const int64_t after = strtoll(arena_string(arena, db_get_text(row, 3)),
                                  &rest, 10);
    const int64_t upto = strtoll(rest, &rest, 10);
    const int64_t passed = integer_at(row, 5);
    struct names_of types;

    r->after = after;
    r->left = parse_edge(&rest, INT64_MAX, arena);
    r->returned = parse_edge(&rest, upto, arena);
    r->phase = closed ? "closed" : r->returned.count > 0 ? "taken" : "open";
    types = parse_names(&rest, arena);
    r->aggregates.except = true;
    if (*rest == '=' || *rest == '^') {
        const bool except = *rest++ == '^';

        r->aggregates = parse_names(&rest, arena);
        r->aggregates.except = except;
    }
    if (*rest == '!') {
        r->attempts = strtoll(rest + 1, &rest, 10);
        r->suspect_through = strtoll(rest, &rest, 10);
    }
    if (*rest == '?' || types.count == 0)
        r->left = between(after, upto > after && upto < passed ? upto : passed,
                          arena);
    rest += *rest == '?';
    r->removed_at = *rest == '@' ? strtoll(rest + 1, NULL, 10)
                                 : db_get_timestamp(row, 6);
    if (types.count == 0 && closed)
        return false;
    if (types.count == 0 && upto > after && upto < INT64_MAX) {
        r->phase = "closed";
        r->returned = between(upto, upto, arena);
    }
    if (types.count == 0)
        add_name(&types, arena_copy(arena, db_get_text(row, 2)), arena);
    r->types = types_of(types.list, types.count);
    return true;
}

enum status convert_missed_range(struct migration_page *page,
                                 struct db_rows *row, struct diag *diag)
{
    struct arena *arena = migration_arena(page);
    const char *name = arena_string(arena, db_get_text(row, 1));
    const struct text consumer = {name, strcspn(name, " ")};
    char *source;
    const int64_t epoch = strtoll(name + consumer.len, &source, 10);
    struct range r = {.phase = NULL};

    (void)diag;
    if (*source != ' ' || !parse_range(row, &r, arena))
        return STATUS_OK;
    /* A seek has ended the ranges of an earlier epoch. */
    if (!db_is_null(row, 4) && db_get_int64(row, 4) == epoch)
        store(page, row, consumer, text_of(source + 1), &r);
    migration_write(page, "delete",
                    (struct db_value[]){db_text_value(db_get_text(row, 0)),
                                        db_string(name),
                                        db_text_value(db_get_text(row, 2))},
                    3);
    return STATUS_OK;
}

/* --- left types ----------------------------------------------------------- */

static struct names_of parse_list(struct text json, struct arena *arena)
{
    struct names_of list = {.count = 0};
    struct buffer decoded = BUFFER_EMPTY;
    struct json_members items;
    struct json_value item;

    if (json_check(json, NULL, NULL) != STATUS_OK ||
        json_first(json).kind != JSON_ARRAY)
        return list;
    items = json_members_of(json_first(json));
    while (json_items_next(&items, &item) && item.kind == JSON_STRING) {
        buffer_clear(&decoded);
        json_decode_string(item, &decoded);
        add_name(&list, text_of(arena_string(arena, buffer_text(&decoded))),
                 arena);
    }
    buffer_free(&decoded);
    return list;
}

/* The highest checkpoint is among those of the partitions, if any follow. */
static struct edge parse_positions(const char *text, struct arena *arena)
{
    char *rest;
    const int64_t highest = strtoll(text, &rest, 10);
    int64_t lowest = highest;

    while (*rest == ' ') {
        const int64_t at = strtoll(rest + 1, &rest, 10);

        lowest = at < lowest ? at : lowest;
    }
    return between(lowest, highest, arena);
}

enum status convert_left_type(struct migration_page *page, struct db_rows *row,
                              struct diag *diag)
{
    struct arena *arena = migration_arena(page);
    const struct names_of items = parse_list(db_get_text(row, 3), arena);
    const struct text source = arena_copy(arena, db_get_text(row, 2));
    const bool taken = items.count > 0 && items.list[0].len > 0;
    struct text type = arena_copy(arena, db_get_text(row, 1));
    struct range r = {taken ? "taken" : "open", .types = types_of(&type, 1)};
    bool continued = taken; /* 0.5.0 listed no heirs */

    (void)diag;
    for (size_t i = 1; i + 1 < items.count; i += 2) {
        const struct text *pair = &items.list[i];

        if (text_equal(pair[0], TEXT_LITERAL("heir")))
            continued = pair[1].len > 0;
        else if (text_equal(pair[0], source))
            r.left = parse_positions(pair[1].data, arena);
        else if (text_equal(pair[0], TEXT_LITERAL("aggregate")) &&
                 text_equal(source, TEXT_LITERAL("event-store")))
            add_name(&r.aggregates, pair[1], arena);
    }
    r.aggregates.except = r.aggregates.count == 0;
    if (taken && !continued)
        r.returned = between(0, integer_at(row, 4), arena);
    /* A range of the same type knows more. */
    if (continued || integer_at(row, 5) == 0)
        store(page, row, arena_copy(arena, db_get_text(row, 0)), source, &r);
    return STATUS_OK;
}
