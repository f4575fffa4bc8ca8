#include "store/schema/table_definition.h"

#include "base/hash.h"
#include "driver/db/sql_scan.h"
#include "store/schema/names.h"
#include "store/schema/table_swap.h"

#include <ctype.h>
#include <strings.h>

/* --- parsing -------------------------------------------------------------- */

/* Returns the next token, or "" at the end. */
static const char *peek(const struct text *tokens)
{
    return tokens->len > 0 ? tokens->data : "";
}

static const char *take(struct text *tokens)
{
    const char *token = peek(tokens);
    size_t len = tokens->len > 0 ? strlen(token) + 1 : 0;

    tokens->data += len;
    tokens->len -= len;
    return token;
}

static bool is_one_of(const char *token, const char *const *words)
{
    while (*words != NULL && strcasecmp(token, *words) != 0)
        words++;
    return *words != NULL;
}

static bool accept_word(struct text *tokens, const char *word)
{
    if (strcasecmp(peek(tokens), word) != 0)
        return false;
    (void)take(tokens);
    return true;
}

static bool is_word(struct text token, const char *word)
{
    return token.len == strlen(word) &&
           strncasecmp(token.data, word, token.len) == 0;
}

bool table_definition_statement(struct text *rest, const char *dialect,
                                struct table_statement *s)
{
    struct text token, kind = TEXT_NONE, last = TEXT_NONE;
    bool in_body = false;

    *s = (struct table_statement){.sql = *rest};
    if (rest->len == 0)
        return false;
    for (size_t n = 0; sql_scan_next(rest, dialect, &token);
         n++, last = token) {
        /* The body of a trigger has semicolons, and ends with "; END". */
        if (is_word(kind, "TRIGGER") && is_word(token, "BEGIN"))
            in_body = true;
        if (is_word(last, ";") && is_word(token, "END"))
            in_body = false;
        if (is_word(token, ";") && !in_body) {
            s->sql.len -= rest->len;
            return true;
        }
        if (n == 0 && is_word(token, "DELIMITER")) {
            s->defines = s->reads = true;
            break;
        }
        if (n == 0)
            s->defines = is_word(token, "CREATE");
        else if (n == 1)
            kind = token;
        else if (is_word(kind, "TABLE"))
            s->reads |= is_word(token, "SELECT") || is_word(token, "TABLE");
        else if (is_word(kind, "UNIQUE") && is_word(token, "(") &&
                 s->indexed.len == 0)
            s->indexed = last.len > 2 && strchr("\"`", last.data[0]) != NULL
                             ? (struct text){last.data + 1, last.len - 2}
                             : last;
    }
    *rest = (struct text){text_end(s->sql), 0};
    return true;
}

static bool is_modifier(struct text token)
{
    static const char *const words[] = {"UNIQUE",  "FULLTEXT", "SPATIAL",
                                        "VIRTUAL", "UNLOGGED", NULL};

    for (const char *const *word = words; *word != NULL; word++)
        if (is_word(token, *word))
            return true;
    return false;
}

/* PostgreSQL would add an index without a name at every start. */
static void append_index_name(struct text sql, const char *dialect,
                              struct buffer *out)
{
    struct buffer tokens = BUFFER_EMPTY;

    sql_scan_tokens(sql, dialect, &tokens);
    if (tokens.len > 2 && tokens.data[tokens.len - 2] == ';')
        tokens.len -= 2;
    buffer_printf(out, " index_%08x",
                  (unsigned)hash_fnv1a32(buffer_text(&tokens)));
    buffer_free(&tokens);
}

/* No line is added, because an error names its line in the file. */
static void append_repeatable(struct text sql, const char *dialect,
                              struct buffer *out)
{
    struct text rest = sql, kind, next;
    bool creates = sql_scan_next(&rest, dialect, &kind) &&
                   is_word(kind, "CREATE") &&
                   sql_scan_next(&rest, dialect, &kind);

    if (creates && is_modifier(kind))
        creates = sql_scan_next(&rest, dialect, &kind);
    if (creates && (is_word(kind, "TABLE") || is_word(kind, "INDEX")) &&
        sql_scan_next(&rest, dialect, &next) && !is_word(next, "IF") &&
        !is_word(next, "CONCURRENTLY")) {
        const size_t head = (size_t)(text_end(kind) - sql.data);

        buffer_append(out, sql.data, head);
        buffer_append_string(out, " IF NOT EXISTS");
        if (is_word(kind, "INDEX") && is_word(next, "ON"))
            append_index_name(sql, dialect, out);
        sql = (struct text){sql.data + head, sql.len - head};
    }
    buffer_append_text(out, sql);
}

enum status table_definition_run(struct db *db, struct text script,
                                 struct diag *diag)
{
    struct buffer sql = BUFFER_EMPTY;
    struct table_statement s;
    enum status status;

