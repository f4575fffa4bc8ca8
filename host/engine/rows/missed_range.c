#include "engine/rows/missed_range.h"

#include "base/buffer.h"

#include <inttypes.h>
#include <stdlib.h>

/* A row's name has the consumer's id, its epoch and the source. Its value is
 * "AFTER UPTO", then each edge as "KEY COUNT POSITION...", then the type and
 * its exceptions as "LENGTH:TEXT". Aggregates may follow in that form, after
 * "=" (only these) or "^" (all others), and then "!ATTEMPTS SUSPECT_THROUGH".
 * A deferred range continues with "?", and an ordinary one with "@REMOVED_AT".
 * An inexact range has only "AFTER UPTO". */
#define KIND        "passed-type"
#define KIND_CLOSED "missed-events"

static const char *name_of(const struct missed_ranges *all)
{
    struct buffer text = BUFFER_EMPTY;
    const char *name;

    buffer_printf(&text, "%s %" PRId64 " %s", all->row->id, all->row->epoch,
                  all->source);
    name = arena_string(all->arena, buffer_text(&text));
    buffer_free(&text);
    return name;
}

const char *missed_range_key(const struct missed_range *r)
{
    return r->phase == MISSED_CLOSED || r->narrowed ? r->id : r->type.data;
}

/* A damaged count must not lead beyond the value. */
static size_t parse_count(char **rest)
{
    const size_t count = strtoul(*rest, rest, 10);

    return count < strlen(*rest) ? count : 0;
}

static void parse_edge(char **rest, struct arena *arena,
                       struct missed_edge *edge)
{
    size_t count;

    edge->key = strtoll(*rest, rest, 10);
    count = parse_count(rest);
    edge->at = (struct checkpoints){
        (int)count, arena_alloc(arena, (count + 1) * sizeof(int64_t))};
    for (size_t p = 0; p < count; p++)
        edge->at.position[p] = strtoll(*rest, rest, 10);
}

static const struct text *parse_texts(char **rest, struct arena *arena,
                                      size_t *count)
{
    struct text *list = NULL;

    *count = 0;
    for (size_t len; (len = parse_count(rest)) > 0; *rest += 1 + len) {
        list = arena_grow(arena, list, *count, sizeof(*list));
        list[(*count)++] = text_of(
            arena_string(arena, (struct text){*rest + 1, len}));
    }
    return list;
}

static struct missed_range parse(const struct state_row *row, bool closed,
                                 struct arena *arena)
{
    struct missed_range r = {.id = row->key, .type = text_of(row->key)};
    const struct text *types;
    size_t count;
    char *rest;

    r.after = strtoll(row->value, &rest, 10);
    r.upto = strtoll(rest, &rest, 10);
    parse_edge(&rest, arena, &r.left);
    parse_edge(&rest, arena, &r.returned);
    types = parse_texts(&rest, arena, &count);
    r.aggregates.except = *rest != '=';
    if (*rest == '=' || *rest == '^') {
        rest++;
        r.aggregates.names = parse_texts(&rest, arena, &r.aggregates.count);
    }
    if (*rest == '!') {
        r.attempts = strtoll(rest + 1, &rest, 10);
        r.suspect_through = strtoll(rest, &rest, 10);
    }
    r.deferred = *rest == '?';
    if (rest[r.deferred] == '@')
        r.removed_at = strtoll(rest + r.deferred + 1, NULL, 10);
    r.phase = closed ? MISSED_CLOSED : count > 0 ? MISSED_OPEN : MISSED_INEXACT;
    if (count > 0) {
        r.type = types[0];
        r.except = types + 1;
        r.nexcept = count - 1;
        r.narrowed = !closed && !text_equal(r.type, text_of(row->key));
    }
    return r;
}

enum status missed_ranges_read(struct missed_ranges *all, bool closed,
                               struct diag *diag)
{
    struct state_row *rows;
    size_t count;
    enum status status = state_table_list(
        all->state, closed ? KIND_CLOSED : KIND, name_of(all), all->arena,
        &rows, &count, diag);

    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        all->list = arena_grow(all->arena, all->list, all->count,
                               sizeof(*all->list));
        all->list[all->count++] = parse(&rows[i], closed, all->arena);
    }
    return status;
}

enum status missed_ranges_read_all(struct missed_ranges *all, struct diag *diag)
{
    enum status status = missed_ranges_read(all, true, diag);

    return status == STATUS_OK ? missed_ranges_read(all, false, diag) : status;
}

