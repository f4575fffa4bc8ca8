#include "driver/db/exact.h"
#include "feature/query/query_compare.h"
#include "feature/query/query_exact.h"
#include "feature/query/query_walk.h"

#include <ctype.h>
#include <stdlib.h>
#include <strings.h>

#define MATCHES "like glob regexp match"

/* SQLite's levels of precedence, the loosest first. */
enum level { LOGIC, EQUALITY, ORDER, BITS, SUM, PRODUCT, CONCAT, POSTFIX };

static struct query_value parse(struct query_walk *w, enum level level);

static struct query_value plain(struct query_walk *w, size_t from)
{
    return query_walk_since(w, from, (struct query_value){.kind = QUERY_PLAIN});
}

/* Takes expressions with commas between them. */
static void parse_list(struct query_walk *w, struct query_list *list)
{
    do
        query_walk_append(w, list, query_expression(w));
    while (query_walk_takes(w, ","));
}

/* --- operands ------------------------------------------------------------- */

static struct query_value parse_number(struct query_walk *w)
{
    const struct text token = w->editor.text.tokens[w->at++].text;
    struct query_value value = {.kind = QUERY_PLAIN};
    struct exact_digits digits;

    if (!exact_scan(token, &digits))
        return value;
    value.role = QUERY_LITERAL;
    if (strspn(token.data, "0123456789") >= token.len)
        return value;
    w->has_long_number |= digits.count > EXACT_DIGITS;
    value.kind = QUERY_DECIMAL;
    value.scale = digits.count > digits.point
                      ? (int)(digits.count - digits.point)
                      : 0;
    value.form = value.scale > EXACT_PARSED_PLACES ? QUERY_PARSED
                                                   : QUERY_NUMBER;
    return value;
}

static struct query_value parse_argument(struct query_walk *w)
{
    const size_t place = strtoul(w->editor.text.tokens[w->at++].text.data + 1,
                                 NULL, 10);
    const struct declaration_field *arg;

    if (place == 0 || place > w->query->nplaces)
        return (struct query_value){.kind = QUERY_PLAIN};
    arg = &w->query->args[w->query->places[place - 1]];
    if (arg->type == FIELD_DECIMAL)
        return (struct query_value){
            .kind = QUERY_DECIMAL, .role = QUERY_ARGUMENT, .scale = arg->scale};
    if (arg->type == FIELD_TEXT)
        return (struct query_value){
            .kind = QUERY_ANY, .role = QUERY_STRING, .scale = QUERY_SCALE_ANY};
    return (struct query_value){
        .kind = arg->type == FIELD_DOUBLE ? QUERY_DOUBLE : QUERY_PLAIN};
}

/* A compound SELECT may convert its columns later, so an alias that is used
 * gets its final form now. */
static const struct query_value *
find_alias(struct query_walk *w, struct query_scope *scope, const char *name)
{
    for (size_t i = 0; scope->items != NULL && i < scope->result.count; i++) {
        struct query_value *value = &scope->result.items[i];

        if (scope->items[i].is_named && strcasecmp(value->name, name) == 0) {
            query_value_scale(&w->editor, value);
            return value;
        }
    }
    return NULL;
}

static struct query_value parse_column(struct query_walk *w)
{
    const char *table = NULL, *name = query_walk_name(w);
    const struct query_value *found = NULL;
    struct query_value value = {.kind = QUERY_PLAIN};

    while (query_walk_takes(w, ".")) {
        table = name;
        name = query_walk_name(w);
    }
    for (struct query_scope *scope = w->scope; scope != NULL && found == NULL;
         scope = scope->outer) {
        found = query_from_find(scope, table, name);
        if (found == NULL && table == NULL)
            found = find_alias(w, scope, name);
    }
    if (found != NULL) {
        value = *found;
        value.role = found->role == QUERY_COLUMN ? QUERY_COLUMN
                                                 : QUERY_COMPUTED;
        value.quotients = NULL;
        query_value_read_units(&w->editor, &value,
                               &w->editor.text.tokens[w->at - 1]);
    }
    value.name = name;
    return value;
}

static struct query_value parse_case(struct query_walk *w)
{
    struct query_list tested = {0}, results = {0};
    struct query_value **all;
    const bool has_operand = !query_walk_sees(w, 0, "when");

