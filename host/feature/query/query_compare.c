#include "feature/query/query_compare.h"

#include "driver/db/exact.h"

/* An operand that is written three times has at most this many tokens. */
#define REPEATED_MAX 16

struct operands {
    struct query_editor *editor;
    enum query_test test;
    struct query_value *values;
    size_t count;
    /* The operator of QUERY_OPERATOR: its token, and 1 if it holds for a
     * greater left side, -1 if for a smaller one, and 0 if it is = or <>. */
    struct query_token *sign;
    int direction;
};

/* --- texts ---------------------------------------------------------------- */

/* A whole amount has one spelling, so the equality of its text is right. */
static bool compares_texts(const struct operands *o)
{
    bool has_text = false,
         is_enough = o->direction == 0 && o->test != QUERY_BETWEEN;

    for (const struct query_value *v = o->values; v < o->values + o->count;
         v++) {
        has_text |= v->form == QUERY_TEXT;
        is_enough &= v->form == QUERY_TEXT
                         ? v->role == QUERY_COLUMN && v->scale == 0
                         : v->kind < QUERY_DECIMAL;
    }
    for (size_t i = 0; has_text && !is_enough && i < o->count; i++)
        query_value_collate(o->editor, &o->values[i]);
    return has_text;
}

/* --- stored integers ------------------------------------------------------ */

static bool compares_units(const struct operands *o)
{
    const struct query_value *stored = NULL;
    size_t units = 0;
    bool has_column = false;

    for (const struct query_value *v = o->values; v < o->values + o->count;
         v++) {
        has_column |= v->role == QUERY_COLUMN && v->form != QUERY_UNITS;
        units += v->form == QUERY_UNITS;
        if (v->form == QUERY_UNITS &&
            (stored == NULL ||
             (stored->role != QUERY_COLUMN && v->role == QUERY_COLUMN)))
            stored = v;
    }
    /* Two converted numbers between the same integers would be equal. */
    if (stored != NULL && !has_column &&
        (stored == o->values || units + 1 == o->count)) {
        for (size_t i = 0; i < o->count; i++)
            query_value_units(o->editor, &o->values[i], stored->scale);
        return true;
    }
    for (struct query_value *v = o->values; v < o->values + o->count; v++)
        if (v->form == QUERY_UNITS) {
            query_value_scale(o->editor, v);
            /* The cast makes a comparison with a string numeric. */
            query_value_wrap(o->editor, v, " CAST(", " AS REAL)");
        }
    return false;
}

/* --- columns that SQLite has parsed --------------------------------------- */

static bool is_parsed_column(const struct query_value *value)
{
    return value->form == QUERY_PARSED && value->role == QUERY_COLUMN;
}

static void widen(struct query_editor *editor, struct query_value *value,
                  int direction)
{
    query_value_wrap(editor, value, " " EXACT_NEXT "(",
                     direction < 0 ? ", -1)" : ", 1)");
}

static const char *neighbours(struct query_editor *editor,
                              const struct query_value *value)
{
    const char *text = query_text_part(&editor->text, value->first,
                                       value->last);

    return query_text_print(
        &editor->text, " " EXACT_NEXT "(%s, -1), %s, " EXACT_NEXT "(%s, 1)",
        text, text, text);
}

static void widen_operator(const struct operands *o, size_t column)
{
    struct query_text *text = &o->editor->text;
    struct query_value *name = &o->values[column], *other = &o->values[!column];
    const bool includes = text_end(o->sign->text)[-1] == '=';

    if (o->direction != 0)
        widen(o->editor, other,
              o->direction * (includes ? -1 : 1) * (column == 0 ? 1 : -1));
    else
        query_text_replace(
            o->values[0].first, o->values[1].last,
            query_text_print(text, " %s %s (%s)",
                             query_text_part(text, name->first, name->last),
                             *o->sign->text.data == '=' ? "IN" : "NOT IN",
                             neighbours(o->editor, other)));
}

/* A handler's column holds the nearest double if a number was written, but
 * perhaps its neighbour if a string was. Both must match. */
