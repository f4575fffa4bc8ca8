#include "app/deploy/plan/plan_prefixes.h"

#include "sql_statements.h"

#include <strings.h>

struct search {
    struct plan *plan;
    const char **tables; /* the other applications' tables of consumers */
    size_t count, at;
};

static enum status take_table(void *arg, struct db_rows *row, struct diag *diag)
{
    struct search *s = arg;
    struct arena *arena = &s->plan->arena;
    const char *table = arena_string(arena, db_get_text(row, 0));

    (void)diag;
    if (strcasecmp(table,
                   s->plan->app->settings->names.table[TABLE_CONSUMERS]) == 0 ||
        names_identifier("table", table, NULL) != STATUS_OK)
        return STATUS_OK;
    s->tables = arena_grow(arena, s->tables, s->count, sizeof(*s->tables));
    s->tables[s->count++] = table;
    return STATUS_OK;
}

/* A fingerprint's shape covers the names of the tables. */
static enum status take_consumer(void *arg, struct db_rows *row,
                                 struct diag *diag)
{
    const struct search *s = arg;
    const struct stored_fingerprint stored = registry_take_digests(row, 7);
    size_t count;
    const struct declaration *list = script_declarations(s->plan->script,
                                                         &count);

    (void)diag;
    if (!fingerprint_is_stored(&stored))
        return STATUS_OK;
    for (const struct declaration *d = list; d < list + count; d++)
        if (declaration_is_projection(d) &&
            (d->kind == DECLARATION_PROJECTION || d->tables_file != NULL) &&
            !fingerprint_compare(&stored, &d->fingerprint)
                 .part[FINGERPRINT_SHAPE])
            plan_add(
                s->plan, CHANGE_SHARED_TABLE, d->name,
                "%s:%d: projection '%s' has the same tables as a projection of "
                "the application in %s, so each can overwrite the other's "
                "rows; schema.prefix does not rename these tables, so give "
                "them other names, or give each application its own schema",
                d->file, d->line, d->name, s->tables[s->at]);
    return STATUS_OK;
}

static enum status read_rows(struct search *s, const struct db_sql *sql,
                             const char *param, db_row_fn fn, struct diag *diag)
{
    struct db *db = s->plan->app->db;
    enum status status = db_begin_read(db, diag);

    if (status == STATUS_OK)
        status = db_rows_each(db,
                              DB_BIND_N(sql,
                                        (struct db_value[]){db_string(param)},
                                        param != NULL),
                              fn, s, diag);
    db_rollback(db);
    /* The table may be forbidden, or not be Moontide's. */
    return status == STATUS_PERMANENT ? STATUS_OK : status;
}

static enum status compare(struct search *s, struct diag *diag)
{
    const struct catalog_name names[] = {{"consumers_table", s->tables[s->at]},
                                         {NULL, NULL}};
    struct buffer text = BUFFER_EMPTY;
    enum status status = catalog_fill(
        catalog_raw(db_dialect(s->plan->app->db), SQL_STATUS_CONSUMERS), names,
        &text, diag);
    const struct db_sql sql = db_sql_make(buffer_text(&text), DB_HOST);

    if (status == STATUS_OK)
        status = read_rows(s, &sql, NULL, take_consumer, diag);
    buffer_free(&text);
    return status;
}

enum status plan_prefixes(struct plan *plan, struct diag *diag)
{
    struct search s = {.plan = plan};
    enum status status;

    /* The search reads the database's whole catalog, and one of any two
     * applications has a prefix. */
    if (plan->app->settings->names.prefix[0] == '\0')
        return STATUS_OK;
    status = read_rows(&s, db_sql_of(plan->app->db, SQL_ERASURE_TABLES),
                       "halt_reason", take_table, diag);
    for (; status == STATUS_OK && s.at < s.count; s.at++)
        status = compare(&s, diag);
    return status;
}
