#include "model/sql/sql_redirect.h"

#include "driver/db/sql_scan.h"

#include <ctype.h>
#include <strings.h>

#define DEPTH_MAX 64

/* Word lists for `is`. Each word is followed by a space. */
#define VERBS                                                                  \
    "select with values table insert replace update delete merge truncate "

struct statement {
    struct text *tokens;
    size_t count;
    bool *renamed; /* per token: gets the suffix */
};

/* The clause that the scan is in, for one level of parentheses. */
struct clause {
    bool query;   /* FROM starts a table list here, unlike in EXTRACT() */
    bool list;    /* a comma is followed by a table */
    bool expects; /* the next name is a table */
    bool writes;  /* the statement may write the tables of this clause */
    bool deletes; /* the next FROM lists the tables of a DELETE */
    bool joined;  /* USING lists the columns of a join, not tables */
    bool casts;   /* AS is followed by a type */
};

/* --- tokens --------------------------------------------------------------- */

/* Returns an empty text beyond either end of the statement. */
static struct text token(const struct statement *s, size_t i)
{
    return i < s->count ? s->tokens[i] : TEXT_LITERAL("");
}

static bool is(const struct statement *s, size_t i, const char *words)
{
    struct text t = token(s, i);

    for (size_t len; words != NULL && *words != '\0'; words += len + 1) {
        len = strcspn(words, " ");
        if (len == t.len && strncasecmp(words, t.data, len) == 0)
            return true;
    }
    return false;
}

static bool is_quoted(struct text t)
{
    return t.len > 2 && (*t.data == '"' || *t.data == '`' || *t.data == '[');
}

static bool is_name(struct text t)
{
    return is_quoted(t) ||
           (t.len > 0 && (isalpha((unsigned char)*t.data) || *t.data == '_' ||
                          (unsigned char)*t.data >= 0x80));
}

static struct text unquoted(struct text t)
{
    return is_quoted(t) ? (struct text){t.data + 1, t.len - 2} : t;
}

/* Reads the tokens before the next semicolon. False at the end of the text. */
static bool next_statement(const char *dialect, struct text *rest,
                           struct arena *arena, struct statement *s)
{
    struct text t;

    *s = (struct statement){.count = 0};
    while (sql_scan_next(rest, dialect, &t)) {
        bool ends = text_equal(t, TEXT_LITERAL(";"));

        if (ends && s->count > 0)
            break;
        if (ends)
            continue;
        s->tokens = arena_grow(arena, s->tokens, s->count, sizeof(t));
        s->tokens[s->count++] = t;
    }
    s->renamed = arena_alloc_zero(arena, s->count + 1);
    return s->count > 0;
}

static void print(const struct sql_redirect *r, const struct statement *s,
                  struct buffer *out)
{
    const char *from = s->tokens[0].data;

    for (size_t i = 0; i < s->count; i++) {
        const char *end = text_end(unquoted(s->tokens[i]));

        if (!s->renamed[i])
            continue;
        buffer_append(out, from, (size_t)(end - from));
        buffer_append_string(out, r->suffix);
        from = end;
    }
    buffer_append(out, from,
                  (size_t)(text_end(s->tokens[s->count - 1]) - from));
}

/* --- names ---------------------------------------------------------------- */

static struct sql_redirect_table *own_table(const struct sql_redirect *r,
                                            struct text t)
{
    t = unquoted(t);
    for (size_t i = 0; i < r->ntables; i++)
        if (r->tables[i].name.len == t.len &&
            strncasecmp(r->tables[i].name.data, t.data, t.len) == 0)
            return &r->tables[i];
    return NULL;
}

static struct text opaque_key(struct text name, bool routine,
                              struct buffer *key)
{
    for (size_t i = 0; i < name.len; i++)
        buffer_append_char(key, (char)tolower((unsigned char)name.data[i]));
    buffer_append_char(key, routine ? '(' : ' ');
    return buffer_text(key);
}

void sql_redirect_forbid(struct sql_redirect *r, struct text name, bool routine)
{
    struct buffer key = BUFFER_EMPTY;
    bool added;

    (void)map_put(&r->opaque,
                  arena_copy(&r->arena, opaque_key(name, routine, &key)), 0,
                  &added);
    buffer_free(&key);
}

