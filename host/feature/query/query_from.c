#include "feature/query/query_walk.h"

#include <strings.h>

#define JOINS "natural left right full inner cross outer"

/* As many as SQLite has in one FROM. */
#define TABLES_MAX 200

/* The role of a column in a join with USING or NATURAL. */
enum sharing { OWN, SHARED, HIDDEN };

struct query_from {
    const char *name;  /* or NULL */
    const char *group; /* the alias of the parentheses around it, or NULL */
    struct query_token *first, *last; /* without the alias */
    bool has_alias;
    struct query_list columns; /* written as their quoted names */
    enum sharing *sharing;     /* one for each column */
};

static bool is_called(const struct query_from *table, const char *name)
{
    return name == NULL ||
           (table->name != NULL && strcasecmp(table->name, name) == 0) ||
           (table->group != NULL && strcasecmp(table->group, name) == 0);
}

static size_t index_of(const struct query_list *columns, const char *name)
{
    size_t i = 0;

    while (i < columns->count && strcasecmp(columns->items[i].name, name) != 0)
        i++;
    return i;
}

const struct query_value *query_from_find(const struct query_scope *scope,
                                          const char *table, const char *name)
{
    for (size_t k = 0; k < scope->ntables; k++) {
        const struct query_list *columns = &scope->tables[k].columns;
        const size_t i = index_of(columns, name);

        if (i < columns->count && is_called(&scope->tables[k], table))
            return &columns->items[i];
    }
    return NULL;
}

void query_from_star(struct query_walk *w, const char *table,
                     struct query_list *list)
{
    const struct query_text *text = &w->editor.text;

    for (size_t k = 0; k < w->scope->ntables; k++) {
        const struct query_from *t = &w->scope->tables[k];

        for (size_t i = 0; is_called(t, table) && i < t->columns.count; i++) {
            struct query_value column = t->columns.items[i];
            const char *name = query_text_quote(
                text,
                text_of(column.units != NULL ? column.units : column.name));

            if (table == NULL && t->sharing[i] == HIDDEN)
                continue;
            if (t->name != NULL && (table != NULL || t->sharing[i] == OWN))
                name = query_text_print(
                    text, "%s.%s", query_text_quote(text, text_of(t->name)),
                    name);
            column = query_value_detach(&w->editor, column, name);
            /* As an edit, because the star itself has both columns. */
            if (column.units != NULL)
                column.first->instead = name;
            column.units = NULL;
            query_walk_append(w, list, column);
        }
    }
}

/* --- one table ------------------------------------------------------------ */

static struct query_value value_of(struct query_walk *w,
                                   struct query_column *column)
{
    struct query_value value = {.name = column->name,
                                .units = column->units,
                                .kind = column->kind,
                                .form = column->form,
                                .role = QUERY_COLUMN,
                                .scale = column->scale};

    if (column->form != QUERY_TEXT)
        return value;
    value.origin = value.texts = query_value_origin(&w->editor, &column->uses);
    if (column->uses == 0)
        value.form = QUERY_NUMBER;
    else
        value.kind = QUERY_DECIMAL;
    if (column->uses & (QUERY_FILLS_FRACTION | QUERY_MEETS_DECIMAL))
        value.scale = QUERY_SCALE_ANY;
    return value;
}

static struct query_list parse_name(struct query_walk *w, const char **name)
{
    struct query_list list = {0};
    struct query_column *columns;
    size_t count;

    *name = query_walk_name(w);
    if (query_walk_takes(w, "."))
        *name = query_walk_name(w);
    else if (query_select_cte(w, *name, &list))
        return list;
    columns = w->table(w->table_arg, *name, &count);
    for (size_t i = 0; i < count; i++)
        query_walk_append(w, &list, value_of(w, &columns[i]));
    return list;
}

static void parse_arguments(struct query_walk *w)
{
    if (!query_walk_takes(w, "(") || query_walk_takes(w, ")"))
        return;
    do {
        struct query_value arg = query_expression(w);

        query_value_scale(&w->editor, &arg);
    } while (query_walk_takes(w, ","));
    query_walk_expect(w, ")");
}

