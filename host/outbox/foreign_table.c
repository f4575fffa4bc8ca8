#include "outbox/foreign_table.h"

#include "db/shape.h"
#include "sql_statements.h"

#include <assert.h>
#include <strings.h>

#define RELATION "${outbox_table}"

struct builder {
    const struct outbox *outbox;
    const struct foreign_outbox *declared;
    struct arena *arena;
    const char *table;
    const char **found; /* by declared column: its quoted name, or NULL */
    const char *id, *view;
    struct buffer text;
};

/* In `value`, a leading sign is relative to the column's own value. */
struct assignment {
    const char *role, *value;
};

static const char *keep(struct builder *b)
{
    const char *kept = arena_string(b->arena, buffer_text(&b->text));

    buffer_clear(&b->text);
    return kept;
}

static struct db_sql keep_sql(struct builder *b)
{
    return db_sql_make(text_of(keep(b)), DB_HOST);
}

static const char *column_of(const struct builder *b, const char *role)
{
    for (size_t i = 0; i < b->declared->ncolumns; i++)
        if (strcmp(b->declared->columns[i].role, role) == 0)
            return b->found[i];
    return NULL;
}

static enum status find_columns(struct builder *b, struct diag *diag)
{
    const struct foreign_outbox *declared = b->declared;
    struct db_rows *rows;
    struct db_sql probe;
    bool more;
    enum status status;

    /* A new text each time: a cached statement would keep its old columns. */
    buffer_printf(
        &b->text,
        "SELECT t.* FROM (SELECT 1 AS n) AS one LEFT JOIN %s AS t ON 0 = %lld",
        b->table, (long long)clock_monotonic());
    probe = keep_sql(b);
    status = db_query(b->outbox->db, &probe, NULL, 0, &rows, diag);
    if (status != STATUS_OK)
        return status;
    status = db_next(rows, &more, diag); /* notices a changed schema */
    for (size_t i = 0; status == STATUS_OK && i < declared->ncolumns; i++) {
        const struct foreign_column *column = &declared->columns[i];

        for (size_t c = 0; c < db_columns(rows); c++) {
            if (strcasecmp(db_column_name(rows, c), column->name) != 0)
                continue;
            buffer_printf(&b->text, "\"%s\"", db_column_name(rows, c));
            b->found[i] = keep(b);
        }
        if (b->found[i] == NULL && column->required)
            status = diag_set(diag, STATUS_CONFIG,
                              "the table %s has no column %s; check `layout`, "
                              "or give the column's name in `columns`",
                              declared->table, column->name);
    }
    db_rows_close(rows);
    return status;
}

static void build_view(struct builder *b)
{
    static const char *const roles[] = {"id",
                                        "outbox_route",
                                        "event_id",
                                        "event_type",
                                        "payload",
                                        "status",
                                        "created_at",
                                        "occurred_at",
                                        "available_at",
                                        "ordering_key",
                                        "tenant_id",
                                        "execution_id",
                                        "traceparent",
                                        "correlation_id",
                                        "causation_id",
                                        "hlc",
                                        NULL};

    for (size_t i = 0; roles[i] != NULL; i++) {
        const char *column = column_of(b, roles[i]);

        buffer_printf(&b->text, "%s%s%s AS %s", i == 0 ? "(SELECT " : ", ",
                      column != NULL ? "t." : "",
                      column != NULL ? column : "NULL", roles[i]);
    }
    buffer_printf(&b->text, " FROM %s AS t", b->table);
    if (column_of(b, "status") != NULL)
        buffer_printf(&b->text,
                      " WHERE t.%s IN ('pending', 'processing', 'parked')",
                      column_of(b, "status"));
    else if (column_of(b, "published_at") != NULL)
        buffer_printf(&b->text, " WHERE t.%s IS NULL",
                      column_of(b, "published_at"));
    buffer_append_char(&b->text, ')');
    b->view = keep(b);
}

/* Cannot fail: the catalog has filled the same text with the same names. */
static void append_statement(struct builder *b, enum sql_statement statement)
{
    const struct catalog_name *names = b->outbox->names->fill;
    struct text raw = catalog_raw(db_dialect(b->outbox->db), statement);
    const char *at = memmem(raw.data, raw.len, RELATION, strlen(RELATION));
    struct text head = {raw.data, (size_t)(at - raw.data)};
    struct text tail = {at + strlen(RELATION),
                        raw.len - head.len - strlen(RELATION)};

    (void)!catalog_fill(head, names, &b->text, NULL);
    buffer_append_string(&b->text, b->view);
    (void)!catalog_fill(tail, names, &b->text, NULL);
}

static void append_ids(struct builder *b, const char *column, int first,
                       int count)
{
    buffer_printf(&b->text, " AND %s IN (", column);
    for (int i = 0; i < count; i++)
        buffer_printf(&b->text, "?%d%s", first + i, i + 1 < count ? ", " : ")");
}