static enum status check_opaque(const struct sql_redirect *r, struct text t,
                                bool routine, struct diag *diag)
{
    struct buffer key = BUFFER_EMPTY;
    bool found = map_get(&r->opaque, opaque_key(unquoted(t), routine, &key)) !=
                 MAP_ABSENT;

    buffer_free(&key);
    if (!found)
        return STATUS_OK;
    return diag_set(diag, STATUS_INVALID,
                    "the SQL uses the %s %.*s, which could reach live data",
                    routine ? "function" : "view or sequence", TEXT_ARGS(t));
}

static enum status refuse_write(struct text table, struct diag *diag)
{
    return diag_set(diag, STATUS_INVALID,
                    "the SQL could write %.*s, which the `tables` file does "
                    "not create",
                    TEXT_ARGS(table));
}

static enum status refuse_qualifier(const struct statement *s, size_t first,
                                    size_t last, struct diag *diag)
{
    const char *start = s->tokens[first].data;

    return diag_set(diag, STATUS_INVALID,
                    "the SQL names %.*s, which could be the live table; "
                    "remove the qualifier",
                    (int)(text_end(s->tokens[last]) - start), start);
}

static enum status flag(struct statement *s, size_t i, struct diag *diag)
{
    struct text name = unquoted(s->tokens[i]);

    s->renamed[i] = true;
    if (name.len <= SQL_REDIRECT_NAME_MAX)
        return STATUS_OK;
    return diag_set(diag, STATUS_INVALID,
                    "the name %.*s has more than %d bytes", TEXT_ARGS(name),
                    SQL_REDIRECT_NAME_MAX);
}

/* Handles the table name that starts at *i, and moves *i to its last token. */
static enum status take_table(const struct sql_redirect *r, struct statement *s,
                              size_t *i, bool writes, struct diag *diag)
{
    const size_t start = *i;
    const struct text first = s->tokens[start];
    struct text whole, alias;
    bool own;

    while (is(s, *i + 1, ". ") && is_name(token(s, *i + 2)))
        *i += 2;
    whole = (struct text){first.data,
                          (size_t)(text_end(s->tokens[*i]) - first.data)};
    own = own_table(r, s->tokens[*i]) != NULL;
    if (own && *i > start)
        return refuse_qualifier(s, start, *i, diag);
    if (own)
        return flag(s, *i, diag);
    alias = token(s, *i + (is(s, *i + 1, "as ") ? 2 : 1));
    if (own_table(r, alias) != NULL)
        return diag_set(diag, STATUS_INVALID,
                        "the SQL uses the table name %.*s as an alias of %.*s",
                        TEXT_ARGS(alias), TEXT_ARGS(whole));
    return writes ? refuse_write(whole, diag)
                  : check_opaque(r, s->tokens[*i], is(s, *i + 1, "( "), diag);
}

/* Whether the name is the type of a cast, which can be a table's row type. */
static bool is_type(const struct statement *s, size_t i, const struct clause *c)
{
    return is(s, i - 1, ": :: ") || (c->casts && is(s, i - 1, "as "));
}

/* Whether a table's name is used as a qualifier, or is defined as an alias or a
 * common table expression. These change with the table, so that each reference
 * keeps its meaning. */
static bool stands_for_table(const struct statement *s, size_t i,
                             const struct clause *c)
{
    if (is(s, i - 1, ". "))
        return false;
    return is(s, i + 1, ". ") || is(s, i - 1, "with recursive ") ||
           (c->list && (is(s, i - 1, "as ) ordinality ") ||
                        s->renamed[i > 0 ? i - 1 : 0])) ||
           (is(s, i - 1, ", ") && is(s, i + 1, "( ")) ||
           (is(s, i + 1, "as ") && is(s, i + 2, "( materialized not "));
}

/* Handles a name that is not in the place of a table. */
static enum status take_name(const struct sql_redirect *r, struct statement *s,
                             size_t i, const struct clause *c,
                             struct diag *diag)
{
    const bool own = own_table(r, s->tokens[i]) != NULL;

