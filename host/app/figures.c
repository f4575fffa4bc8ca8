#include "app/figures.h"

#include "base/json.h"
#include "store/schema/state_table.h"

#include <inttypes.h>
#include <stdlib.h>

#define KIND "figures"
/* A figure has one entry per period, so that old amounts can expire. */
#define PERIODS 12

/* The row is a JSON array of [consumer, kind, subject, amount, at]. */
static bool parse(struct json_value entry, struct arena *arena,
                  struct figure *f)
{
    const char **texts[] = {&f->consumer, &f->kind, &f->subject};
    struct json_members items = json_members_of(entry);
    struct json_value item;

    for (size_t i = 0; i < sizeof(texts) / sizeof(*texts); i++) {
        struct buffer text = BUFFER_EMPTY;

        if (!json_items_next(&items, &item) || item.kind != JSON_STRING)
            return false;
        json_decode_string(item, &text);
        *texts[i] = arena_string(arena, buffer_text(&text));
        buffer_free(&text);
    }
    return json_items_next(&items, &item) &&
           json_decode_int64(item, &f->amount) &&
           json_items_next(&items, &item) && json_decode_int64(item, &f->at);
}

static void format(const struct figures *list, struct buffer *out)
{
    buffer_append_char(out, '[');
    for (size_t i = 0; i < list->count; i++) {
        const struct figure *f = &list->items[i];

        buffer_append_string(out, i > 0 ? ",[" : "[");
        json_write_string(out, text_of(f->consumer));
        buffer_append_char(out, ',');
        json_write_string(out, text_of(f->kind));
        buffer_append_char(out, ',');
        json_write_string(out, text_of(f->subject));
        buffer_printf(out, ",%" PRId64 ",%" PRId64 "]", f->amount, f->at);
    }
    buffer_append_char(out, ']');
}

static void append(struct figures *list, struct figure figure,
                   struct arena *arena)
{
    list->items = arena_grow(arena, list->items, list->count, sizeof(figure));
    list->items[list->count++] = figure;
}

static int by_texts(const struct figure *a, const struct figure *b)
{
    int order = strcmp(a->consumer, b->consumer);

    if (order == 0)
        order = strcmp(a->kind, b->kind);
    return order != 0 ? order : strcmp(a->subject, b->subject);
}

static int by_texts_and_time(const void *left, const void *right)
{
    const struct figure *a = left, *b = right;
    const int order = by_texts(a, b);

    return order != 0 ? order : (a->at > b->at) - (a->at < b->at);
}

/* Sums the entries of a figure that lie in the same period. */
static void merge(struct figures *list, int64_t period_us)
{
    struct figure *last = list->items;

    if (list->count == 0)
        return;
    qsort(list->items, list->count, sizeof(*list->items), by_texts_and_time);
    for (size_t i = 1; i < list->count; i++) {
        struct figure next = list->items[i];

        if (by_texts(last, &next) == 0 &&
            last->at / period_us == next.at / period_us)
            next.amount += last->amount;
        else
            last++;
        *last = next;
    }
    list->count = (size_t)(last - list->items) + 1;
}

/* Skips entries that are expired or unreadable. */
static enum status load(struct application *app,
                        const struct state_table *state,
                        const struct figure_set *set, struct arena *arena,
                        struct figures *list, struct diag *diag)
{
    struct json_members entries;
    struct json_value entry;
    struct figure figure;
    const char *row = NULL;
    enum status status = application_clock(app, &list->now, diag);

    if (status == STATUS_OK)
        status = state_table_get(state, KIND, set->name, "", arena, &row, diag);
    if (row == NULL || row[0] != '[' ||
        json_check(text_of(row), NULL, NULL) != STATUS_OK)
        return status;
    entries = json_members_of(json_first(text_of(row)));
    while (json_items_next(&entries, &entry))
        if (entry.kind == JSON_ARRAY && parse(entry, arena, &figure) &&
            figure.at > list->now - set->keep_us)
            append(list, figure, arena);
    return status;
}

enum status figures_add(struct application *app, const struct figure_set *set,
                        const struct figure *added, size_t count,
                        struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct buffer row = BUFFER_EMPTY;
    struct figures list = {.count = 0};
    const struct state_table state = state_table_of(app->db,
                                                    &app->settings->names);
    enum status status = db_begin(app->db, diag);

    if (status == STATUS_OK)
        status = db_lock_wait(app->db, DB_WAIT_SHORT, diag);
    /* Writing a second row excludes other writers, even of a new set. */
    if (status == STATUS_OK)
        status = state_table_put(&state, KIND, set->name, "lock", "", diag);
    if (status == STATUS_OK)
        status = load(app, &state, set, &arena, &list, diag);
    for (size_t i = 0; i < count; i++) {
        append(&list, added[i], &arena);
        list.items[list.count - 1].at = list.now;
    }
    merge(&list, set->keep_us / PERIODS);
    format(&list, &row);
    if (status == STATUS_OK)
        status = state_table_put(&state, KIND, set->name, "", row.data, diag);
    status = db_end(app->db, status, diag);
    buffer_free(&row);
    arena_free(&arena);
    return status;
}

enum status figures_read(struct application *app,
                         const struct state_table *state,
                         const struct figure_set *set, struct arena *arena,
                         struct figures *sums, struct diag *diag)
{
    enum status status;

    *sums = (struct figures){.count = 0};
    status = load(app, state, set, arena, sums, diag);
    merge(sums, INT64_MAX);
    return status;
}
