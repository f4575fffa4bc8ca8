#include "script/value/sql_names.h"

#include "driver/db/sql_scan.h"

#include <strings.h>

#define BODIES_MAX 8 /* deepest nesting of dollar quotes that is searched */

struct reader {
    const char *dialect;
    struct text rest[BODIES_MAX];
    size_t depth;
    bool enters_bodies;
};

/* The content of a dollar quote, which may lack its closing tag. */
static struct text body_of(struct text token)
{
    const char *last = memchr(token.data + 1, '$', token.len - 1);
    const size_t tag = (size_t)(last - token.data) + 1;

    return (struct text){last + 1,
                         token.len < 2 * tag ? 0 : token.len - 2 * tag};
}

/* MySQL's versioned comments and H2's backticks are tokens for fingerprints,
 * but must not separate a keyword from its table. */
static bool is_noise(struct text token)
{
    return *token.data == (token.len > 1 ? '/' : '`');
}

static bool next(struct reader *r, struct text *token)
{
    for (;;) {
        if (!sql_scan_next(&r->rest[r->depth], r->dialect, token)) {
            if (r->depth == 0)
                return false;
            r->depth--;
        } else if (r->enters_bodies && *token->data == '$' && token->len > 1 &&
                   r->depth + 1 < BODIES_MAX) {
            r->rest[++r->depth] = body_of(*token);
        } else if (!is_noise(*token)) {
            return true;
        }
    }
}

/* The token without its quotes; .data is NULL if it is not a name. */
static struct text name_of(struct text token)
{
    const char c = *token.data;

    if (token.len > 1 && (c == '"' || c == '`' || c == '['))
        return (struct text){token.data + 1, token.len - 2};
    return c != '$' && sql_scan_is_name(c) ? token : TEXT_NONE;
}

static bool is(struct text name, const char *word)
{
    return name.data != NULL && name.len == strlen(word) &&
           strncasecmp(name.data, word, name.len) == 0;
}

bool sql_names_has(struct text sql, const char *dialect, const char *name)
{
    struct reader r = {
        .dialect = dialect, .rest = {sql}, .enters_bodies = true};
    struct text token;

    while (next(&r, &token))
        if (is(name_of(token), name))
            return true;
    return false;
}

static bool is_any(struct text name, const char *const *words)
{
    while (*words != NULL && !is(name, *words))
        words++;
    return *words != NULL;
}

#define DEPTH_MAX 64 /* deepest nesting of parentheses that is tracked */

/* The clause at one depth of parentheses. */
struct clause {
    bool statement; /* FROM begins a table list here, unlike in EXTRACT */
    bool from;      /* inside the table list of FROM */
};

/* Updates the clause after a keyword. Returns whether a table's name follows.
 */
static bool take_word(struct clause *clause, struct text word, bool expected,
                      bool compares)
{
    static const char *const ENDS[] = {
        "where", "group",     "having", "order",     "limit", "window",
        "union", "intersect", "except", "returning", "set",   NULL};

    if (is(word, "select") || is(word, "delete") || is(word, "update") ||
        is(word, "with") || is(word, "values")) {
        *clause = (struct clause){.statement = true};
        return is(word, "update");
    }
    if (is(word, "from") && clause->statement && !compares)
        return clause->from = true;
    if (is_any(word, ENDS))
        return clause->from = false;
    if (is(word, "only") || is(word, "lateral"))
        return expected;
    return is(word, "join") || is(word, "table") || is(word, "into") ||
           is(word, "in") || (clause->from && is(word, "straight_join"));
}

struct text sql_names_written(struct text sql, const char *dialect)
{
    static const char *const VERBS[] = {"insert", "replace", "merge", "update",
                                        NULL};
    static const char *const FILLERS[] = {"into",     "or",    "ignore",
                                          "replace",  "abort", "fail",
                                          "rollback", "only",  NULL};
    struct reader r = {.dialect = dialect, .rest = {sql}};
    struct text token, name;

    if (!next(&r, &token) || !is_any(name_of(token), VERBS))
        return TEXT_NONE;
    do
        name = next(&r, &token) ? name_of(token) : TEXT_NONE;
    while (is_any(name, FILLERS));
    return next(&r, &token) && *token.data == '.' ? TEXT_NONE : name;
}

