#include "feature/query/query_types.h"

#include "feature/query/query_decimal.h"

#define KIND(kind) (1u << (kind))

/* These functions return the type of their arguments. */
#define KEEPS_TYPE "sum avg min max abs round coalesce ifnull nullif lag lead"

enum status query_types_load(struct query_types *types, struct db *db,
                             struct arena *arena, struct diag *diag)
{
    const struct query_declaration *query = types->query;
    enum status status = STATUS_OK;

    types->shapes = arena_alloc_zero(arena, (query->ntables + 1) *
                                                sizeof(*types->shapes));
    for (size_t i = 0; status == STATUS_OK && i < query->ntables; i++) {
        struct db_shape shape;
        bool exists;

        status = db_describe_table(db, query->tables[i].name, arena, &shape,
                                   &exists, diag);
        if (status == STATUS_OK && exists)
            types->shapes[i] = shape;
    }
    return status;
}

/* The kinds of all columns with the token's name. */
static unsigned kinds_of(const struct query_types *types,
                         const struct query_text *text, size_t at)
{
    unsigned kinds = 0;

    for (size_t k = 0; k < types->query->ntables; k++)
        for (size_t i = 0; i < types->shapes[k].ncolumns; i++)
            if (query_text_names(text, at, types->shapes[k].columns[i].name))
                kinds |= KIND(types->shapes[k].columns[i].kind);
    return kinds;
}

/* The index of the alias of the expression that ends at `end`, or 0. */
static size_t alias_at(const struct query_text *text, size_t end)
{
    const size_t at = end + query_text_is(text, end, "as");

    return query_text_is_name(text, at) &&
                   (at + 1 == text->count ||
                    query_text_is(text, at + 1, ", from ;"))
               ? at
               : 0;
}

/* The field that the expression's alias names, or NULL. */
static const struct declaration_field *field_at(const struct query_types *types,
                                                const struct query_text *text,
                                                size_t end)
{
    const size_t alias = alias_at(text, end);

    for (size_t i = 0; alias > 0 && i < types->query->nfields; i++)
        if (query_text_names(text, alias, types->query->fields[i].name))
            return &types->query->fields[i];
    return NULL;
}

static const char *name_at(const struct query_text *text, size_t at)
{
    struct text name = text->tokens[at].text;

    if (strchr("\"`[", *name.data) != NULL)
        name = (struct text){name.data + 1, name.len - 2};
    return arena_string(text->arena, name);
}

/* --- divisions ------------------------------------------------------------ */

static bool is_outermost(const struct query_text *text, size_t at)
{
    size_t i = 0;

    while (i < at)
        i = text->tokens[i].end;
    return i == at;
}

/* A field without places would refuse the fraction of its last quotient. */
static bool keeps_fraction(const struct query_types *types,
                           const struct query_text *text, size_t slash)
{
    const struct declaration_field *field = field_at(
        types, text, query_text_operand(text, slash + 1));

    return field == NULL || !is_outermost(text, slash) ||
           !(field->type == FIELD_INTEGER ||
             (field->type == FIELD_DECIMAL && field->scale == 0));
}

/* An alias can stand for any column, and can hide one in a subquery. */
static bool may_name(const struct query_types *types,
                     const struct query_text *text, size_t at,
                     const char *column)
{
    if (!query_text_is_name(text, at) || query_text_is(text, at + 1, "( ."))
        return false;
    for (size_t i = 1; i < text->count; i++)
        if (query_text_is(text, i, "select") &&
            query_text_is(text, i - 2, "from join as materialized ,"))
            return true;
    return query_text_names(text, at, column) || kinds_of(types, text, at) == 0;
}

bool query_types_divides(const struct query_types *types,
                         const struct query_text *text, const char *column)
{
    for (size_t from = 0; from < text->count; from++) {
        const size_t to = query_text_chain(text, from, "* / %");
        bool divides = false;

        for (size_t i = from; i < to; i = text->tokens[i].end)
            divides |= query_text_is(text, i, "/") &&
                       keeps_fraction(types, text, i);
        for (size_t i = from; divides && i < to; i++)
            if (may_name(types, text, i, column))
                return true;
    }
    return false;
}

