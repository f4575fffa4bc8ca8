#include "feature/outbox/foreign_table.h"

#include "base/sizes.h"
#include "feature/outbox/foreign_columns.h"
#include "sql_statements.h"

#include <strings.h>

#define RELATION "${outbox_table}"

struct builder {
    const struct outbox *outbox;
    const struct foreign_outbox *declared;
    struct arena *arena;
    struct foreign_columns columns;
    const char *id, *view;
    struct buffer text;
};

/* A `value` with a leading sign is added to the column's current value. */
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

static const struct found_column *column_of(const struct builder *b,
                                            const char *role)
{
    return foreign_columns_find(&b->columns, role);
}

/* An infinite time in one row would fail the whole query. */
static void append_time(struct builder *b, const char *role)
{
    const struct found_column *c = column_of(b, role);

    if (c != NULL && c->is_time)
        buffer_printf(&b->text,
                      ", CASE WHEN t.%s < '0001-01-02' THEN NULL "
                      "WHEN t.%s > '9999-01-01' THEN TIMESTAMP '9999-01-01 "
                      "00:00:00' ELSE t.%s END AS %s",
                      c->name, c->name, c->name, role);
    else
        buffer_printf(&b->text, ", %s AS %s", c != NULL ? c->name : "NULL",
                      role);
}

/* The conditions are simple, so that they match the table's partial indexes. */
static void append_unsent(struct builder *b, const char *keyword,
                          const char *alias)
{
    const struct foreign_statuses *values = &b->declared->statuses;
    const struct found_column *status = column_of(b, "status");
    const struct found_column *sent = column_of(b, "published_at");
    const struct found_column *column = status != NULL ? status : sent;

    if (column == NULL)
        return;
    buffer_printf(&b->text, " %s (%s%s", keyword, alias, column->name);
    if (status != NULL) {
        buffer_printf(&b->text, " IN (%s, %s, %s)", values->pending,
                      values->processing, values->parked);
    } else if (sent->is_boolean || sent->is_number) {
        buffer_printf(&b->text, " = %s", sent->is_boolean ? "FALSE" : "0");
        if (sent->nullable)
            buffer_printf(&b->text, " OR %s%s IS NULL", alias, sent->name);
    } else {
        buffer_append_string(&b->text, " IS NULL");
    }
    buffer_append_char(&b->text, ')');
}

static bool shows_parked(const struct builder *b)
{
    const struct foreign_statuses *values = &b->declared->statuses;

    return column_of(b, "status") != NULL &&
           strcmp(values->parked, values->pending) != 0;
}

static void build_view(struct builder *b)
{
    static const char *const plain[] = {"outbox_route", "created_at", "hlc",
                                        NULL};
    static const char *const texts[] = {"event_id",     "event_type",
                                        "payload",      "ordering_key",
                                        "tenant_id",    "execution_id",
                                        "traceparent",  "correlation_id",
                                        "causation_id", NULL};
    const struct found_column *c;

    buffer_printf(&b->text, "(SELECT %s AS id", b->id);
    for (size_t i = 0; plain[i] != NULL; i++) {
        c = column_of(b, plain[i]);
        buffer_printf(&b->text, ", %s AS %s", c != NULL ? c->name : "NULL",
                      plain[i]);
    }
    for (size_t i = 0; texts[i] != NULL; i++) {
        c = column_of(b, texts[i]);
        buffer_printf(&b->text, ", %s AS %s", c != NULL ? c->content : "NULL",
                      texts[i]);
    }
    c = column_of(b, "content_type");
    buffer_printf(&b->text, ", %s AS metadata",
                  c != NULL ? c->content : "NULL");
    append_time(b, "occurred_at");
    append_time(b, "available_at");
    if (shows_parked(b))
        buffer_printf(
            &b->text, ", CASE WHEN t.%s = %s THEN 'parked' ELSE 'pending' END",
            column_of(b, "status")->name, b->declared->statuses.parked);
    else
        buffer_append_string(&b->text, ", NULL");
    buffer_printf(&b->text, " AS status FROM %s AS t", b->columns.table);
    append_unsent(b, "WHERE", "t.");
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
    else if ((column_of(b, "published_at") == NULL ||
              !column_of(b, "id")->is_number) &&
             column_of(b, "occurred_at") != NULL)
        buffer_append_string(&b->text, "f.occurred_at, ");
    buffer_append_string(&b->text, "f.id LIMIT ?3");
}

static struct db_sql build_update(struct builder *b,
                                  const struct assignment *set, int params,
                                  int ids)
{
    for (; set->role != NULL; set++) {
        const struct found_column *column = column_of(b, set->role);

        if (column == NULL || set->value == NULL)
            continue;
        if (b->text.len == 0)
            buffer_printf(&b->text, "UPDATE %s SET ", b->columns.table);
        else
            buffer_append_string(&b->text, ", ");
        buffer_printf(&b->text, "%s = ", column->name);
        if (strchr("+-", set->value[0]) != NULL)
            buffer_printf(&b->text, "coalesce(%s, 0) ", column->name);
        buffer_append_string(&b->text, set->value);
    }
    if (b->text.len == 0)
        return (struct db_sql){.text = TEXT_NONE};
    /* Every parameter must be used, whichever columns exist. */
    for (int i = 1; i <= params; i++)
        buffer_printf(&b->text, " %s ?%d IS NOT NULL", i == 1 ? "WHERE" : "AND",
                      i);
    append_unsent(b, "AND", "");
    append_ids(b, b->id, params + 1, ids);
    return keep_sql(b);
}