bool sql_names_reads(struct text sql, const char *dialect, const char *table)
{
    struct clause clauses[DEPTH_MAX] = {{false, false}};
    struct reader r = {.dialect = dialect, .rest = {sql}};
    struct text token, last = TEXT_NONE, before = TEXT_NONE;
    bool expected = false, matched = false, named = false, dotted = false;
    size_t depth = 0;

    while (next(&r, &token)) {
        const char c = *token.data;
        const struct text name = name_of(token);

        if (matched && c != '.') /* a name before a dot is a schema */
            return true;
        matched = expected && is(name, table);
        if (name.data != NULL) {
            const bool compares = is(last, "distinct") &&
                                  (is(before, "is") || is(before, "not"));

            named = expected;
            expected = sql_scan_is_name(c) && !dotted &&
                       take_word(&clauses[depth], name, expected, compares);
        } else if (c == '(' || c == '[') {
            if (++depth == DEPTH_MAX)
                return sql_names_has(sql, dialect, table);
            expected = expected && !is(last, "in");
            clauses[depth] = (struct clause){.from = expected};
        } else {
            depth -= (c == ')' || c == ']') && depth > 0;
            expected = (c == '.' && named) || (c == ',' && clauses[depth].from);
        }
        named = named && name.data != NULL;
        dotted = c == '.';
        before = last;
        last = name;
    }
    return matched;
}

/* Words that may stand between CREATE and the name of a permanent table. */
static bool is_between(struct text name, bool table)
{
    if (table)
        return is(name, "if") || is(name, "not") || is(name, "exists");
    return is(name, "unlogged") || is(name, "or") || is(name, "replace");
}

/* Extends the name over the parts that follow it after dots. */
static bool take_parts(struct reader r, struct text *name)
{
    const size_t len = name->len;
    struct text token;

    while (next(&r, &token) && is(token, ".") && next(&r, &token))
        name->len = (size_t)(text_end(token) - name->data);
    return name->len > len;
}

/* SQLite also accepts a string as a table's name. */
static struct text table_of(struct text token)
{
    return *token.data == '\'' && token.len > 1
               ? (struct text){token.data + 1, token.len - 2}
               : name_of(token);
}

const char **sql_names_created(struct text sql, const char *dialect,
                               bool qualified, struct arena *arena,
                               size_t *count)
{
    struct reader r = {
        .dialect = dialect, .rest = {sql}, .enters_bodies = true};
    const char **tables = NULL;
    bool create = false, of_table = false;
    struct text token;

    *count = 0;
    while (next(&r, &token)) {
        if (is_between(token, of_table))
            continue;
        if (of_table && table_of(token).len > 0 &&
            take_parts(r, &token) == qualified) {
            tables = arena_grow(arena, tables, *count, sizeof(*tables));
            tables[(*count)++] = arena_string(
                arena, qualified ? token : table_of(token));
        }
        of_table = create && is(token, "table");
        create = is(token, "create");
    }
    return tables;
}

/* The name before (step -1) or after (step 1) the dot at `at`. */
static struct text name_beside(struct text sql, size_t at, int step)
{
    size_t len = 0;
    char quote = '\0';

    do
        at += (size_t)step;
    while (at < sql.len && (unsigned char)sql.data[at] <= ' ');
    if (at < sql.len && (sql.data[at] == '"' || sql.data[at] == '`')) {
        quote = sql.data[at];
        at += (size_t)step;
    }
    for (; at < sql.len && (quote != '\0' ? sql.data[at] != quote
                                          : sql_scan_is_name(sql.data[at]));
         at += (size_t)step)
        len++;
    return (struct text){sql.data + (step > 0 ? at - len : at + 1), len};
}

bool sql_names_next_pair(struct text *rest, struct text *left,
                         struct text *right)
{
    const char *dot = memchr(rest->data, '.', rest->len);
    size_t at;

    if (dot == NULL)
        return false;
    at = (size_t)(dot - rest->data);
    *left = name_beside(*rest, at, -1);
    *right = name_beside(*rest, at, 1);
    *rest = (struct text){dot + 1, rest->len - at - 1};
    return true;
}
