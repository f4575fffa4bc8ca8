#include "feature/query/query_value.h"

#include "driver/db/exact.h"

struct query_origin {
    unsigned *uses; /* NULL in a pair */
    unsigned seen;
    struct query_origin *left, *right;
};

struct query_origin *query_value_origin(struct query_editor *editor,
                                        unsigned *uses)
{
    struct query_origin *origin = arena_alloc_zero(editor->text.arena,
                                                   sizeof(*origin));

    origin->uses = uses;
    return origin;
}

struct query_origin *query_value_join(struct query_editor *editor,
                                      struct query_origin *a,
                                      struct query_origin *b)
{
    struct query_origin *pair;

    if (a == NULL || b == NULL)
        return a != NULL ? a : b;
    pair = query_value_origin(editor, NULL);
    pair->left = a;
    pair->right = b;
    return pair;
}

void query_value_use(struct query_origin *origin, unsigned uses)
{
    for (; origin != NULL && (uses & ~origin->seen) != 0;
         origin = origin->left) {
        origin->seen |= uses;
        if (origin->uses != NULL)
            *origin->uses |= uses;
        query_value_use(origin->right, uses);
    }
}

/* A query with a double field may need long intermediate results. */
const char *query_value_site(struct query_editor *editor,
                             struct query_value *value)
{
    unsigned *uses = &value->first->uses;

    value->origin = query_value_join(editor, value->origin,
                                     query_value_origin(editor, uses));
    return value->kind == QUERY_DOUBLE ||
                   (editor->has_double && !(*uses & QUERY_FILLS_DECIMAL))
               ? EXACT_LENIENT
               : "";
}

struct query_value query_value_detach(struct query_editor *editor,
                                      struct query_value value,
                                      const char *text)
{
    value.first = value.last = arena_alloc_zero(editor->text.arena,
                                                sizeof(*value.first));
    value.first->text = text_of(text);
    return value;
}

void query_value_read_units(struct query_editor *editor,
                            struct query_value *value, struct query_token *name)
{
    if (value->units != NULL)
        name->instead = query_text_quote(&editor->text, text_of(value->units));
    value->units = NULL;
}

void query_value_wrap(struct query_editor *editor, struct query_value *value,
                      const char *before, const char *after)
{
    query_text_wrap(&editor->text, value->first, value->last, before, after);
    value->role = QUERY_COMPUTED;
}

void query_value_scale(struct query_editor *editor, struct query_value *value)
{
    if (value->form != QUERY_UNITS)
        return;
    query_value_wrap(editor, value,
                     query_text_print(&editor->text, " " EXACT_READ "%s(",
                                      query_value_site(editor, value)),
                     query_text_print(&editor->text, ", %d)", value->scale));
    value->form = QUERY_NUMBER;
}

void query_value_number(struct query_editor *editor, struct query_value *value)
{
    query_value_scale(editor, value);
    if (value->form != QUERY_NUMBER)
        query_value_wrap(editor, value, " " EXACT_NUMBER "(", ")");
    value->form = QUERY_NUMBER;
    value->texts = NULL;
}

/* Keeps all digits of a constant, for a function that takes text too. */
static void spell(struct query_editor *editor, struct query_value *value)
{
    if (value->role == QUERY_LITERAL)
        query_value_wrap(editor, value, "'", "'");
    else if (value->role == QUERY_ARGUMENT)
        value->first->is_spelled = true;
    else
        query_value_number(editor, value);
}

/* A zero stays, because a partial index may be for `price > 0`. */
void query_value_units(struct query_editor *editor, struct query_value *value,
                       int scale)
{
    struct exact_digits digits;

    if (value->kind == QUERY_NULL ||
        (value->form == QUERY_UNITS && value->scale == scale) ||
        (value->role == QUERY_LITERAL &&
         exact_scan(value->last->text, &digits) && digits.sign == 0))
        return;
    spell(editor, value);
    query_value_wrap(editor, value, " " EXACT_STORED "(",
                     query_text_print(&editor->text, ", %d)", scale));
    value->form = QUERY_UNITS;
    value->scale = scale;
}

void query_value_collate(struct query_editor *editor, struct query_value *value)
{
    if (value->role == QUERY_COLLATED)
        return;
    if (value->form != QUERY_TEXT)
        spell(editor, value);
    query_value_wrap(editor, value, " (" EXACT_TEXT "(",
                     ") COLLATE " EXACT_COLLATION ")");
    value->form = QUERY_TEXT;
    value->role = QUERY_COLLATED;
}

struct query_value query_value_merge(struct query_editor *editor,
                                     struct query_value **values, size_t count,
                                     bool are_compared)
{
    struct query_value all = {.kind = QUERY_NULL};
    bool differ = false, has_text = false;

    for (size_t i = 0; i < count; i++) {
        const struct query_value *v = values[i];

        if (v->kind == QUERY_NULL)
            continue;
        differ |= all.kind != QUERY_NULL &&
                  (v->form != all.form ||
                   (v->form == QUERY_UNITS && v->scale != all.scale));
        has_text |= v->form == QUERY_TEXT;
        all.form = v->form;
        all.kind = v->kind > all.kind ? v->kind : all.kind;
        all.scale = v->scale > all.scale ? v->scale : all.scale;
    }
    for (size_t i = 0; i < count; i++) {
        if (has_text && are_compared)
            query_value_collate(editor, values[i]);
        else if (differ && values[i]->form != QUERY_TEXT)
            query_value_number(editor, values[i]);
        all.origin = query_value_join(editor, all.origin, values[i]->origin);
        all.texts = query_value_join(editor, all.texts, values[i]->texts);
        all.quotients = query_value_join(editor, all.quotients,
                                         values[i]->quotients);
    }
    all.form = has_text ? QUERY_TEXT : differ ? QUERY_NUMBER : all.form;
    return all;
}
