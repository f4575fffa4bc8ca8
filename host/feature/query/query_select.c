#include "feature/query/query_walk.h"

#include <stdlib.h>
#include <strings.h>

#define COMPOUNDS "union intersect except"
#define KEY_ENDS                                                               \
    ", ) ; asc desc nulls collate having window order limit " COMPOUNDS

/* A SELECT, or several that UNION joins. Each row of VALUES counts as one. */
struct compound {
    struct query_scope *arms;
    size_t count;
    bool compares;     /* its rows, for DISTINCT, UNION or ORDER BY */
    bool is_recursive; /* a later arm has read the earlier ones */
};

struct query_cte {
    struct query_cte *outer;
    struct query_cte *visible; /* includes the later ones of its list */
    struct query_scope *scope;
    const char *name;
    struct query_list names; /* from its list of columns */
    size_t body;
    struct compound *running;
    struct query_list result;
    bool is_done;
};

static struct query_list parse_compound(struct query_walk *w,
                                        struct compound *c);

bool query_select_starts(const struct query_walk *w)
{
    return query_walk_sees(w, 0, "(") &&
           query_walk_sees(w, 1, "select with values");
}

/* --- the columns of a result ---------------------------------------------- */

/* Gives each column one form in all arms. */
static struct query_list unite(struct query_walk *w, const struct compound *c)
{
    struct query_value **column = arena_alloc(w->editor.text.arena,
                                              (c->count + 1) * sizeof(void *));
    struct query_list result = {0};

    for (size_t i = 0; c->count > 0 && i < c->arms->result.count; i++) {
        struct query_value value;
        size_t count = 0;
        bool are_columns = true;

        for (size_t k = 0; k < c->count && i < c->arms[k].result.count; k++) {
            column[count++] = &c->arms[k].result.items[i];
            /* The later arms must not change what they have read. */
            if (c->is_recursive)
                query_value_scale(&w->editor, column[k]);
        }
        value = query_value_merge(&w->editor, column, count, c->compares);
        for (size_t k = 0; k < count; k++)
            are_columns &= column[k]->role == QUERY_COLUMN;
        value.role = are_columns ? QUERY_COLUMN : QUERY_COMPUTED;
        value.name = c->arms->result.items[i].name;
        query_walk_append(w, &result, value);
    }
    return result;
}

/* Writes the columns of a star if one of them is converted. Returns the index
 * of the next column. */
static size_t write_star(struct query_walk *w, const struct query_scope *arm,
                         size_t from)
{
    struct query_text *text = &w->editor.text;
    struct query_token *star = arm->items[from].star, *first = star;
    struct buffer list = BUFFER_EMPTY;
    bool is_edited = false;
    size_t to = from;

    for (; to < arm->result.count && arm->items[to].star == star; to++)
        is_edited |= query_text_is_edited(arm->result.items[to].first,
                                          arm->result.items[to].last);
    for (size_t i = from; is_edited && i < to; i++) {
        const struct query_value *column = &arm->result.items[i];

        buffer_printf(&list, "%s %s AS %s", i > from ? "," : "",
                      query_text_part(text, column->first, column->last),
                      query_text_quote(text, text_of(column->name)));
    }
    if (text_equal(star[-1].text, TEXT_LITERAL(".")))
        first -= 2;
    if (is_edited)
        query_text_replace(first, star,
                           arena_string(text->arena, buffer_text(&list)));
    buffer_free(&list);
    return to;
}

/* An edited column keeps its name. */
static void write_items(struct query_walk *w, const struct query_scope *arm)
{
    struct query_text *text = &w->editor.text;

    for (size_t i = 0; arm->items != NULL && i < arm->result.count;) {
        const struct query_value *column = &arm->result.items[i];

        if (arm->items[i].star != NULL) {
            i = write_star(w, arm, i);
        } else if (!arm->items[i++].is_named &&
                   query_text_is_edited(column->first, column->last)) {
            query_text_wrap(text, column->first, column->last, "",
                            query_text_print(
                                text, " AS %s",
                                query_text_quote(text, text_of(column->name))));
        }
    }
}

static struct text source_of(const struct query_value *value)
{
    return (struct text){
        value->first->text.data,
        (size_t)(text_end(value->last->text) - value->first->text.data)};
}

static struct query_item parse_item(struct query_walk *w,
                                    struct query_list *result)
{
    const char *table = NULL, *alias;
    struct query_value value;

    if (query_walk_sees(w, 1, ".") && query_walk_sees(w, 2, "*")) {
        table = query_walk_name(w);
        query_walk_expect(w, ".");
    }
    if (query_walk_takes(w, "*")) {
        query_from_star(w, table, result);
        return (struct query_item){&w->editor.text.tokens[w->at - 1], true};
    }
    value = query_expression(w);
    alias = query_walk_alias(w);
    if (alias != NULL)
        value.name = alias;
    else if (value.name == NULL)
        value.name = arena_string(w->editor.text.arena, source_of(&value));
    query_walk_append(w, result, value);
    return (struct query_item){NULL, alias != NULL};
}

