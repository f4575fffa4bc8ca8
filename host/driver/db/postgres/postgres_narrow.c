#include "driver/db/postgres/postgres_narrow.h"

#include "base/memory.h"
#include "driver/db/sql_scan.h"

#include <strings.h>

/* Each word of a list ends with a space. TEXT stands for TEXT SEARCH. */
#define WITHOUT_PLACEHOLDER "COLLATION CONVERSION OPERATOR STATISTICS TEXT "
#define ALTERED                                                                \
    WITHOUT_PLACEHOLDER "AGGREGATE DOMAIN EXTENSION FOREIGN FUNCTION INDEX "   \
                        "MATERIALIZED PROCEDURE ROUTINE SEQUENCE TYPE VIEW "
#define DROPPED ALTERED "CAST POLICY RULE TABLE TRANSFORM TRIGGER "

#define MAX_DEPTH 8 /* of strings in strings */

/* --- tokens -------------------------------------------------------------- */

/* The token is empty at the end of the text. */
static struct text next(struct text *rest)
{
    struct text token;

    return sql_scan_next(rest, "postgres", &token) ? token : TEXT_LITERAL("");
}

static bool is_in(struct text token, const char *list)
{
    for (size_t len; (len = strcspn(list, " ")) > 0; list += len + 1)
        if (len == token.len && strncasecmp(list, token.data, len) == 0)
            return true;
    return false;
}

static bool take(struct text *rest, const char *list)
{
    struct text after = *rest;

    if (!is_in(next(&after), list))
        return false;
    *rest = after;
    return true;
}

static bool has(struct text rest, const char *list)
{
    for (struct text token; (token = next(&rest)).len > 0;)
        if (is_in(token, list))
            return true;
    return false;
}

/* Replaces `out` with a string's content. An escape that is no quote becomes a
 * space, which is enough to find keywords. */
static bool unquote(struct text token, struct buffer *out)
{
    const char *at = token.data, *end = text_end(token);
    const bool escapes = *at == 'E' || *at == 'e';

    buffer_clear(out);
    at += escapes;
    if (end - at < 3)
        return false;
    if (*at == '$') {
        const char *tag = memchr(at + 1, '$', (size_t)(end - at - 1));
        const size_t len = tag != NULL ? (size_t)(tag - at) + 1 : token.len;

        if (token.len > 2 * len)
            buffer_append_text(out,
                               (struct text){at + len, token.len - 2 * len});
    } else if (*at == '\'') {
        for (at++; at < end - 1; at++) {
            const bool escaped = *at == '\'' || (escapes && *at == '\\');

            at += escaped;
            buffer_append_char(out, escaped && *at != '\'' ? ' ' : *at);
        }
    }
    return out->len > 0;
}

/* --- statements ---------------------------------------------------------- */

/* Dynamic SQL may supply the kind through concatenation or format(). */
static bool is_kind(struct text token, const char *kinds)
{
    return token.len == 0 || is_in(token, "% ") || is_in(token, kinds);
}

/* Whether the text starts with DDL that a placeholder does not stop, or that
 * must find nothing under a hidden name. A table or type may be altered to use
 * an extension, so *target is its name. */
static bool starts_ddl(struct text rest, struct text *target)
{
    struct text kind, name;

    if (take(&rest, "DROP "))
        return is_kind(next(&rest), DROPPED);
    if (take(&rest, "COMMENT "))
        return take(&rest, "ON ") && is_kind(next(&rest), WITHOUT_PLACEHOLDER);
    if (!take(&rest, "ALTER "))
        return false;
    kind = next(&rest);
    if (!is_in(kind, "TABLE TYPE DOMAIN "))
        return is_kind(kind, ALTERED);
    if (is_in(kind, "TABLE ") &&
        !(take(&rest, "IF ") && take(&rest, "EXISTS ")))
        return false;
    (void)take(&rest, "ONLY ");
    name = next(&rest);
    if (name.len > 0 &&
        (sql_scan_is_name_start(*name.data) || *name.data == '"'))
        *target = name;
    return !take(&rest, ". ");
}

static bool quotes_ddl(struct text rest, int depth);

/* The strings of a body are data, unless it can execute them. */
static bool body_has_ddl(struct text body, int depth)
{
    struct text rest = body, token = TEXT_LITERAL(";"), ignored;

    for (; token.len > 0; token = next(&rest))
        if (is_in(token, "; BEGIN THEN ELSE LOOP ") &&
            starts_ddl(rest, &ignored))
            return true;
    return has(body, "EXECUTE DO ") && quotes_ddl(body, depth + 1);
}

static bool quotes_ddl(struct text rest, int depth)
{
    struct buffer body = BUFFER_EMPTY;
    bool found = depth > MAX_DEPTH;

    for (struct text token; !found && (token = next(&rest)).len > 0;)
        found = unquote(token, &body) &&
                body_has_ddl(buffer_text(&body), depth);
    buffer_free(&body);
    return found;
}