    if (has_operand)
        query_walk_append(w, &tested, query_expression(w));
    while (query_walk_takes(w, "when")) {
        query_walk_append(w, &tested, query_expression(w));
        query_walk_expect(w, "then");
        query_walk_append(w, &results, query_expression(w));
    }
    if (query_walk_takes(w, "else"))
        query_walk_append(w, &results, query_expression(w));
    query_walk_expect(w, "end");
    if (has_operand)
        query_compare(&w->editor, QUERY_SAME, tested.items, tested.count);
    all = arena_alloc(w->editor.text.arena,
                      (results.count + 1) * sizeof(void *));
    for (size_t i = 0; i < results.count; i++)
        all[i] = &results.items[i];
    return query_value_merge(&w->editor, all, results.count, false);
}

static struct query_value parse_cast(struct query_walk *w)
{
    const size_t from = w->at;
    struct query_value operand, cast;

    w->at += 2;
    operand = query_expression(w);
    query_walk_expect(w, "as");
    while (w->stop == NULL && !query_walk_takes(w, ")"))
        query_walk_skip(w);
    cast = plain(w, from);
    if (w->stop == NULL)
        query_exact_cast(&w->editor, &cast, &operand);
    return cast;
}

/* A member of json_object can fill the member of a record. */
static void fill_members(struct query_walk *w, const struct query_list *args)
{
    const struct query_text *text = &w->editor.text;

    for (size_t i = 0; i + 1 < args->count; i += 2)
        if (args->items[i].role == QUERY_STRING)
            query_walk_fill(
                &args->items[i + 1],
                query_text_name(text,
                                (size_t)(args->items[i].first - text->tokens)),
                w->query->fields, w->query->nfields);
}

static struct query_value parse_call(struct query_walk *w)
{
    const size_t from = w->at;
    struct query_list args = {0};
    struct query_value call;

    w->at += 2;
    (void)query_walk_takes(w, "distinct all");
    if (!query_walk_takes(w, "*") && !query_walk_sees(w, 0, ")"))
        parse_list(w, &args);
    if (query_walk_takes(w, "order"))
        query_window_keys(w, NULL, NULL);
    query_walk_expect(w, ")");
    if (query_walk_sees(w, 0, "filter") && query_walk_sees(w, 1, "(")) {
        w->at += 2;
        query_walk_expect(w, "where");
        (void)query_expression(w);
        query_walk_expect(w, ")");
    }
    if (query_walk_sees(w, 0, "over") && query_walk_sees(w, 1, "(")) {
        w->at++;
        query_window(w, false);
    } else if (query_walk_sees(w, 0, "over") &&
               query_text_is_name(&w->editor.text, w->at + 1)) {
        w->at += 2;
    }
    call = plain(w, from);
    query_exact_call(&w->editor, &call, args.items, args.count);
    if (query_text_is(&w->editor.text, from, "json_object"))
        fill_members(w, &args);
    return call;
}

/* Its columns are called c1, c2 and so on. */
static struct query_value subquery_row(struct query_walk *w,
                                       struct query_list columns)
{
    struct query_list row = {0};

    for (size_t i = 0; i < columns.count; i++) {
        query_walk_append(w, &row,
                          query_value_detach(&w->editor, columns.items[i],
                                             query_text_print(&w->editor.text,
                                                              "c%zu", i + 1)));
        row.items[i].role = QUERY_COMPUTED;
    }
    return (struct query_value){.kind = QUERY_PLAIN,
                                .items = row.items,
                                .count = row.count,
                                .is_subquery = true};
}

static struct query_list parse_subquery(struct query_walk *w)
{
    struct query_list columns;

    query_walk_expect(w, "(");
    columns = query_select(w);
    query_walk_expect(w, ")");
    return columns;
}

static struct query_value parse_group(struct query_walk *w)
{
    struct query_list list = {0};
    struct query_value value;

    if (query_select_starts(w)) {
        list = parse_subquery(w);
        if (list.count != 1)
            return subquery_row(w, list);
        value = *list.items;
        value.name = NULL;
        value.role = QUERY_COMPUTED;
        return value;
    }
    w->at++;
    parse_list(w, &list);
    query_walk_expect(w, ")");
    if (list.count > 1)
        return (struct query_value){
            .kind = QUERY_PLAIN, .items = list.items, .count = list.count};
    value = *list.items;
    if (value.role == QUERY_LITERAL || value.role == QUERY_ARGUMENT)
        value.role = QUERY_COMPUTED;
    return value;
}