    while (table_definition_statement(&script, db_dialect(db), &s))
        append_repeatable(s.sql, db_dialect(db), &sql);
    status = db_script(db, buffer_text(&sql), DB_SCRIPT, diag);
    buffer_free(&sql);
    return status;
}

static const char *unquote(const char *token, struct arena *arena)
{
    size_t len = strlen(token);
    bool quoted = len >= 2 && strchr("\"`['", token[0]) != NULL;

    return arena_string(arena, quoted ? (struct text){token + 1, len - 2}
                                      : text_of(token));
}

/* The tokens up to the next comma or closing parenthesis of this level. */
static struct text take_item(struct text *tokens)
{
    struct text item = *tokens;
    int depth = 0;

    while (tokens->len > 0) {
        const char *token = peek(tokens);

        if (depth == 0 && (*token == ',' || *token == ')'))
            break;
        depth += (*token == '(' || strcmp(token, "[") == 0) -
                 (*token == ')' || *token == ']');
        (void)take(tokens);
    }
    item.len -= tokens->len;
    return item;
}

/* Advances past the words PRIMARY KEY, if the item has them. */
static bool find_primary_key(struct text *item)
{
    while (item->len > 0)
        if (strcasecmp(take(item), "primary") == 0 && accept_word(item, "key"))
            return true;
    return false;
}

static struct db_shape_column read_column(struct text item, struct arena *arena)
{
    static const char *const after_type[] = {
        "not",        "null",  "primary",        "unique",    "key", "default",
        "references", "check", "constraint",     "generated", "as",  "collate",
        "comment",    "on",    "auto_increment", "invisible", NULL};
    struct db_shape_column column = {.name = unquote(take(&item), arena)};
    struct buffer type = BUFFER_EMPTY;

    while (item.len > 0 && !is_one_of(peek(&item), after_type)) {
        const char *token = take(&item);
        bool spaced = type.len > 0 && isalpha((unsigned char)*token);

        buffer_printf(&type, "%s%s", spaced ? " " : "", token);
    }
    column.declared = arena_string(arena, buffer_text(&type));
    column.primary = find_primary_key(&item);
    buffer_free(&type);
    return column;
}

static void read_key(struct text list, struct arena *arena,
                     const struct db_shape *table)
{
    while (list.len > 0 && *take(&list) != '(')
        continue;
    do {
        struct text item = take_item(&list);
        const struct db_shape_column *column = db_shape_find(
            table, unquote(peek(&item), arena));

        if (column != NULL)
            ((struct db_shape_column *)column)->primary = true;
    } while (accept_word(&list, ","));
}

static void read_items(struct text *tokens, struct arena *arena,
                       struct db_shape *table)
{
    static const char *const no_column[] = {
        "constraint", "primary", "unique", "foreign", "check",
        "exclude",    "like",    "key",    "index",   "fulltext",
        "spatial",    "vector",  "period", NULL};
    struct db_shape_column *columns = NULL;
    struct text key = TEXT_LITERAL("");

    do {
        struct text item = take_item(tokens);

        if (item.len > 0 && !is_one_of(peek(&item), no_column)) {
            columns = arena_grow(arena, columns, table->ncolumns,
                                 sizeof(*columns));
            columns[table->ncolumns++] = read_column(item, arena);
        } else if (find_primary_key(&item)) {
            key = item;
        }
    } while (accept_word(tokens, ","));
    table->columns = columns;
    if (key.len > 0)
        read_key(key, arena, table);
}

bool table_definition_next(struct text *tokens, struct arena *arena,
                           struct db_shape *table)
{
    static const char *const query[] = {"select", "with", NULL};

    while (tokens->len > 0) {
        if (strcasecmp(take(tokens), "create") != 0)
            continue;
        (void)accept_word(tokens, "unlogged");
        if (!accept_word(tokens, "table"))
            continue;
        if (accept_word(tokens, "if") && accept_word(tokens, "not"))
            (void)accept_word(tokens, "exists");
        *table = (struct db_shape){.name = unquote(take(tokens), arena)};
        if (!accept_word(tokens, "(") || is_one_of(peek(tokens), query))
            continue;
        read_items(tokens, arena, table);
        return true;
    }
    return false;
}

/* --- comparing ------------------------------------------------------------ */

/* Asks the database for the canonical type names, because only it knows which
 * names are aliases. */
static enum status describe_types(struct db *db, const struct db_shape *table,
                                  struct arena *arena, struct db_shape *types,
                                  struct diag *diag)
{
    struct buffer ddl = BUFFER_EMPTY;
    bool exists;
    enum status status = db_begin_schema(db, diag);