    if (own && is(s, i - 1, ". ") && i >= 2 &&
        (is(s, i + 1, ". ") || is_type(s, i - 2, c)))
        return refuse_qualifier(s, i - 2, i, diag);
    if (own && (stands_for_table(s, i, c) || is_type(s, i, c)))
        return flag(s, i, diag);
    if (is(s, i - 1, "in ") && sql_scan_table_words(r->dialect).after_in)
        return take_table(r, s, &i, false, diag);
    if ((is(s, i - 1, "constraint ") &&
         !is(s, i, "primary unique foreign check ")) ||
        (is(s, i - 1, "by ") && is(s, i - 2, "indexed ")))
        return flag(s, i, diag);
    if (is(s, i, "next ") && is(s, i + 1, "value ") && is(s, i + 2, "for ") &&
        !is(s, 0, "create "))
        return diag_set(diag, STATUS_INVALID, "the SQL advances a sequence");
    if (is(s, i - 1, "references ") && !is(s, i + 1, ". ") && own)
        return flag(s, i, diag);
    if (is(s, 0, "create ") && is(s, i - 1, "references "))
        return diag_set(diag, STATUS_INVALID,
                        "a foreign key refers to %.*s, which the `tables` file "
                        "does not create",
                        TEXT_ARGS(s->tokens[i]));
    return is(s, i + 1, "( ") ? check_opaque(r, s->tokens[i], true, diag)
                              : STATUS_OK;
}

/* --- clauses -------------------------------------------------------------- */

/* Whether the word begins a write, unlike FOR UPDATE or the functions
 * REPLACE() and TRUNCATE(). */
static bool begins_write(const struct statement *s, size_t i)
{
    if (i == 0)
        return is(s, i, "update delete truncate insert replace merge ");
    return is(s, i - 1, "( ) ") &&
           (is(s, i, "update ") || (is(s, i, "delete insert replace merge ") &&
                                    is_name(token(s, i + 1))));
}

/* Whether the word stands between a keyword and the table that it expects.
 * Elsewhere, most of these words are valid names of tables. */
static bool is_modifier(const struct sql_redirect *r, const struct statement *s,
                        size_t i)
{
    const struct table_words words = sql_scan_table_words(r->dialect);

    return is(s, i, "table into or ") || is(s, i - 1, "or ") ||
           is(s, i, words.modifiers) ||
           (is(s, i, words.delete_modifiers) &&
            is(s, i - 1, "delete low_priority "));
}

/* Whether the word ends a list of tables. A word that can also be a name, or a
 * part of a list such as WITH ORDINALITY, counts only in its context. */
static bool ends_list(const struct statement *s, size_t i,
                      const struct clause *c)
{
    if (is(s, i, "select values "))
        return true;
    if (c->expects)
        return is(s, i, "with ");
    return is(s, i, "where having limit union except intersect returning ") ||
           (is(s, i, "group order ") && !is(s, i - 1, "for ")) ||
           (is(s, i, "set ") && (c->writes || is(s, i - 1, "update "))) ||
           (is(s, i, "window ") && is(s, i + 2, "as ")) ||
           (is(s, i - 1, "on ") && is(s, i, "conflict duplicate ") &&
            is(s, i + 1, "( on do key "));
}