struct query_list query_from_named(struct query_walk *w, const char **name)
{
    const struct query_list list = parse_name(w, name);

    parse_arguments(w);
    return list;
}

static void put_off(struct query_walk *w, struct query_scope *scope)
{
    scope->later = arena_grow(w->editor.text.arena, scope->later, scope->nlater,
                              sizeof(*scope->later));
    scope->later[scope->nlater++] = w->at;
}

static void add_table(struct query_walk *w, struct query_from table,
                      struct query_list columns)
{
    struct query_scope *scope = w->scope;
    struct query_editor *editor = &w->editor;

    for (size_t i = 0; i < columns.count; i++) {
        struct query_value column = columns.items[i];

        /* SQLite numbers a repeated name in this way. */
        for (int n = 1; index_of(&table.columns, column.name) < i && n < 5; n++)
            column.name = query_text_print(&editor->text, "%s:%d",
                                           columns.items[i].name, n);
        if (column.role != QUERY_COLUMN)
            column.role = QUERY_COMPUTED;
        query_walk_append(
            w, &table.columns,
            query_value_detach(
                editor, column,
                query_text_quote(&editor->text, text_of(column.name))));
    }
    table.sharing = arena_alloc_zero(
        editor->text.arena, (columns.count + 1) * sizeof(*table.sharing));
    scope->tables = arena_grow(editor->text.arena, scope->tables,
                               scope->ntables, sizeof(table));
    scope->tables[scope->ntables++] = table;
    if (scope->ntables > TABLES_MAX)
        query_walk_fail(w);
}

static void parse_table(struct query_walk *w)
{
    struct query_scope *scope = w->scope;
    struct query_from table = {.first = &w->editor.text.tokens[w->at]};
    struct query_list columns;
    const char *alias;

    /* A subquery does not see the tables beside it. */
    w->scope = scope->outer;
    if (query_walk_takes(w, "(")) {
        columns = query_select(w);
        query_walk_expect(w, ")");
    } else {
        columns = parse_name(w, &table.name);
        if (query_walk_sees(w, 0, "(")) {
            put_off(w, scope);
            query_walk_skip(w);
        }
    }
    w->scope = scope;
    table.last = &w->editor.text.tokens[w->at - 1];
    alias = query_walk_alias(w);
    table.has_alias = alias != NULL;
    table.name = alias != NULL ? alias : table.name;
    if (query_walk_takes(w, "not")) {
        query_walk_expect(w, "indexed");
    } else if (query_walk_takes(w, "indexed")) {
        query_walk_expect(w, "by");
        (void)query_walk_name(w);
    }
    add_table(w, table, columns);
}

/* --- joins ---------------------------------------------------------------- */

/* Gives the units their fields' names, in the subquery of write_table. */
static void rename_units(struct query_walk *w, const struct query_from *table)
{
    for (size_t i = 0; i < table->columns.count; i++)
        query_value_read_units(&w->editor, &table->columns.items[i],
                               table->columns.items[i].first);
}

/* Joins a column of the tables from `right` on with one of the earlier ones. */
static void share(struct query_walk *w, size_t left, size_t right,
                  const char *name)
{
    struct query_value *pair[2] = {NULL, NULL};
    const struct query_from *tables[2] = {NULL, NULL};
    enum sharing *sharing[2] = {NULL, NULL};

    for (size_t k = left; k < w->scope->ntables; k++) {
        struct query_from *t = &w->scope->tables[k];
        const size_t i = index_of(&t->columns, name), side = k >= right;

        if (i < t->columns.count && pair[side] == NULL) {
            pair[side] = &t->columns.items[i];
            tables[side] = t;
            sharing[side] = &t->sharing[i];
        }
    }
    if (pair[0] == NULL || pair[1] == NULL)
        return;
    *sharing[0] = SHARED;
    *sharing[1] = HIDDEN;
    if (pair[0]->kind == QUERY_DECIMAL || pair[1]->kind == QUERY_DECIMAL) {
        rename_units(w, tables[0]);
        rename_units(w, tables[1]);
        query_value_use(pair[pair[0]->kind == QUERY_DECIMAL]->texts,
                        pair[0]->kind != pair[1]->kind ? QUERY_MEETS_DECIMAL
                                                       : 0);
        (void)query_value_merge(&w->editor, pair, 2,
                                pair[0]->scale > 0 || pair[1]->scale > 0 ||
                                    pair[0]->form != pair[1]->form);
    }
}

