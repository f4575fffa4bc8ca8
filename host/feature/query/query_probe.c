#include "feature/query/query_probe.h"

#include "driver/db/exact.h"
#include "driver/db/sql_scan.h"
#include "feature/query/query_text.h"

#include <strings.h>

#define SOURCES_MAX 8 /* that are tried for one column of a result */
#define DEPTH_MAX   32

/* Functions whose result has the unit of their first argument, or of each. */
#define KEEP_FIRST                                                             \
    "sum total avg abs round cast nullif json json_group_array lag lead "      \
    "first_value last_value"
#define KEEP_EACH "min max coalesce ifnull json_array"

#define LIST_ENDS "from where group order limit union except intersect ) ;"

struct probe {
    const struct query_declaration *query;
    const struct query_adapted *adapted; /* NULL: the text is as written */
    struct query_text text;
    /* The columns and subqueries whose unit the current expression has. */
    struct source {
        size_t from, to;
    } sources[SOURCES_MAX];
    size_t count;
};

static enum status prepare(struct db *db, struct query_text *text,
                           struct db_rows **rows, struct diag *diag)
{
    struct db_sql sql;

    for (size_t i = 0; i < text->count; i++)
        if (*text->tokens[i].text.data == '?' &&
            text->tokens[i].instead == NULL)
            text->tokens[i].instead = " NULL ";
    sql = query_text_write(text);
    return db_query(db, DB_BIND(&sql), rows, diag);
}

/* --- the sources of an expression ----------------------------------------- */

static void follow(struct probe *p, size_t at, int depth);

/* Counts the fields and members of the token's name, by whether they are
 * fractions. */
static void count_members(const struct query_text *text, size_t at,
                          const struct declaration_field *fields,
                          size_t nfields, size_t counts[2])
{
    for (size_t i = 0; i < nfields; i++) {
        if (fields[i].name != NULL &&
            query_text_names(text, at, fields[i].name))
            counts[query_decimal_is_fraction(&fields[i])]++;
        count_members(text, at, fields[i].inner, fields[i].ninner, counts);
    }
}

static bool is_fraction_key(const struct probe *p, size_t at)
{
    size_t counts[2] = {0, 0};

    count_members(&p->text, at, p->query->fields, p->query->nfields, counts);
    return *p->text.tokens[at].text.data == '\'' && counts[0] == 0 &&
           counts[1] > 0;
}

static void follow_call(struct probe *p, size_t name, int depth)
{
    const struct query_text *text = &p->text;
    const size_t first = name + 2;

    if (query_text_is(text, name, KEEP_FIRST " " KEEP_EACH))
        follow(p, first, depth);
    for (size_t i = first; i < text->tokens[name + 1].end;
         i = text->tokens[i].end)
        if (query_text_is(text, i, ",") &&
            (query_text_is(text, name, KEEP_EACH " iif") ||
             (query_text_is(text, name, "json_object") &&
              is_fraction_key(p, i - 1))))
            follow(p, i + 1, depth);
}

static void follow_operand(struct probe *p, size_t at, size_t to, int depth)
{
    const struct query_text *text = &p->text;

    while (query_text_is(text, at, "+ -"))
        at++;
    for (size_t i = at; i < to; i = text->tokens[i].end)
        if (query_text_is(text, i, "|| -> ->>"))
            return;
    if (query_text_is(text, at, "case")) {
        for (size_t i = at + 1; i < to; i = text->tokens[i].end)
            if (query_text_is(text, i, "then else"))
                follow(p, i + 1, depth);
    } else if (query_text_is(text, at, "(") &&
               !query_text_is(text, at + 1, "select with")) {
        follow(p, at + 1, depth);
    } else if (query_text_is(text, at + 1, "(")) {
        follow_call(p, at, depth);
    } else if (p->count < SOURCES_MAX &&
               (query_text_is(text, at, "(") || query_text_is_name(text, at))) {
        p->sources[p->count++] = (struct source){at, to};
    }
}