/* The scope gets the items last, because they do not see each other. */
static void parse_items(struct query_walk *w)
{
    struct query_list result = {0};
    struct query_item *items = NULL;
    size_t count = 0;

    do {
        const struct query_item item = parse_item(w, &result);

        if (result.count > QUERY_COLUMNS_MAX)
            query_walk_fail(w);
        for (; count < result.count; count++) {
            items = arena_grow(w->editor.text.arena, items, count,
                               sizeof(item));
            items[count] = item;
        }
    } while (query_walk_takes(w, ","));
    w->scope->result = result;
    w->scope->items = items;
}

/* --- GROUP BY and ORDER BY ------------------------------------------------ */

/* The number of the result's column that a key of one token names, or 0. */
static size_t named_column(struct query_walk *w, const struct query_scope *arm)
{
    const struct query_text *text = &w->editor.text;
    const size_t number = strtoul(text->tokens[w->at].text.data, NULL, 10);

    if (w->at + 1 != text->count && !query_walk_sees(w, 1, KEY_ENDS))
        return 0;
    if (number > 0 && number <= arm->result.count)
        return number;
    for (size_t i = 0; arm->items != NULL && i < arm->result.count; i++)
        if (arm->items[i].is_named && query_text_is_name(text, w->at) &&
            strcasecmp(query_text_name(text, w->at),
                       arm->result.items[i].name) == 0)
            return i + 1;
    return 0;
}

static void skip_key(struct query_walk *w)
{
    while (w->at < w->editor.text.count && (query_walk_sees(w, 0, "collate") ||
                                            !query_walk_sees(w, 0, KEY_ENDS)))
        query_walk_skip(w);
}

static bool takes_order_key(struct query_walk *w, void *unused)
{
    const size_t number = named_column(w, w->scope);
    struct query_value *column;

    (void)unused;
    if (number == 0)
        return false;
    column = &w->scope->result.items[number - 1];
    if (column->form == QUERY_TEXT)
        query_value_collate(&w->editor, column);
    w->at++;
    skip_key(w);
    return true;
}

/* GROUP BY prefers a table's column to an alias. */
static bool takes_group_key(struct query_walk *w, void *unused)
{
    return query_from_find(w->scope, NULL,
                           query_text_name(&w->editor.text, w->at)) == NULL &&
           takes_order_key(w, unused);
}

static bool repeats(const struct query_value *key,
                    const struct query_value *column)
{
    if (key->last - key->first != column->last - column->first)
        return false;
    for (const struct query_token *a = key->first, *b = column->first;
         a <= key->last; a++, b++)
        if (a->text.len != b->text.len ||
            strncasecmp(a->text.data, b->text.data, a->text.len) != 0)
            return false;
    return true;
}

/* The key of a compound must be one of its columns. If it repeats an edited
 * expression, it becomes that column's number. */
static bool takes_compound_key(struct query_walk *w, void *arg)
{
    const struct compound *c = arg;
    const size_t from = w->at;
    const bool is_named = named_column(w, c->arms) > 0;
    struct query_value key = {.kind = QUERY_PLAIN};

    skip_key(w);
    key = query_walk_since(w, from, key);
    for (const struct query_scope *arm = c->arms;
         !is_named && arm < c->arms + c->count; arm++)
        for (size_t i = 0; i < arm->result.count; i++) {
            const struct query_value *column = &arm->result.items[i];

            if (!repeats(&key, column))
                continue;
            if (query_text_is_edited(column->first, column->last))
                query_text_replace(
                    key.first, key.last,
                    query_text_print(&w->editor.text, " %zu ", i + 1));
            return true;
        }
    return true;
}

/* --- SELECT --------------------------------------------------------------- */

static void add_arm(struct query_walk *w, struct compound *c,
                    struct query_scope arm)
{
    c->arms = arena_grow(w->editor.text.arena, c->arms, c->count, sizeof(arm));
    c->arms[c->count++] = arm;
}

static void parse_values(struct query_walk *w, struct compound *c)
{
    do {
        struct query_scope row = {.outer = w->scope};

        query_walk_expect(w, "(");
        do {
            struct query_value value = query_expression(w);

            value.name = query_text_print(&w->editor.text, "column%zu",
                                          row.result.count + 1);
            query_walk_append(w, &row.result, value);
        } while (query_walk_takes(w, ","));
        query_walk_expect(w, ")");
        add_arm(w, c, row);
    } while (query_walk_takes(w, ","));
}

/* Skips the select list, which needs the tables. */
static bool finds_from(struct query_walk *w)
{
    while (w->at < w->editor.text.count &&
           !query_walk_sees(w, 0, "from ) " COMPOUNDS))
        /* IS DISTINCT FROM is an operator. */
        if (!query_walk_takes(w, "distinct") || !query_walk_takes(w, "from"))
            query_walk_skip(w);
    return query_walk_takes(w, "from");
}