static void write_edge(const struct missed_edge *edge, struct buffer *value)
{
    buffer_printf(value, " %" PRId64 " %d", edge->key, edge->at.partitions);
    for (int p = 0; p < edge->at.partitions; p++)
        buffer_printf(value, " %" PRId64, edge->at.position[p]);
}

static void write_texts(const struct text *list, size_t count,
                        struct buffer *value)
{
    for (size_t i = 0; i < count; i++) {
        buffer_printf(value, " %zu:", list[i].len);
        buffer_append_text(value, list[i]);
    }
}

enum status missed_range_put(const struct missed_ranges *all,
                             const struct missed_range *r, struct diag *diag)
{
    const bool closed = r->phase == MISSED_CLOSED;
    struct buffer value = BUFFER_EMPTY;
    enum status status;

    if (r->after >= r->upto || aggregate_set_is_empty(r->aggregates))
        return missed_range_delete(all, r, diag);
    buffer_printf(&value, "%" PRId64 " %" PRId64, r->after, r->upto);
    if (r->phase != MISSED_INEXACT) {
        write_edge(&r->left, &value);
        write_edge(&r->returned, &value);
        write_texts(&r->type, 1, &value);
        write_texts(r->except, r->nexcept, &value);
        if (r->aggregates.count > 0)
            buffer_append_string(&value, r->aggregates.except ? "^" : "=");
        write_texts(r->aggregates.names, r->aggregates.count, &value);
    }
    if (closed && r->suspect_through > r->after)
        buffer_printf(&value, "!%" PRId64 " %" PRId64, r->attempts,
                      r->suspect_through);
    if (r->phase == MISSED_OPEN && r->deferred)
        buffer_append_char(&value, '?');
    if (missed_range_is_ordinary(r))
        buffer_printf(&value, "@%" PRId64, r->removed_at);
    status = state_table_put(all->state, closed ? KIND_CLOSED : KIND,
                             name_of(all), missed_range_key(r), value.data,
                             diag);
    buffer_free(&value);
    return status;
}

enum status missed_range_delete(const struct missed_ranges *all,
                                const struct missed_range *r, struct diag *diag)
{
    const bool closed = r->phase == MISSED_CLOSED;

    return state_table_delete(all->state, closed ? KIND_CLOSED : KIND,
                              name_of(all), missed_range_key(r), diag);
}

bool missed_range_is_ordinary(const struct missed_range *r)
{
    return r->removed_at != 0;
}

bool missed_range_is_wildcard(const struct missed_range *r)
{
    return text_equal(r->type, TEXT_LITERAL("*"));
}

bool missed_range_covers(const struct missed_range *r, struct text type)
{
    for (size_t i = 0; i < r->nexcept; i++)
        if (text_equal(r->except[i], type))
            return false;
    return missed_range_is_wildcard(r) || text_equal(r->type, type);
}

bool missed_range_exclude(struct missed_range *r, struct text type,
                          struct arena *arena)
{
    struct text *list;

    if (text_equal(type, r->type) || !missed_range_covers(r, type))
        return false;
    list = arena_alloc(arena, (r->nexcept + 1) * sizeof(*list));
    for (size_t i = 0; i < r->nexcept; i++)
        list[i] = r->except[i];
    list[r->nexcept++] = type;
    r->except = list;
    return true;
}

enum status missed_ranges_clear(struct missed_ranges *all, struct diag *diag)
{
    enum status status = missed_ranges_read_all(all, diag);

    for (size_t i = 0; status == STATUS_OK && i < all->count; i++)
        status = missed_range_delete(all, &all->list[i], diag);
    return status;
}

static void lower(int64_t *position, int64_t to)
{
    *position = *position < to ? *position : to;
}

enum status missed_ranges_seek(struct missed_ranges *all, int64_t position,
                               struct diag *diag)
{
    struct consumer_row row = *all->row;
    struct missed_ranges next = *all;
    enum status status = missed_ranges_clear(all, diag);

    row.epoch++;
    next.row = &row;
    for (size_t i = 0; status == STATUS_OK && i < all->count; i++) {
        struct missed_range *r = &all->list[i];

        if (r->phase == MISSED_INEXACT)
            continue;
        /* Without the handler, the repeated events are missed too. */
        lower(r->phase == MISSED_OPEN ? &r->after : &r->upto, position);
        for (int p = 0; p < r->left.at.partitions; p++)
            lower(&r->left.at.position[p], position);
        status = missed_range_put(&next, r, diag);
    }
    return status;
}