    buffer_append_string(&ddl, "CREATE TABLE " DB_PROBE_TABLE);
    for (size_t i = 0; i < table->ncolumns; i++)
        buffer_printf(&ddl, "%s c%zu %s", i > 0 ? "," : " (", i,
                      table->columns[i].declared);
    buffer_append_char(&ddl, ')');
    if (status == STATUS_OK)
        status = table_swap_drop(db, DB_PROBE_TABLE, diag);
    if (status == STATUS_OK)
        status = db_script(db, buffer_text(&ddl), DB_SCRIPT, diag);
    if (status == STATUS_OK)
        status = db_describe_table(db, DB_PROBE_TABLE, arena, types, &exists,
                                   diag);
    if (status == STATUS_OK)
        status = table_swap_drop(db, DB_PROBE_TABLE, diag);
    db_rollback(db);
    buffer_free(&ddl);
    /* The script may create a type that does not exist yet. */
    return status == STATUS_PERMANENT ? STATUS_OK : status;
}

static bool is_same_type(const char *a, const char *b)
{
    for (;; a++, b++) {
        bool a_ends = *a == '\0' || strncmp(a, " COLLATE ", 9) == 0;
        bool b_ends = *b == '\0' || strncmp(b, " COLLATE ", 9) == 0;

        if (a_ends || b_ends)
            return a_ends && b_ends;
        a += strspn(a, " ");
        b += strspn(b, " ");
        if (*a == '\0' ||
            tolower((unsigned char)*a) != tolower((unsigned char)*b))
            return false;
    }
}

static bool holds(const struct db_shape_column *actual,
                  const struct db_shape_column *wanted)
{
    bool text = wanted->kind == DB_KIND_KEY || wanted->kind == DB_KIND_TEXT;

    if (is_same_type(actual->declared, wanted->declared))
        return true;
    if (wanted->kind == DB_KIND_OTHER) /* an integer type below 64 bits */
        return actual->kind == DB_KIND_INTEGER &&
               strcasestr(wanted->declared, "int") != NULL;
    if (actual->kind != wanted->kind)
        return text && actual->kind == DB_KIND_DOCUMENT;
    return actual->precision == 0 ||
           (wanted->precision > 0 && actual->scale >= wanted->scale &&
            actual->precision - actual->scale >=
                wanted->precision - wanted->scale);
}

static bool has_same_key(const struct db_shape *table,
                         const struct db_shape *actual)
{
    size_t declared = 0, shared = 0, existing = 0;

    for (size_t i = 0; i < table->ncolumns; i++)
        declared += table->columns[i].primary;
    for (size_t i = 0; i < actual->ncolumns; i++) {
        const struct db_shape_column *column = db_shape_find(
            table, actual->columns[i].name);

        if (column == NULL) /* the parser skips names that are keywords */
            continue;
        existing += actual->columns[i].primary;
        shared += actual->columns[i].primary && column->primary;
    }
    return declared == 0 || (declared == shared && existing == shared);
}

static enum status check_table(struct db *db, const struct db_shape *table,
                               bool thorough, struct arena *arena,
                               struct diag *diag)
{
    struct db_shape actual, types = {.ncolumns = 0};
    bool exists;
    enum status status = db_describe_table(db, table->name, arena, &actual,
                                           &exists, diag);

    if (status != STATUS_OK || !exists)
        return status;
    if (thorough)
        status = describe_types(db, table, arena, &types, diag);
    for (size_t i = 0; status == STATUS_OK && i < table->ncolumns; i++) {
        const struct db_shape_column *wanted = &table->columns[i];
        const struct db_shape_column *found = db_shape_find(&actual,
                                                            wanted->name);

        if (found == NULL)
            return diag_set(diag, STATUS_REFUSED,
                            "table %s lacks the column %s %s", table->name,
                            wanted->name, wanted->declared);
        if (types.ncolumns == table->ncolumns &&
            !holds(found, &types.columns[i]))
            return diag_set(diag, STATUS_REFUSED,
                            "column %s of table %s is %s instead of %s",
                            wanted->name, table->name, found->declared,
                            wanted->declared);
    }
    if (status == STATUS_OK && thorough && !has_same_key(table, &actual))
        return diag_set(diag, STATUS_REFUSED,
                        "table %s has another primary key", table->name);
    return status;
}

enum status table_definition_check(struct db *db, struct text script,
                                   bool thorough, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct buffer tokens = BUFFER_EMPTY;
    struct db_shape table;
    struct text rest;
    enum status status = STATUS_OK;

    sql_scan_tokens(script, db_dialect(db), &tokens);
    rest = buffer_text(&tokens);
    while (status == STATUS_OK && table_definition_next(&rest, &arena, &table))
        if (table.ncolumns > 0 &&
            names_identifier("table", table.name, NULL) == STATUS_OK)
            status = check_table(db, &table, thorough, &arena, diag);
    buffer_free(&tokens);
    arena_free(&arena);
    return status;
}