/* FROM CURRENT would keep the extensions' schemas. */
static bool names_path(struct text rest)
{
    for (struct text token; (token = next(&rest)).len > 0;)
        if (is_in(token, "search_path "))
            return !take(&rest, "FROM ");
    return false;
}

/* A routine's own search path stays, and a procedure with a SET clause could
 * not end a transaction. */
static bool creates_ddl_routine(struct text rest)
{
    struct buffer body = BUFFER_EMPTY;
    bool procedure, found = false;

    if (!take(&rest, "CREATE "))
        return false;
    (void)(take(&rest, "OR ") && take(&rest, "REPLACE "));
    procedure = take(&rest, "PROCEDURE ");
    if ((!procedure && !take(&rest, "FUNCTION ")) || names_path(rest))
        return false;
    /* A routine in another schema outlives the scratch schema. */
    if (!is_in(next(&rest), "pg_temp ") && take(&rest, ". "))
        return false;
    for (struct text token; !found && (token = next(&rest)).len > 0;)
        found = is_in(token, "AS ") && unquote(next(&rest), &body) &&
                body_has_ddl(buffer_text(&body), 0) &&
                !(procedure && has(buffer_text(&body), "COMMIT ROLLBACK "));
    buffer_free(&body);
    return found;
}

struct postgres_narrow postgres_narrow_of(const struct db_session *session,
                                          struct text sql,
                                          enum db_origin origin)
{
    struct postgres_narrow narrow = {.unless_own = TEXT_LITERAL("")};

    if (origin == DB_HOST || !postgres_scratch_hides(session))
        return narrow;
    while (take(&sql, "; "))
        continue;
    narrow.routine = creates_ddl_routine(sql);
    narrow.statement = take(&sql, "DO CALL ")
                           ? quotes_ddl(sql, 0)
                           : starts_ddl(sql, &narrow.unless_own);
    return narrow;
}

/* --- the search path ----------------------------------------------------- */

void postgres_narrow_text(const struct db_session *session,
                          struct postgres_narrow narrow, struct text sql,
                          struct buffer *out)
{
    const char *end = text_end(sql);
    struct text schema;

    if (!narrow.routine) {
        buffer_append_text(out, sql);
        return;
    }
    schema = postgres_scratch_schema(session);
    end = postgres_guard_end(postgres_guard_skip(sql.data, end), end);
    buffer_append_text(out, (struct text){sql.data, (size_t)(end - sql.data)});
    buffer_printf(out, "\nSET search_path = %.*s", (int)schema.len,
                  schema.data);
    buffer_append_text(out, (struct text){end, (size_t)(text_end(sql) - end)});
}

/* A search path that the spec has set has no placeholders, and stays. The
 * change is not local, because a DO block may commit. */
#define NARROW "split_part(path, ',moontide_scratch_', 1)"
#define BEGIN_NARROW                                                           \
    "SELECT set_config('search_path', " NARROW ", false)"                      \
    " FROM set_config('moontide.search_path', current_setting('search_path')," \
    " false) AS path WHERE path <> " NARROW " AND CASE $1::text WHEN '' THEN"  \
    " true ELSE NOT EXISTS (SELECT FROM pg_catalog.pg_type"                    \
    " WHERE typname = (parse_ident(nullif($1::text, '')))[1]::name"            \
    " AND typnamespace IN (to_regnamespace(quote_ident(current_schema())),"    \
    " pg_my_temp_schema())) END"
#define END_NARROW                                                             \
    "SELECT set_config('search_path', path, false)"                            \
    " FROM current_setting('moontide.search_path') AS path"                    \
    " WHERE path <> " NARROW " AND current_setting('search_path') = " NARROW

enum status postgres_narrow_begin(struct db_session *session,
                                  struct postgres_narrow narrow,
                                  struct diag *diag)
{
    char *name;
    int sent_ok;

    if (!narrow.statement)
        return STATUS_OK;
    name = mem_copy_text(narrow.unless_own.data, narrow.unless_own.len);
    sent_ok = PQsendQueryParams(session->conn, BEGIN_NARROW, 1, NULL,
                                (const char *[]){name}, NULL, NULL, 0);
    mem_free(name);
    return postgres_pipe_note(session, PG_SENT_SETTING, -1, PG_NO_ITEM, sent_ok,
                              diag);
}

enum status postgres_narrow_end(struct db_session *session,
                                struct postgres_narrow narrow,
                                struct diag *diag)
{
    return narrow.statement
               ? postgres_pipe_text(session, PG_SENT_SETTING, END_NARROW, diag)
               : STATUS_OK;
}