static struct query_value parse_prefix(struct query_walk *w);

static struct query_value parse_signed(struct query_walk *w)
{
    const struct query_token *sign = &w->editor.text.tokens[w->at++];
    struct query_value value = parse_prefix(w);

    if (*sign->text.data == '~') {
        query_value_scale(&w->editor, &value);
        return (struct query_value){.kind = QUERY_PLAIN};
    }
    if (value.form == QUERY_TEXT)
        query_value_number(&w->editor, &value);
    /* Only a sign that touches its digits can be quoted with them. */
    if (value.role != QUERY_LITERAL || value.first != value.last ||
        text_end(sign->text) != value.first->text.data)
        value.role = QUERY_COMPUTED;
    value.name = NULL;
    return value;
}

static struct query_value parse_operand(struct query_walk *w)
{
    const char *token = w->editor.text.tokens[w->at].text.data;

    if (query_walk_sees(w, 0, "+ - ~"))
        return parse_signed(w);
    if (query_walk_sees(w, 0, "("))
        return parse_group(w);
    if (query_walk_takes(w, "case"))
        return parse_case(w);
    if (query_walk_takes(w, "null"))
        return (struct query_value){.kind = QUERY_NULL};
    if (*token == '?')
        return parse_argument(w);
    if (isdigit((unsigned char)token[*token == '.']))
        return parse_number(w);
    if (*token == '\'' && !query_walk_sees(w, 1, ".")) {
        w->at++;
        return (struct query_value){
            .kind = QUERY_ANY, .role = QUERY_STRING, .scale = QUERY_SCALE_ANY};
    }
    if (query_walk_takes(w, "not"))
        (void)parse(w, EQUALITY);
    else if (query_walk_takes(w, "exists"))
        (void)parse_subquery(w);
    else if (!query_walk_sees(w, 1, "("))
        return parse_column(w);
    else
        return query_walk_sees(w, 0, "cast") ? parse_cast(w) : parse_call(w);
    return (struct query_value){.kind = QUERY_PLAIN};
}

static struct query_value parse_prefix(struct query_walk *w)
{
    const size_t from = w->at;
    struct query_value value;

    if (!query_walk_enter(w))
        return plain(w, from);
    value = parse_operand(w);
    w->depth--;
    return query_walk_since(w, from, value);
}

/* --- operators ------------------------------------------------------------ */

/* Newer versions of SQLite test all rows of IN ((SELECT ...)). */
static size_t extra_parentheses(const struct query_walk *w)
{
    const struct query_token *open = &w->editor.text.tokens[w->at];
    size_t count = 0;

    while (query_walk_sees(w, count, "(") &&
           query_walk_sees(w, count + 1, "(") &&
           open[count].end == open[count + 1].end + 1)
        count++;
    return query_walk_sees(w, count + 1, "select with values") ? count : 0;
}

static void parse_in(struct query_walk *w, struct query_list *operands)
{
    const size_t from = w->at, extra = extra_parentheses(w);
    const char *name;

    w->at += extra;
    if (query_walk_sees(w, 0, "(") && !query_select_starts(w)) {
        w->at++;
        if (!query_walk_sees(w, 0, ")"))
            parse_list(w, operands);
        query_walk_expect(w, ")");
    } else {
        const struct query_value row = subquery_row(
            w, query_walk_sees(w, 0, "(") ? parse_subquery(w)
                                          : query_from_named(w, &name));

        for (size_t i = 0; i < extra; i++)
            query_walk_expect(w, ")");
        query_walk_append(w, operands, query_walk_since(w, from, row));
    }
    query_compare(&w->editor, QUERY_IN_LIST, operands->items, operands->count);
}

static void parse_is(struct query_walk *w, struct query_list *operands)
{
    (void)query_walk_takes(w, "not");
    if (query_walk_takes(w, "distinct"))
        query_walk_expect(w, "from");
    query_walk_append(w, operands, parse(w, ORDER));
    if (!query_text_is(&w->editor.text, w->at - 1, "true false"))
        query_compare(&w->editor, QUERY_SAME, operands->items, 2);
}