/* --- doubles -------------------------------------------------------------- */

bool query_types_has_double(const struct query_text *text, size_t from,
                            size_t to)
{
    for (; from < to; from = query_text_operand(text, from) + 1)
        if (text->tokens[from].is_double)
            return true;
    return false;
}

/* Ignores the conditions in the group. */
static bool yields_double(const struct query_text *text, size_t open)
{
    for (size_t at = open + 1;
         at < text->tokens[open].end && !query_text_is(text, at, "from");
         at = text->tokens[at].end) {
        const size_t end = query_text_chain(text, at, QUERY_TEXT_OPERATORS);

        if (query_text_is(text, at - 1, "( , select distinct then else") &&
            query_text_is(text, end, ") , from when else end") &&
            query_types_has_double(text, at, end))
            return true;
    }
    return false;
}

/* Needs the marks of the later tokens. */
static bool starts_double(const struct query_types *types,
                          const struct query_text *text, size_t at)
{
    const struct query_token *next = &text->tokens[at + 1];

    if (query_text_is(text, at, "( case"))
        return yields_double(text, at);
    if (query_text_is(text, at, "+ - .") || query_text_is(text, at + 1, "."))
        return next->is_double;
    if (!query_text_is(text, at + 1, "("))
        return query_text_is_name(text, at) &&
               kinds_of(types, text, at) == KIND(DB_KIND_DOUBLE);
    if (query_text_is(text, at, "cast"))
        return query_text_is(text, next->end - 2,
                             "real float double precision");
    return query_text_is(text, at, KEEPS_TYPE) && next->is_double;
}

static void mark_arguments(const struct query_declaration *query,
                           struct query_text *text)
{
    for (size_t i = 0, place = 0; i < text->count && place < query->nplaces;
         i++)
        if (*text->tokens[i].text.data == '?')
            text->tokens[i].is_double = query->args[query->places[place++]]
                                            .type == FIELD_DOUBLE;
}

/* The end of the select list's item that may start at `at`, or `at`. */
static size_t item_end(const struct query_text *text, size_t at)
{
    return query_text_is(text, at - 1, "select distinct ,")
               ? query_text_chain(text, at, QUERY_TEXT_OPERATORS)
               : at;
}

/* Marks the uses of a double item's alias. Returns whether they are new. */
static bool mark_alias(const struct query_types *types, struct query_text *text,
                       size_t at)
{
    const size_t end = item_end(text, at), alias = alias_at(text, end);
    const char *name;

    if (alias == 0 || text->tokens[alias].is_double ||
        !query_types_has_double(text, at, end) ||
        kinds_of(types, text, alias) != 0)
        return false;
    name = name_at(text, alias);
    for (size_t i = 0; i < text->count; i++)
        text->tokens[i].is_double |= query_text_names(text, i, name) &&
                                     !query_text_is(text, i + 1, "( .");
    return text->tokens[alias].is_double;
}

void query_types_mark(const struct query_types *types, struct query_text *text)
{
    mark_arguments(types->query, text);
    for (bool more = true; more;) {
        more = false;
        for (size_t i = text->count; i-- > 0;)
            text->tokens[i].is_double |= starts_double(types, text, i);
        for (size_t i = 0; i < text->count; i++)
            more |= mark_alias(types, text, i);
    }
    /* A decimal field would refuse the error of a long sum of doubles. */
    for (size_t at = 0; at < text->count; at++) {
        const size_t end = item_end(text, at);
        const struct declaration_field *field = field_at(types, text, end);

        if (field != NULL && query_decimal_is_fraction(field))
            for (size_t i = at; i < end; i++)
                text->tokens[i].is_double = false;
    }
}
