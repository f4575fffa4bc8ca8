#include "feature/query/query_walk.h"

#include <strings.h>

/* Above the nesting that SQLite accepts. */
#define DEPTH_MAX 1000

/* Words that follow a column or a table without being its alias. */
#define NO_ALIAS                                                               \
    "group order union intersect except natural left right full inner cross "  \
    "indexed"

void query_walk_fail(struct query_walk *w)
{
    if (w->stop == NULL)
        w->stop = &w->editor.text.tokens[w->at];
    w->at = w->editor.text.count;
}

void query_walk_seek(struct query_walk *w, size_t at)
{
    if (w->stop == NULL)
        w->at = at;
}

bool query_walk_sees(const struct query_walk *w, size_t ahead,
                     const char *words)
{
    return query_text_is(&w->editor.text, w->at + ahead, words);
}

bool query_walk_takes(struct query_walk *w, const char *words)
{
    const bool found = query_walk_sees(w, 0, words);

    w->at += found;
    return found;
}

void query_walk_expect(struct query_walk *w, const char *words)
{
    if (!query_walk_takes(w, words))
        query_walk_fail(w);
}

void query_walk_skip(struct query_walk *w)
{
    if (w->at == w->editor.text.count)
        query_walk_fail(w);
    w->at = w->editor.text.tokens[w->at].end;
}

static bool sees_name(const struct query_walk *w)
{
    return query_text_is_name(&w->editor.text, w->at) ||
           *w->editor.text.tokens[w->at].text.data == '\'';
}

const char *query_walk_name(struct query_walk *w)
{
    if (sees_name(w))
        return query_text_name(&w->editor.text, w->at++);
    query_walk_fail(w);
    return "";
}

const char *query_walk_alias(struct query_walk *w)
{
    if (query_walk_takes(w, "as") ||
        (sees_name(w) && !query_walk_sees(w, 0, NO_ALIAS) &&
         !(query_walk_sees(w, 0, "window") && query_walk_sees(w, 2, "as"))))
        return query_walk_name(w);
    return NULL;
}

struct query_value query_walk_since(struct query_walk *w, size_t from,
                                    struct query_value value)
{
    value.first = &w->editor.text.tokens[from];
    value.last = &w->editor.text.tokens[w->at > from ? w->at - 1 : from];
    return value;
}

bool query_walk_enter(struct query_walk *w)
{
    if (w->depth == DEPTH_MAX)
        query_walk_fail(w);
    w->depth += w->stop == NULL;
    return w->stop == NULL;
}

void query_walk_append(struct query_walk *w, struct query_list *list,
                       struct query_value value)
{
    list->items = arena_grow(w->editor.text.arena, list->items, list->count,
                             sizeof(value));
    list->items[list->count++] = value;
}

static void fill(const struct query_value *value,
                 const struct declaration_field *field)
{
    while (field->type == FIELD_LIST || field->type == FIELD_SET)
        field = field->inner;
    if (field->type == FIELD_DECIMAL)
        query_value_use(value->origin,
                        QUERY_FILLS_DECIMAL |
                            (field->scale > 0 ? QUERY_FILLS_FRACTION : 0));
}

void query_walk_fill(const struct query_value *value, const char *name,
                     const struct declaration_field *fields, size_t count)
{
    for (const struct declaration_field *f = fields; count-- > 0; f++) {
        if (f->name != NULL && strcasecmp(f->name, name) == 0)
            fill(value, f);
        query_walk_fill(value, name, f->inner, f->ninner);
    }
}

static bool has_double(const struct declaration_field *fields, size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (fields[i].type == FIELD_DOUBLE ||
            has_double(fields[i].inner, fields[i].ninner))
            return true;
    return false;
}

static struct query_list walk_once(struct query_walk *w)
{
    const struct query_declaration *query = w->query;
    struct query_list result;

    query_text_undo(&w->editor.text);
    query_walk_seek(w, 0);
    result = query_select(w);
    (void)query_walk_takes(w, ";");
    if (w->at < w->editor.text.count)
        query_walk_fail(w);
    for (size_t i = 0; i < result.count; i++)
        for (const struct declaration_field *f = query->fields;
             f < query->fields + query->nfields; f++) {
            if (strcasecmp(f->name, result.items[i].name) != 0)
                continue;
            fill(&result.items[i], f);
            if (f->type == FIELD_INTEGER ||
                (f->type == FIELD_DECIMAL && f->scale == 0))
                query_value_use(result.items[i].quotients, QUERY_FILLS_WHOLE);
        }
    return result;
}

struct query_list query_walk(struct query_walk *w)
{
    w->editor.is_shared = w->query->is_shared;
    w->editor.has_double = has_double(w->query->fields, w->query->nfields);
    (void)walk_once(w);
    return walk_once(w);
}