/* Whether the operand is a whole literal, or a column that keyed projections
 * declare only as an integer. Any other factor could be 0.01. */
static bool is_whole(const struct probe *p, size_t at, size_t to)
{
    const struct text last = p->text.tokens[to - 1].text;
    bool found = false;

    if (to == at + 1 && strspn(last.data, "0123456789") == last.len)
        return true;
    for (size_t i = 0; i < p->text.count; i++)
        if (query_text_is(&p->text, i, "as") &&
            text_equal(p->text.tokens[i + 1].text, last))
            return false;
    for (size_t i = 0; i < p->query->ntables; i++)
        if (!p->query->tables[i].is_keyed)
            return false;
    for (size_t k = 0; k < p->query->nconsumers; k++) {
        const struct declaration *d = &p->query->consumers[k];

        for (size_t i = 0; d->kind == DECLARATION_PROJECTION && i < d->nfields;
             i++) {
            if (!query_text_names(&p->text, to - 1, d->fields[i].name))
                continue;
            if (d->fields[i].type != FIELD_INTEGER)
                return false;
            found = true;
        }
    }
    return found;
}

static void follow_product(struct probe *p, size_t at, size_t to, int depth)
{
    struct source other = {0, 0};

    for (size_t end; at < to; at = end + 1) {
        end = query_text_operand(&p->text, at);
        if (is_whole(p, at, end))
            continue;
        if (other.to > 0)
            return;
        other = (struct source){at, end};
    }
    if (other.to > 0)
        follow_operand(p, other.from, other.to, depth);
}

static void follow(struct probe *p, size_t at, int depth)
{
    const struct query_text *text = &p->text;
    size_t to;

    at += query_text_is(text, at, "distinct all");
    to = query_text_chain(text, at, QUERY_TEXT_OPERATORS);
    if (depth == DEPTH_MAX ||
        query_text_is(text, to,
                      "< <= > >= = == <> != << >> & | is in not and or between "
                      "like isnull notnull"))
        return;
    for (size_t end; at < to; at = end + 1) {
        end = query_text_chain(text, at, "* / %");
        if (query_text_chain(text, at, "*") == end)
            follow_product(p, at, end, depth + 1);
    }
}

/* --- units ---------------------------------------------------------------- */

/* Replaces each expression of a select list by its source number `turn`.
 * Returns whether one of them has further sources. */
static bool reduce_list(struct probe *p, size_t select, size_t turn)
{
    struct query_text *text = &p->text;
    bool more = false;

    for (size_t i = select;
         i < text->count && !query_text_is(text, i, LIST_ENDS);
         i = text->tokens[i].end) {
        const size_t at = i + 1 + query_text_is(text, i + 1, "distinct all");
        struct source kept;

        p->count = 0;
        if (query_text_is(text, i, "select ,"))
            follow(p, at, 0);
        if (p->count == 0)
            continue;
        kept = p->sources[turn % p->count];
        query_text_drop(text, at, kept.from);
        query_text_drop(text, kept.to,
                        query_text_chain(text, at, QUERY_TEXT_OPERATORS));
        more |= turn + 1 < p->count;
    }
    return more;
}

/* A text for all dialects has converted the tables that it names. Only its
 * adapted form shows whether it also reads one of them through a view. */
static bool is_converted(const struct probe *p, const char *table,
                         size_t column)
{
    if (p->adapted != NULL)
        return query_decimal_units(p->adapted, column) > 0;
    return p->query->is_shared && query_decimal_names(p->query, table);
}

static enum status check_origin(const struct probe *p,
                                const struct db_rows *rows, size_t column,
                                struct diag *diag)
{
    const struct query_declaration *query = p->query;
    const char *table, *name, *field = db_column_name(rows, column);
    const int scale = exact_origin(rows, column, &table, &name) &&
                              !is_converted(p, table, column)
                          ? query_decimal_scale(query, table, name)
                          : 0;