static void parse_constraint(struct query_walk *w, size_t left, size_t right)
{
    if (query_walk_takes(w, "using")) {
        query_walk_expect(w, "(");
        do
            share(w, left, right, query_walk_name(w));
        while (query_walk_takes(w, ","));
        query_walk_expect(w, ")");
    } else if (query_walk_sees(w, 0, "on")) {
        put_off(w, w->scope);
        while (
            w->at < w->editor.text.count &&
            !query_walk_sees(w, 0,
                             ", ) ; join where group having order limit "
                             "union intersect except") &&
            !(query_walk_sees(w, 0, JOINS) &&
              query_walk_sees(w, 1, "join " JOINS)) &&
            !(query_walk_sees(w, 0, "window") && query_walk_sees(w, 2, "as")))
            query_walk_skip(w);
    }
}

static void parse_nested(struct query_walk *w)
{
    const size_t first = w->scope->ntables;
    const char *alias;

    if (!query_walk_enter(w))
        return;
    w->at++;
    query_from_list(w);
    query_walk_expect(w, ")");
    w->depth--;
    alias = query_walk_alias(w);
    for (size_t k = first; alias != NULL && k < w->scope->ntables; k++)
        w->scope->tables[k].group = alias;
}

void query_from_list(struct query_walk *w)
{
    const struct query_scope *scope = w->scope;
    const size_t left = scope->ntables;
    bool is_natural = false;

    do {
        const size_t right = scope->ntables;

        if (query_walk_sees(w, 0, "(") && !query_select_starts(w))
            parse_nested(w);
        else
            parse_table(w);
        for (size_t k = right; is_natural && k < scope->ntables; k++)
            for (size_t i = 0; i < scope->tables[k].columns.count; i++)
                share(w, left, right, scope->tables[k].columns.items[i].name);
        parse_constraint(w, left, right);
        for (is_natural = false; query_walk_sees(w, 0, JOINS); w->at++)
            is_natural |= query_walk_sees(w, 0, "natural");
    } while (query_walk_takes(w, ", join"));
}

/* USING cannot hold a conversion, so a subquery replaces the table. */
static void write_table(struct query_walk *w, const struct query_from *table)
{
    struct query_text *text = &w->editor.text;
    struct buffer list = BUFFER_EMPTY;
    bool is_edited = false;

    for (size_t i = 0; i < table->columns.count; i++) {
        const struct query_token *token = table->columns.items[i].first;

        is_edited |= query_text_is_edited(token, token);
    }
    for (size_t i = 0; is_edited && i < table->columns.count; i++) {
        struct query_value *column = &table->columns.items[i];

        buffer_printf(&list, "%s%s AS " TEXT_FORMAT, i > 0 ? ", " : "",
                      query_text_part(text, column->first, column->first),
                      TEXT_ARGS(column->first->text));
    }
    if (is_edited)
        query_text_wrap(
            text, table->first, table->last,
            query_text_print(text, " (SELECT %s FROM ", list.data),
            table->has_alias || table->name == NULL
                ? ")"
                : query_text_print(
                      text, ") AS %s",
                      query_text_quote(text, text_of(table->name))));
    buffer_free(&list);
}

void query_from_finish(struct query_walk *w)
{
    const struct query_scope *scope = w->scope;

    for (size_t i = 0; i < scope->nlater; i++) {
        query_walk_seek(w, scope->later[i]);
        if (query_walk_takes(w, "on"))
            (void)query_expression(w);
        else
            parse_arguments(w);
    }
    for (size_t k = 0; k < scope->ntables; k++)
        write_table(w, &scope->tables[k]);
}