static bool compares_parsed(const struct operands *o)
{
    const size_t column = o->test == QUERY_OPERATOR &&
                          !is_parsed_column(&o->values[0]);

    if (o->test == QUERY_SAME || !is_parsed_column(&o->values[column]))
        return false;
    for (size_t i = 0; i < o->count; i++)
        if (o->values[i].last - o->values[i].first >= REPEATED_MAX &&
            o->direction == 0 && o->test != QUERY_BETWEEN)
            return false;
    for (size_t i = 0; i < o->count; i++) {
        struct query_value *v = &o->values[i];

        if (is_parsed_column(v) || v->scale <= EXACT_PARSED_PLACES)
            continue;
        query_value_number(o->editor, v);
        if (o->test == QUERY_OPERATOR)
            widen_operator(o, column);
        else if (o->test == QUERY_BETWEEN)
            widen(o->editor, v, i == 1 ? -1 : 1);
        else
            query_text_replace(v->first, v->last, neighbours(o->editor, v));
    }
    return true;
}

/* --- all operands --------------------------------------------------------- */

static void compare_scalars(const struct operands *o)
{
    size_t decimals = 0, long_ones = 0;

    for (const struct query_value *v = o->values; v < o->values + o->count;
         v++) {
        decimals += v->kind == QUERY_DECIMAL;
        long_ones += v->kind == QUERY_DECIMAL && v->scale > EXACT_PARSED_PLACES;
    }
    if (decimals == 0 || (o->count == 2 && o->values[1].kind == QUERY_NULL))
        return;
    for (size_t i = 0; i < o->count; i++)
        if (o->values[i].kind != QUERY_DECIMAL || decimals > 1)
            query_value_use(o->values[i].texts, QUERY_MEETS_DECIMAL);
    if (compares_texts(o) || compares_units(o) || compares_parsed(o))
        return;
    for (struct query_value *v = o->values; v < o->values + o->count; v++) {
        if (v->role == QUERY_STRING)
            query_value_wrap(o->editor, v, " " EXACT_NUMBER "(", ")");
        else if (long_ones > 1)
            query_value_number(o->editor, v);
    }
}

/* Converts the columns of a subquery from outside, which keeps its meaning. */
static void write_subquery(struct query_editor *editor,
                           struct query_value *value)
{
    struct buffer names = BUFFER_EMPTY, list = BUFFER_EMPTY;
    bool is_edited = false;

    for (size_t i = 0; i < value->count; i++) {
        const struct query_token *token = value->items[i].first;

        is_edited |= query_text_is_edited(token, token);
        buffer_printf(&names, "%s" TEXT_FORMAT, i > 0 ? ", " : "",
                      TEXT_ARGS(token->text));
        buffer_printf(&list, "%s%s", i > 0 ? ", " : "",
                      query_text_part(&editor->text, token, token));
    }
    if (is_edited)
        query_value_wrap(
            editor, value,
            query_text_print(&editor->text,
                             " (WITH moontide_row(%s) AS (SELECT * FROM ",
                             names.data),
            query_text_print(&editor->text, ") SELECT %s FROM moontide_row)",
                             list.data));
    buffer_free(&list);
    buffer_free(&names);
}

static size_t width_of(const struct query_value *value)
{
    return value->count > 0 ? value->count : 1;
}

static void compare_rows(struct operands *o)
{
    struct query_value *rows = o->values;

    for (size_t i = 1; i < o->count; i++)
        if (width_of(&rows[i]) != width_of(rows))
            return;
    o->direction |= o->test == QUERY_BETWEEN;
    o->test = QUERY_SAME;
    o->values = arena_alloc(o->editor->text.arena, o->count * sizeof(*rows));
    for (size_t k = 0; k < width_of(rows); k++) {
        for (size_t i = 0; i < o->count; i++)
            o->values[i] = rows[i].count > 0 ? rows[i].items[k] : rows[i];
        compare_scalars(o);
    }
    for (size_t i = 0; i < o->count; i++)
        if (rows[i].is_subquery)
            write_subquery(o->editor, &rows[i]);
}

void query_compare(struct query_editor *editor, enum query_test test,
                   struct query_value *values, size_t count)
{
    struct operands o = {editor, test, values, count, NULL, 0};

    if (count < 2)
        return;
    if (test == QUERY_OPERATOR) {
        o.sign = values->last + 1;
        o.direction = (memchr(o.sign->text.data, '>', o.sign->text.len) !=
                       NULL) -
                      (*o.sign->text.data == '<');
    }
    if (values[1].count > 0)
        compare_rows(&o);
    else
        compare_scalars(&o);
}