/* Returns whether the token is a keyword that changes the clause. */
static bool take_keyword(const struct sql_redirect *r,
                         const struct statement *s, size_t i, struct clause *c)
{
    if (is(s, i - 1, ". "))
        return false;
    if (begins_write(s, i)) {
        bool deletes = is(s, i, "delete ");

        *c = (struct clause){.query = true,
                             .list = is(s, i, "update delete truncate "),
                             .expects = true,
                             .writes = !deletes,
                             .deletes = deletes};
    } else if (is(s, i, "from ") && c->query &&
               !(is(s, i - 1, "distinct ") && is(s, i - 2, "is not "))) {
        *c = (struct clause){
            .query = true, .list = true, .expects = true, .writes = c->deletes};
    } else if (c->expects && is_modifier(r, s, i)) {
        return true;
    } else if (ends_list(s, i, c)) {
        *c = (struct clause){.query = c->query || is(s, i, "select ")};
    } else if ((is(s, i, "join ") && !is(s, i - 1, "for ")) ||
               (c->list && is(s, i, ", straight_join "))) {
        c->list = c->expects = true;
        c->joined = !is(s, i, ", ");
    } else if (is(s, i, "into ")) {
        *c = (struct clause){.query = true, .expects = true, .writes = true};
    } else if (is(s, i, "table ") ||
               (is(s, i, "of ") && is(s, i - 1, "update share ") &&
                !c->expects) ||
               (is(s, i, "using ") && c->query && !c->joined &&
                (is(s, i + 1, "( ") || is_name(token(s, i + 1))))) {
        c->list = c->expects = true;
        c->writes = false;
    } else {
        return false;
    }
    return true;
}

/* Flags the names to change, from token `first` on. */
static enum status scan(const struct sql_redirect *r, struct statement *s,
                        size_t first, struct diag *diag)
{
    struct clause stack[DEPTH_MAX] = {{.query = false}};
    struct clause *c = stack;
    enum status status = STATUS_OK;

    for (size_t i = first; status == STATUS_OK && i < s->count; i++) {
        const struct text t = s->tokens[i];
        bool expected = c->expects;

        if (t.len > 1 && t.data[0] == '/')
            return diag_set(diag, STATUS_INVALID,
                            "the SQL has an executable comment");
        if (take_keyword(r, s, i, c))
            continue;
        c->expects = false;
        if (is(s, i, "( [ ")) {
            if (c == &stack[DEPTH_MAX - 1])
                return diag_set(diag, STATUS_INVALID,
                                "the SQL is nested too deeply");
            c[1] = (struct clause){.list = expected,
                                   .expects = expected,
                                   .writes = expected && c->writes,
                                   .casts = is(s, i - 1, "cast ")};
            c++;
        } else if (is(s, i, ") ] ")) {
            c -= c > stack;
        } else if (expected && is_name(t)) {
            status = take_table(r, s, &i, c->writes, diag);
        } else if (expected && *t.data == '\'') {
            /* SQLite accepts a string as the name of a table. */
            status = diag_set(diag, STATUS_INVALID,
                              "the SQL names a table by the string %.*s",
                              TEXT_ARGS(t));
        } else if (expected) {
            status = diag_set(diag, STATUS_INVALID,
                              "the SQL has %.*s in place of a table name",
                              TEXT_ARGS(t));
        } else if (is_name(t)) {
            status = take_name(r, s, i, c, diag);
        }
    }
    return status;
}

static void note_emptied(const struct sql_redirect *r,
                         const struct statement *s)
{
    if (!is(s, 0, "truncate ") && !(is(s, 0, "delete ") && s->count == 3))
        return;
    for (size_t i = 0; i < s->count; i++) {
        struct sql_redirect_table *table = own_table(r, s->tokens[i]);

        if (table != NULL)
            table->emptied = true;
    }
}

static enum status refuse_statement(const struct statement *s,
                                    struct diag *diag)
{
    return diag_set(diag, STATUS_INVALID,
                    "a statement that begins with `%.*s %.*s` could change "
                    "live data",
                    TEXT_ARGS(token(s, 0)), TEXT_ARGS(token(s, 1)));
}

enum status sql_redirect_statement(struct sql_redirect *r, struct text sql,
                                   struct buffer *out, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct statement s, second;
    enum status status;

    if (!next_statement(r->dialect, &sql, &arena, &s) ||
        next_statement(r->dialect, &sql, &arena, &second))
        status = diag_set(diag, STATUS_INVALID,
                          "the SQL must be one statement");
    else if (!is(&s, 0, "( " VERBS))
        status = refuse_statement(&s, diag);
    else
        status = scan(r, &s, 0, diag);
    if (status == STATUS_OK) {
        note_emptied(r, &s);
        print(r, &s, out);
    }
    arena_free(&arena);
    return status;
}

