#include "driver/db/exact.h"
#include "feature/query/query_walk.h"

#define FRAMES       "rows range groups"
#define RANGE_PLACES 6

static struct query_value parse_key(struct query_walk *w)
{
    struct query_value key = query_expression(w);

    if (key.form == QUERY_TEXT)
        query_value_collate(&w->editor, &key);
    return key;
}

static void skip_direction(struct query_walk *w)
{
    (void)query_walk_takes(w, "asc desc");
    if (query_walk_takes(w, "nulls"))
        query_walk_expect(w, "first last");
}

void query_window_keys(struct query_walk *w,
                       bool (*named)(struct query_walk *w, void *arg),
                       void *arg)
{
    query_walk_expect(w, "by");
    do {
        if (named == NULL || !named(w, arg))
            (void)parse_key(w);
        skip_direction(w);
    } while (query_walk_takes(w, ","));
}

/* SQLite adds an offset to the key itself, which is exact only for integers.
 * An offset must be constant, so it cannot call a function. */
static void scale_offset(struct query_walk *w, size_t from,
                         struct query_value *key)
{
    struct query_value offset = query_walk_since(w, from, *key);

    if (key->kind != QUERY_DECIMAL || key->scale > EXACT_SCALE_MAX ||
        (!w->editor.is_shared && key->form != QUERY_UNITS)) {
        if (key->form == QUERY_TEXT)
            query_value_number(&w->editor, key);
        return;
    }
    /* A handler's column may hold more places than it declares. */
    if (key->form != QUERY_UNITS)
        query_value_units(&w->editor, key,
                          key->scale > RANGE_PLACES ? key->scale
                                                    : RANGE_PLACES);
    query_value_wrap(&w->editor, &offset, " CAST((",
                     query_text_print(&w->editor.text,
                                      ") * 1e%d * (1 + 1e-15) AS INTEGER)",
                                      key->scale));
}

/* `key` is NULL unless the offsets are distances from it. */
static void parse_frame(struct query_walk *w, struct query_value *key)
{
    for (size_t from = w->at; w->stop == NULL && !query_walk_sees(w, 0, ")");) {
        if (key != NULL && query_walk_sees(w, 0, "preceding following") &&
            !query_text_is(&w->editor.text, from, "unbounded"))
            scale_offset(w, from, key);
        if (query_walk_takes(w, "between and"))
            from = w->at;
        else
            query_walk_skip(w);
    }
}

void query_window(struct query_walk *w, bool is_named)
{
    struct query_value key = {.kind = QUERY_PLAIN};
    bool is_range;

    query_walk_expect(w, "(");
    if (!query_walk_sees(w, 0, "partition order ) " FRAMES))
        (void)query_walk_name(w);
    if (query_walk_takes(w, "partition"))
        query_window_keys(w, NULL, NULL);
    if (query_walk_takes(w, "order")) {
        query_walk_expect(w, "by");
        do {
            key = parse_key(w);
            skip_direction(w);
        } while (query_walk_takes(w, ","));
    }
    is_range = query_walk_sees(w, 0, "range");
    if (query_walk_takes(w, FRAMES))
        parse_frame(w, is_range ? &key : NULL);
    else if (is_named && key.kind == QUERY_DECIMAL)
        query_value_number(&w->editor, &key);
    query_walk_expect(w, ")");
}
