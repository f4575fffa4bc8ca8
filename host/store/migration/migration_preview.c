/* Replaces each table that differs with a subquery that has its new columns. */
#include "store/migration/migration.h"

#include "base/memory.h"
#include "store/migration/migration_step.h"
#include "store/schema/fill.h"
#include "store/schema/inspection.h"

#include <ctype.h>

struct preview {
    struct db *db;
    const struct names *names;
    const struct columns *columns;
    struct buffer
        *queries; /* by names_table's index; empty if it is the same */
};

/* New columns have their defaults, and a new table is empty. */
static void append_defaults(const struct preview *p, enum table_id like,
                            const char *table, struct buffer *out)
{
    const bool exists = columns_has(p->columns, table, NULL);
    bool differs = false;

    for (const struct catalog_part *part = catalog_parts(db_dialect(p->db));
         part->table != NULL; part++) {
        if (part->kind == CATALOG_INDEX ||
            strcmp(part->table, names_placeholder(like)) != 0)
            continue;
        buffer_append_string(out, out->len == 0 ? "SELECT " : ", ");
        if (!columns_has(p->columns, table, part->name)) {
            buffer_printf(out, "%s AS ", part->blank);
            differs = true;
        }
        buffer_append_string(out, part->name);
    }
    if (!differs)
        buffer_clear(out);
    else if (exists)
        buffer_printf(out, " FROM %s", table);
    else
        buffer_printf(out, " FROM %s WHERE 1 = 0",
                      p->names->table[TABLE_SCHEMA_VERSION]);
}

static enum status make_query(const struct preview *p, size_t index,
                              struct diag *diag)
{
    enum table_id like;
    const char *table = names_table(p->names, index, &like);
    const struct text converted = migration_step_text(
        migration_step_find(p->db, STEP_PREVIEW), names_placeholder(like));

    if (table == NULL)
        return STATUS_OK;
    if (converted.data != NULL &&
        migration_step_can_run(converted, p->names, p->columns) &&
        (!fill_mentions(converted, like) ||
         columns_has(p->columns, table, NULL)))
        return fill_for(converted, p->names, like, table, &p->queries[index],
                        diag);
    append_defaults(p, like, table, &p->queries[index]);
    return STATUS_OK;
}

static const struct buffer *query_of(const struct preview *p, struct text word)
{
    for (size_t i = 0; i < names_tables(p->names); i++) {
        enum table_id like;

        if (p->queries[i].len > 0 &&
            text_equal(word, text_of(names_table(p->names, i, &like))))
            return &p->queries[i];
    }
    return NULL;
}

/* Returns the name or number at *at, or else one character, and advances. */
static struct text take_token(const char **at)
{
    struct text token = {*at, 0};

    while (isalnum((unsigned char)token.data[token.len]) ||
           token.data[token.len] == '_')
        token.len++;
    token.len += token.len == 0 && **at != '\0';
    *at += token.len;
    return token;
}

static struct text take_word(const char **at)
{
    *at += strspn(*at, " \n");
    return take_token(at);
}

static bool is(struct text token, const char *keyword)
{
    return text_equal(token, text_of(keyword));
}

/* Reads what follows a table: its alias, which is in lower case unlike a
 * keyword, and an index hint, which a subquery cannot have. */
static struct text take_alias(const char **at, struct text table)
{
    const char *next = *at;
    struct text alias = take_word(&next);

    if (is(alias, "AS"))
        alias = take_word(&next);
    if (alias.len > 0 && islower((unsigned char)alias.data[0]))
        *at = next;
    else
        alias = table;
    next = *at;
    if (is(take_word(&next), "FORCE"))
        *at = strchr(next, ')') + 1;
    return alias;
}

/* A statement of the catalog ends with a NUL. */
static void rewrite(void *arg, struct text sql, struct buffer *out)
{
    bool is_table = false;

    for (const char *at = sql.data; *at != '\0';) {
        const struct text token = take_token(&at);
        const struct buffer *query = is_table ? query_of(arg, token) : NULL;

        if (query != NULL) {
            buffer_printf(out, "(%s) AS ", query->data);
            buffer_append_text(out, take_alias(&at, token));
        } else {
            buffer_append_text(out, token);
        }
        if (!isspace((unsigned char)token.data[0]))
            is_table = is(token, "FROM") || is(token, "JOIN") ||
                       is(token, "STRAIGHT_JOIN");
    }
}

static enum status rewrite_all(struct preview *p, struct catalog *catalog,
                               struct diag *diag)
{
    const size_t count = names_tables(p->names);
    enum status status = STATUS_OK;

    p->queries = mem_alloc(count * sizeof(*p->queries));
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        status = make_query(p, i, diag);
    if (status == STATUS_OK)
        catalog_rewrite(catalog, rewrite, p);
    for (size_t i = 0; i < count; i++)
        buffer_free(&p->queries[i]);
    mem_free(p->queries);
    return status;
}

enum status migration_preview(struct db *db,
                              const struct schema_options *options,
                              struct catalog *catalog, table_bits *absent,
                              struct diag *diag)
{
    struct inspection found;
    enum status status = inspection_read(db, options, &found, diag);

    *absent = found.absent;
    if (status == STATUS_OK && found.version < SCHEMA_VERSION)
        status = rewrite_all(
            &(struct preview){db, options->names, &found.columns, NULL},
            catalog, diag);
    else if (status == STATUS_OK)
        status = schema_verify(db, options, diag);
    columns_free(&found.columns);
    return status;
}