static void parse_clauses(struct query_walk *w)
{
    if (query_walk_takes(w, "where"))
        (void)query_expression(w);
    if (query_walk_takes(w, "group"))
        query_window_keys(w, takes_group_key, NULL);
    if (query_walk_takes(w, "having"))
        (void)query_expression(w);
    if (!query_walk_takes(w, "window"))
        return;
    do {
        (void)query_walk_name(w);
        query_walk_expect(w, "as");
        query_window(w, true);
    } while (query_walk_takes(w, ","));
}

static void parse_arm(struct query_walk *w, struct compound *c)
{
    struct query_scope arm = {.outer = w->scope};
    size_t items, end = 0;

    if (query_walk_takes(w, "values")) {
        parse_values(w, c);
        return;
    }
    query_walk_expect(w, "select");
    c->compares |= query_walk_sees(w, 0, "distinct");
    (void)query_walk_takes(w, "distinct all");
    items = w->at;
    w->scope = &arm;
    if (finds_from(w)) {
        query_from_list(w);
        end = w->at;
    }
    query_walk_seek(w, items);
    parse_items(w);
    if (end > 0) {
        query_walk_expect(w, "from");
        query_from_finish(w);
        query_walk_seek(w, end);
    }
    parse_clauses(w);
    if (c->count == 0 && query_walk_takes(w, "order"))
        query_window_keys(w, takes_order_key, NULL);
    w->scope = arm.outer;
    add_arm(w, c, arm);
}

/* --- WITH ----------------------------------------------------------------- */

static void parse_cte(struct query_walk *w, struct query_cte *cte)
{
    const struct query_walk former = *w;
    struct compound body = {0};

    w->ctes = cte->visible;
    w->scope = cte->scope;
    query_walk_seek(w, cte->body + 1);
    cte->running = &body;
    cte->result = parse_compound(w, &body);
    cte->running = NULL;
    cte->is_done = true;
    query_walk_expect(w, ")");
    w->ctes = former.ctes;
    w->scope = former.scope;
    query_walk_seek(w, former.at);
}

bool query_select_cte(struct query_walk *w, const char *name,
                      struct query_list *columns)
{
    struct query_cte *cte = w->ctes;

    while (cte != NULL && strcasecmp(cte->name, name) != 0)
        cte = cte->outer;
    if (cte == NULL)
        return false;
    if (cte->running != NULL) {
        cte->running->is_recursive = true;
        cte->result = unite(w, cte->running);
    } else if (!cte->is_done) {
        parse_cte(w, cte);
    }
    *columns = cte->result;
    for (size_t i = 0; i < columns->count && i < cte->names.count; i++)
        columns->items[i].name = cte->names.items[i].name;
    return true;
}

/* A body is parsed when it is first used, because it may use a later one. */
static void parse_with(struct query_walk *w)
{
    const struct query_cte *outer = w->ctes;

    (void)query_walk_takes(w, "recursive");
    do {
        struct query_cte *cte = arena_alloc(w->editor.text.arena, sizeof(*cte));

        *cte = (struct query_cte){
            .outer = w->ctes, .scope = w->scope, .name = query_walk_name(w)};
        while (query_walk_takes(w, "( ,"))
            query_walk_append(w, &cte->names,
                              (struct query_value){.name = query_walk_name(w)});
        (void)query_walk_takes(w, ")");
        query_walk_expect(w, "as");
        (void)query_walk_takes(w, "not");
        (void)query_walk_takes(w, "materialized");
        cte->body = w->at;
        query_walk_skip(w);
        w->ctes = cte;
    } while (query_walk_takes(w, ","));
    for (struct query_cte *cte = w->ctes; cte != outer; cte = cte->outer)
        cte->visible = w->ctes;
}

static struct query_list parse_compound(struct query_walk *w,
                                        struct compound *c)
{
    struct query_cte *ctes = w->ctes;
    struct query_list result = {0};

    if (!query_walk_enter(w))
        return result;
    if (query_walk_takes(w, "with"))
        parse_with(w);
    parse_arm(w, c);
    while (query_walk_takes(w, COMPOUNDS)) {
        c->compares |= !query_walk_takes(w, "all");
        parse_arm(w, c);
    }
    c->compares |= query_walk_sees(w, 0, "order");
    result = unite(w, c);
    if (query_walk_takes(w, "order"))
        query_window_keys(w, takes_compound_key, c);
    for (size_t i = 0; i < c->count; i++)
        write_items(w, &c->arms[i]);
    if (query_walk_takes(w, "limit"))
        do {
            struct query_value limit = query_expression(w);

            query_value_scale(&w->editor, &limit);
        } while (query_walk_takes(w, ", offset"));
    w->ctes = ctes;
    w->depth--;
    return result;
}

struct query_list query_select(struct query_walk *w)
{
    struct compound c = {0};

    return parse_compound(w, &c);
}