static void parse_match(struct query_walk *w, struct query_list *operands)
{
    do
        query_walk_append(w, operands, parse(w, ORDER));
    while (query_walk_takes(w, "escape"));
    for (size_t i = 0; i < operands->count; i++)
        query_value_scale(&w->editor, &operands->items[i]);
}

static void parse_test(struct query_walk *w, enum level level,
                       struct query_value left)
{
    struct query_list operands = {0};

    query_walk_append(w, &operands, left);
    (void)query_walk_takes(w, "not");
    if (query_walk_takes(w, "in")) {
        parse_in(w, &operands);
    } else if (query_walk_takes(w, "is")) {
        parse_is(w, &operands);
    } else if (query_walk_takes(w, MATCHES)) {
        parse_match(w, &operands);
    } else if (query_walk_takes(w, "between")) {
        query_walk_append(w, &operands, parse(w, EQUALITY));
        query_walk_expect(w, "and");
        query_walk_append(w, &operands, parse(w, ORDER));
        query_compare(&w->editor, QUERY_BETWEEN, operands.items, 3);
    } else if (!query_walk_takes(w, "null isnull notnull")) {
        query_walk_expect(w, "= == <> != < <= > >=");
        query_walk_append(w, &operands, parse(w, level + 1));
        if (w->stop == NULL)
            query_compare(&w->editor, QUERY_OPERATOR, operands.items, 2);
    }
}

static const char *const operators[] = {
    [LOGIC] = "and or",
    [EQUALITY] = ("= == <> != is not in between isnull notnull " MATCHES),
    [ORDER] = "< <= > >=",
    [BITS] = "& | << >>",
    [SUM] = "+ -",
    [PRODUCT] = "* / %",
    [CONCAT] = "|| -> ->>",
    [POSTFIX] = "collate",
};

/* Such a text once had to divide the units, and would now be silently wrong. */
static void note_division(struct query_walk *w, const struct query_value *left)
{
    if (!w->editor.is_shared && left->form == QUERY_UNITS &&
        query_walk_sees(w, 0, "/") &&
        query_walk_sees(w, 1,
                        query_text_print(&w->editor.text, "1e%d", left->scale)))
        w->divided = &w->editor.text.tokens[w->at + 1];
}

static struct query_value parse_chain(struct query_walk *w, enum level level,
                                      struct query_value left)
{
    struct query_list operands = {0};

    query_walk_append(w, &operands, left);
    note_division(w, &left);
    while (query_walk_takes(w, operators[level])) {
        query_walk_append(w, &operands, parse(w, level + 1));
        note_division(w, &operands.items[operands.count - 1]);
    }
    return w->stop == NULL
               ? query_exact_chain(&w->editor, operands.items, operands.count)
               : left;
}

/* Takes the operator at the position, and the operands after it. */
static struct query_value apply(struct query_walk *w, enum level level,
                                struct query_value left)
{
    const bool extracts = query_walk_sees(w, 0, "-> ->>");
    struct query_value right;

    if (level == SUM || level == PRODUCT)
        return parse_chain(w, level, left);
    if (level == EQUALITY || level == ORDER) {
        parse_test(w, level, left);
        return (struct query_value){.kind = QUERY_PLAIN};
    }
    w->at++;
    if (level == POSTFIX) {
        (void)query_walk_name(w);
        left.role = left.role == QUERY_COLUMN ? QUERY_COLUMN : QUERY_COMPUTED;
        return left;
    }
    right = parse(w, level + 1);
    if (level != LOGIC) {
        query_value_scale(&w->editor, &left);
        query_value_scale(&w->editor, &right);
    }
    return (struct query_value){.kind = extracts ? QUERY_ANY : QUERY_PLAIN};
}

/* Takes the operators of `level` and the tighter ones. */
static struct query_value parse(struct query_walk *w, enum level level)
{
    const size_t from = w->at;
    struct query_value value = parse_prefix(w);

    for (int next = POSTFIX; next >= (int)level; next--)
        if (query_walk_sees(w, 0, operators[next]) && query_walk_enter(w)) {
            value = apply(w, (enum level)next, value);
            value = query_walk_since(w, from, value);
            w->depth--;
            next = POSTFIX + 1;
        }
    return value;
}

struct query_value query_expression(struct query_walk *w)
{
    return parse(w, LOGIC);
}