static void append_order(struct builder *b)
{
    buffer_append_string(&b->text, " ORDER BY ");
    if (column_of(b, "hlc") != NULL)
        buffer_append_string(&b->text, "f.hlc IS NOT NULL, f.hlc, ");
    if (column_of(b, "created_at") != NULL)
        buffer_append_string(&b->text, "f.created_at, ");
    else if (column_of(b, "published_at") == NULL &&
             column_of(b, "occurred_at") != NULL)
        buffer_append_string(&b->text, "f.occurred_at, ");
    buffer_append_string(&b->text, "f.id LIMIT ?3");
}

static struct db_sql build_update(struct builder *b,
                                  const struct assignment *set, int params,
                                  int ids)
{
    for (; set->role != NULL; set++) {
        const char *column = column_of(b, set->role);

        if (column == NULL)
            continue;
        if (b->text.len == 0)
            buffer_printf(&b->text, "UPDATE %s SET ", b->table);
        else
            buffer_append_string(&b->text, ", ");
        buffer_printf(&b->text, "%s = %s%s", column,
                      strchr("+-", set->value[0]) != NULL ? column : "",
                      set->value);
    }
    if (b->text.len == 0)
        return (struct db_sql){.text = TEXT_NONE};
    /* Every parameter must be used, whichever columns exist. */
    for (int i = 1; i <= params; i++)
        buffer_printf(&b->text, " %s ?%d IS NOT NULL", i == 1 ? "WHERE" : "AND",
                      i);
    append_ids(b, b->id, params + 1, ids);
    return keep_sql(b);
}

static void build_updates(struct builder *b, struct foreign_table *table)
{
    static const struct assignment claim[] = {
        {"status", "'processing'"},
        {"processing_at", "?1"},
        {"attempts", "+ 1"},
        {NULL, NULL},
    };
    static const struct assignment sent[] = {
        {"status", "'published'"},
        {"published_at", "?1"},
        {"last_error", "NULL"},
        {NULL, NULL},
    };
    static const struct assignment release[] = {
        {"status", "'pending'"},
        {"processing_at", "NULL"},
        {"attempts", "- 1"},
        {NULL, NULL},
    };
    static const struct assignment fail[] = {
        {"available_at", "?1"},    {"status", "?2"}, {"last_error", "?3"},
        {"processing_at", "NULL"}, {NULL, NULL},
    };

    table->claim = build_update(b, claim, 1, FOREIGN_TABLE_IDS);
    table->sent = build_update(b, sent, 1, FOREIGN_TABLE_IDS);
    table->release = build_update(b, release, 1, FOREIGN_TABLE_IDS);
    table->fail = build_update(b, fail, 3, 1);
}

static void build_queries(struct builder *b, struct foreign_table *table)
{
    append_statement(b, SQL_FOREIGN_SCAN);
    append_order(b);
    table->scan = keep_sql(b);
    append_statement(b, SQL_FOREIGN_READ);
    append_ids(b, "f.id", 3, FOREIGN_TABLE_IDS);
    table->read = keep_sql(b);
    append_statement(b, SQL_FOREIGN_SUMMARY);
    table->summary = keep_sql(b);
    append_statement(b, SQL_FOREIGN_PRUNE);
    table->prune = keep_sql(b);
    buffer_printf(&b->text, "SELECT %s FROM %s LIMIT 1", b->id, b->table);
    table->any_id = keep_sql(b);
}

enum status foreign_table_open(const struct outbox *outbox,
                               const struct foreign_outbox *declared,
                               struct foreign_table *table, struct diag *diag)
{
    struct builder b = {.outbox = outbox, .declared = declared};
    enum status status;

    *table = (struct foreign_table){.has_status = false};
    b.arena = &table->arena;
    b.found = arena_alloc_zero(b.arena, declared->ncolumns * sizeof(*b.found));
    if (declared->schema != NULL) {
        db_print_name(outbox->db, declared->schema, &b.text);
        buffer_append_char(&b.text, '.');
    }
    db_print_name(outbox->db, declared->table, &b.text);
    b.table = keep(&b);
    if (declared->schema == NULL &&
        strcasecmp(declared->table, outbox->names->table[TABLE_OUTBOX]) == 0)
        status = diag_set(diag, STATUS_CONFIG,
                          "%s is the name of Moontide's own outbox; name the "
                          "table's schema, or set schema.prefix",
                          declared->table);
    else
        status = find_columns(&b, diag);
    if (status == STATUS_OK) {
        table->has_status = column_of(&b, "status") != NULL;
        b.id = column_of(&b, "id");
        assert(b.id != NULL); /* every layout requires it */
        build_view(&b);
        build_queries(&b, table);
        build_updates(&b, table);
    }
    buffer_free(&b.text);
    if (status == STATUS_OK)
        return STATUS_OK;
    if (status == STATUS_PERMANENT)
        diag->status = STATUS_CONFIG;
    return diag_wrap(diag, "%s:%d: outbox \"%s\"", declared->file,
                     declared->line, declared->name);
}

void foreign_table_close(struct foreign_table *table)
{
    arena_free(&table->arena);
}