enum status sql_redirect_table(const struct sql_redirect *r, struct text table,
                               struct buffer *out, struct diag *diag)
{
    if (own_table(r, table) == NULL)
        return refuse_write(table, diag);
    buffer_printf(out, "%.*s%s", TEXT_ARGS(table), r->suffix);
    return STATUS_OK;
}

/* --- the tables file ------------------------------------------------------ */

/* Returns the index of the name after CREATE and `kind`, or 0. */
static size_t created(const struct statement *s, const char *kind)
{
    size_t i = 1;

    while (is(s, i, "unique fulltext spatial unlogged or replace "))
        i++;
    if (!is(s, 0, "create ") || !is(s, i, kind))
        return 0;
    i += is(s, i + 1, "if ") ? 4 : 1;
    return is_name(token(s, i)) ? i : 0;
}

void sql_redirect_init(struct sql_redirect *r, const char *dialect,
                       struct text ddl, const char *suffix)
{
    struct statement s;

    *r = (struct sql_redirect){.dialect = dialect, .suffix = suffix};
    while (next_statement(dialect, &ddl, &r->arena, &s)) {
        size_t at = created(&s, "table ");

        if (at == 0 || is(&s, at + 1, ". ") || own_table(r, s.tokens[at]))
            continue;
        r->tables = arena_grow(&r->arena, r->tables, r->ntables,
                               sizeof(*r->tables));
        r->tables[r->ntables++] = (struct sql_redirect_table){
            .name = unquoted(s.tokens[at])};
    }
}

void sql_redirect_free(struct sql_redirect *r)
{
    map_free(&r->opaque);
    arena_free(&r->arena);
}

static enum status scan_table(const struct sql_redirect *r, struct statement *s,
                              size_t at, struct diag *diag)
{
    enum status status = take_table(r, s, &at, true, diag);

    for (size_t i = at; i < s->count; i++)
        if (is(s, i, "inherits ") ||
            (is(s, i, "partition ") && is(s, i + 1, "of ")))
            return diag_set(diag, STATUS_INVALID,
                            "table %.*s is a part of another table",
                            TEXT_ARGS(s->tokens[at]));
    return status == STATUS_OK ? scan(r, s, at + 1, diag) : status;
}

/* Sets *runs unless the index belongs to another program's table. */
static enum status scan_index(const struct sql_redirect *r, struct statement *s,
                              size_t at, bool *runs, struct diag *diag)
{
    size_t table = at;
    enum status status = STATUS_OK;

    while (table < s->count && !is(s, table - 1, "on "))
        table++;
    table += is(s, table, "only ");
    *runs = own_table(r, token(s, table + (is(s, table + 1, ". ") ? 2 : 0))) !=
            NULL;
    if (*runs && !is(s, at, "on "))
        status = flag(s, at, diag);
    return *runs && status == STATUS_OK ? take_table(r, s, &table, true, diag)
                                        : status;
}

/* Views, comments and grants belong to the live names, so they do not run. */
static enum status scan_ddl(const struct sql_redirect *r, struct statement *s,
                            bool *runs, struct diag *diag)
{
    size_t table = created(s, "table "), index = created(s, "index ");

    *runs = created(s, "view ") == 0 && !is(s, 0, "comment grant revoke ");
    if (!*runs || created(s, "sequence extension ") > 0)
        return STATUS_OK;
    if (table > 0)
        return scan_table(r, s, table, diag);
    if (index > 0)
        return scan_index(r, s, index, runs, diag);
    return is(s, 0, "insert replace ") ? scan(r, s, 0, diag)
                                       : refuse_statement(s, diag);
}

enum status sql_redirect_ddl(struct sql_redirect *r, struct text ddl,
                             struct buffer *out, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct statement s;
    enum status status = STATUS_OK;

    while (status == STATUS_OK &&
           next_statement(r->dialect, &ddl, &arena, &s)) {
        bool runs;

        status = scan_ddl(r, &s, &runs, diag);
        if (status != STATUS_OK || !runs)
            continue;
        print(r, &s, out);
        buffer_append_string(out, ";\n");
    }
    arena_free(&arena);
    return status;
}