/* The unit of a numeric time is unknown, so such a column is not written. */
static struct assignment set_time(const struct builder *b, const char *role)
{
    const struct found_column *c = column_of(b, role);

    return (struct assignment){role, c != NULL && c->is_number ? NULL : "?1"};
}

static struct assignment set_null(const struct builder *b, const char *role)
{
    const struct found_column *c = column_of(b, role);

    return (struct assignment){role, c != NULL && c->nullable ? "NULL" : NULL};
}

static const char *sent_value(const struct builder *b, int64_t *unit_us)
{
    const struct found_column *c = column_of(b, "published_at");

    if (c == NULL || !c->is_number)
        return c != NULL && c->is_boolean ? "TRUE" : "?1";
    if (strcmp(b->declared->sent_as, "flag") == 0)
        return "1";
    *unit_us = strcmp(b->declared->sent_as, "seconds") == 0
                   ? CLOCK_SECOND
                   : CLOCK_SECOND / 1000;
    return "?1";
}

/* The SQL for the error, truncated to the column's length. OUTBOX_CLAIMS keeps
 * the complete text. */
static const char *error_value(struct builder *b)
{
    const struct found_column *c = column_of(b, "last_error");

    if (c == NULL || c->length == 0)
        return "?3";
    buffer_printf(&b->text, "substr(?3, 1, %lld)", (long long)c->length);
    return keep(b);
}

/* Statuses are literals, because a text parameter does not fit an enum. */
static void build_updates(struct builder *b, struct foreign_table *table)
{
    const struct foreign_statuses *values = &b->declared->statuses;
    const struct assignment claim[] = {
        {"status", values->processing},
        set_time(b, "processing_at"),
        {"attempts", "+ 1"},
        {NULL, NULL},
    };
    const struct assignment sent[] = {
        {"status", values->published},
        {"published_at", sent_value(b, &table->sent_unit_us)},
        set_null(b, "last_error"),
        {NULL, NULL},
    };
    const struct assignment release[] = {
        {"status", values->pending},
        set_null(b, "processing_at"),
        {"attempts", "- 1"},
        {NULL, NULL},
    };
    struct assignment fail[] = {
        {"status", values->pending},
        set_time(b, "available_at"),
        {"last_error", error_value(b)},
        set_null(b, "processing_at"),
        {NULL, NULL},
    };

    table->claim = build_update(b, claim, 1, SIZE(FOREIGN_TABLE_IDS));
    table->sent = build_update(b, sent, 1, SIZE(FOREIGN_TABLE_IDS));
    table->release = build_update(b, release, 1, SIZE(FOREIGN_TABLE_IDS));
    table->fail = build_update(b, fail, 3, 1);
    fail[0].value = values->parked;
    table->park = build_update(b, fail, 3, 1);
}

static void build_queries(struct builder *b, struct foreign_table *table)
{
    append_statement(b, SQL_FOREIGN_SCAN);
    append_order(b);
    table->scan = keep_sql(b);
    append_statement(b, SQL_FOREIGN_READ);
    append_ids(b, "f.id", 3, SIZE(FOREIGN_TABLE_IDS));
    table->read = keep_sql(b);
    append_statement(b, SQL_FOREIGN_SUMMARY);
    table->summary = keep_sql(b);
    append_statement(b, SQL_FOREIGN_PRUNE);
    table->prune = keep_sql(b);
    append_statement(b, SQL_FOREIGN_REPEATED);
    table->repeated = keep_sql(b);
    buffer_printf(&b->text, "SELECT count(*) FROM %s WHERE 1 = 1",
                  b->columns.table);
    append_unsent(b, "AND", "");
    append_ids(b, b->id, 1, SIZE(FOREIGN_TABLE_IDS));
    table->unsent = keep_sql(b);
    buffer_printf(&b->text, "SELECT %s FROM %s LIMIT 1", b->id,
                  b->columns.table);
    table->any_id = keep_sql(b);
}

enum status foreign_table_open(const struct outbox *outbox,
                               const struct foreign_outbox *declared,
                               struct foreign_table *table, struct diag *diag)
{
    struct builder b = {.outbox = outbox, .declared = declared};
    enum status status;

    *table = (struct foreign_table){.shows_parked = false};
    b.arena = &table->arena;
    if (declared->schema == NULL &&
        strcasecmp(declared->table, outbox->names->table[TABLE_OUTBOX]) == 0)
        status = diag_set(diag, STATUS_CONFIG,
                          "%s is the name of Moontide's own outbox; name the "
                          "table's schema, or set schema.prefix",
                          declared->table);
    else
        status = foreign_columns_read(outbox, declared, b.arena, &b.columns,
                                      diag);
    if (status == STATUS_OK)
        status = foreign_columns_check(&b.columns, outbox->db, diag);
    if (status == STATUS_OK) {
        table->shows_parked = shows_parked(&b);
        b.id = column_of(&b, "id")->name; /* every layout requires it */
        table->numeric_ids = column_of(&b, "id")->is_number;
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