    /* An expression without an alias has just got the name of its source. */
    for (size_t i = 0; i < db_columns(rows); i++)
        if (i != column && strcasecmp(db_column_name(rows, i), field) == 0)
            return STATUS_OK;
    for (size_t i = 0; scale > 0 && i < query->nfields; i++)
        if (strcasecmp(query->fields[i].name, field) == 0 &&
            query_decimal_is_fraction(&query->fields[i]))
            return diag_set(
                diag, STATUS_PERMANENT,
                "field '%s' gets %s.%s undivided, as a whole number of its "
                "smallest unit; read that table in one text for all databases, "
                "or write %s / 1e%d everywhere, also in conditions",
                field, table, name, name, scale);
    return STATUS_OK;
}

/* A copy that the database refuses proves nothing. */
static enum status try_reduced(struct db *db, struct probe *p,
                               struct diag *diag)
{
    struct db_rows *rows;
    enum status status = db_savepoint(db, diag);

    if (status != STATUS_OK)
        return status;
    if (prepare(db, &p->text, &rows, diag) != STATUS_OK)
        return db_rollback_to(db, diag);
    for (size_t i = 0; status == STATUS_OK && i < db_columns(rows); i++)
        status = check_origin(p, rows, i, diag);
    db_rows_close(rows);
    return status == STATUS_OK ? db_release(db, diag) : status;
}

static enum status probe_units(struct db *db,
                               const struct query_declaration *query,
                               const struct query_adapted *adapted,
                               struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    bool more = query_decimal_any(query->fields, query->nfields);
    enum status status = STATUS_OK;

    for (size_t turn = 0; status == STATUS_OK && more; turn++) {
        struct probe p = {
            .query = query,
            .adapted = adapted,
            .text = query_text_read(
                db_dialect(db),
                adapted != NULL ? adapted->sql.text : query->sql.text, &arena)};

        more = false;
        for (size_t i = 0; i < p.text.count; i++)
            if (query_text_is(&p.text, i, "select"))
                more |= reduce_list(&p, i, turn);
        status = try_reduced(db, &p, diag);
    }
    arena_free(&arena);
    return status;
}

enum status query_probe_units(struct db *db,
                              const struct query_declaration *query,
                              const struct query_adapted *adapted,
                              struct diag *diag)
{
    const enum status status = probe_units(db, query, NULL, diag);

    return status == STATUS_OK && query->is_shared
               ? probe_units(db, query, adapted, diag)
               : status;
}

/* --- quotes --------------------------------------------------------------- */

static enum status probe_quotes(struct db *db,
                                const struct query_declaration *query,
                                struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct query_text text = query_text_read(db_dialect(db), query->sql.text,
                                             &arena);
    struct db_rows *rows = NULL;
    bool quotes = false;
    enum status status;

    /* A word in backticks is always a name. */
    for (struct query_token *t = text.tokens; t < text.tokens + text.count;
         t++) {
        char *name;

        if (*t->text.data != '"' ||
            strcspn(t->text.data + 1, "\"`") + 2 != t->text.len)
            continue;
        name = arena_alloc_zero(&arena, t->text.len + 1);
        memcpy(name, t->text.data, t->text.len);
        name[0] = name[t->text.len - 1] = '`';
        t->instead = name;
        quotes = true;
    }
    status = quotes ? prepare(db, &text, &rows, diag) : STATUS_OK;
    db_rows_close(rows);
    arena_free(&arena);
    return status;
}

enum status query_probe_quotes(struct db *db,
                               const struct query_declaration *query,
                               struct diag *diag)
{
    const struct text sql = query->sql.text;

    return sql_scan_syntax(db_dialect(db))->quoted_strings &&
                   memchr(sql.data, '"', sql.len) != NULL
               ? probe_quotes(db, query, diag)
               : STATUS_OK;
}
