#include "feature/query/query_decimal.h"

#include "driver/db/exact.h"
#include "driver/db/shape.h"
#include "feature/query/query_exact.h"
#include "feature/query/query_probe.h"
#include "feature/query/query_types.h"
#include "script/value/sql_names.h"

#include <stdlib.h>
#include <strings.h>

struct adapter {
    struct db *db;
    const struct query_declaration *query;
    struct query_types types;
    struct query_text text;
    struct buffer tables;
    bool divides;
};

bool query_decimal_is_fraction(const struct declaration_field *field)
{
    return (field->type == FIELD_DECIMAL && field->scale > 0) ||
           query_decimal_any(field->inner, field->ninner);
}

bool query_decimal_any(const struct declaration_field *fields, size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (query_decimal_is_fraction(&fields[i]))
            return true;
    return false;
}

int query_decimal_scale(const struct query_declaration *query,
                        const char *table, const char *column)
{
    for (size_t k = 0; k < query->nconsumers; k++) {
        const struct declaration *d = &query->consumers[k];

        if (d->kind != DECLARATION_PROJECTION ||
            strcasecmp(d->table, table) != 0)
            continue;
        for (size_t i = 0; i < d->nfields; i++)
            if (d->fields[i].type == FIELD_DECIMAL &&
                strcasecmp(d->fields[i].name, column) == 0)
                return d->fields[i].scale;
    }
    return 0;
}

static bool has_token(const struct query_text *text, const char *words)
{
    for (size_t i = 0; i < text->count; i++)
        if (query_text_is(text, i, words))
            return true;
    return false;
}

static bool declares_decimal(const struct declaration_field *fields,
                             size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (fields[i].type == FIELD_DECIMAL ||
            declares_decimal(fields[i].inner, fields[i].ninner))
            return true;
    return false;
}

static bool has_decimals(const struct query_declaration *query)
{
    return query->stored_scale > 0 ||
           declares_decimal(query->fields, query->nfields) ||
           declares_decimal(query->args, query->nargs);
}

/* A decimal without places is stored as an integer, and so is 5.00 in a
 * handler's DECIMAL(12, 2) column. A division would drop the fraction. */
static bool is_divided(const struct adapter *a,
                       const struct db_shape_column *column)
{
    const char *comma = strchr(column->declared, ',');

    return a->divides &&
           (column->kind == DB_KIND_DECIMAL ||
            (column->kind == DB_KIND_OTHER && comma != NULL &&
             strtol(comma + 1, NULL, 10) > 0)) &&
           sql_names_has(a->query->sql.text, db_dialect(a->db), column->name) &&
           query_types_divides(&a->types, &a->text, column->name);
}

/* Returns whether the column is converted. The cast makes a comparison with a
 * string numeric. */
static bool print_column(const struct adapter *a, const char *table,
                         const struct db_shape_column *column,
                         struct buffer *out)
{
    /* The table keeps its former scale until a deployment has changed it. */
    const int scale = column->kind == DB_KIND_DECIMAL ? column->scale
                      : column->kind == DB_KIND_INTEGER
                          ? query_decimal_scale(a->query, table, column->name)
                          : 0;
    const bool converts = scale > 0 || is_divided(a, column);

    if (converts && column->kind != DB_KIND_OTHER)
        buffer_printf(out, "CAST(" EXACT_READ "(\"%s\", %d) AS REAL) AS ",
                      column->name, scale);
    else if (converts)
        buffer_printf(out, "CAST(\"%s\" AS REAL) AS ", column->name);
    db_print_name(a->db, column->name, out);
    return converts;
}

/* A name with its schema would bypass the common table expression. */
static void drop_schema(struct query_text *text, const char *table)
{
    for (size_t i = 2; i < text->count; i++)
        if (query_text_names(text, i, table) &&
            query_text_is(text, i - 1, ".") &&
            query_text_names(text, i - 2, "main"))
            query_text_drop(text, i - 2, i);
}

static void add_table(struct adapter *a, const char *table,
                      const struct db_shape *shape)
{
    struct buffer columns = BUFFER_EMPTY;
    bool converts = false;

    for (size_t i = 0; i < shape->ncolumns; i++) {
        buffer_append_string(&columns, i > 0 ? ", " : "");
        converts |= print_column(a, table, &shape->columns[i], &columns);
    }
    if (converts) {
        buffer_printf(
            &a->tables,
            "%s\"%s\" AS NOT MATERIALIZED (SELECT %s%s FROM main.\"%s\") ",
            a->tables.len > 0 ? ", " : "", table, columns.data,
            has_token(&a->text, "rowid") ? ", rowid AS rowid" : "", table);
        drop_schema(&a->text, table);
    }
    buffer_free(&columns);
}

static void insert_tables(struct adapter *a)
{
    const bool has_list = query_text_is(&a->text, 0, "with");
    const size_t at = !has_list                                 ? 0
                      : query_text_is(&a->text, 1, "recursive") ? 2
                                                                : 1;

    if (has_list)
        buffer_append_string(&a->tables, ", ");
    else
        query_text_insert(&a->text, at, "WITH");
    query_text_insert(&a->text, at, a->tables.data);
}

static void convert_tables(struct adapter *a, struct arena *arena,
                           struct db_sql *sql)
{
    const struct query_declaration *query = a->query;

    a->text = query_text_read(a->db, sql->text, arena);
    /* INDEXED BY and these names of the row id need the table itself. */
    a->divides = has_token(&a->text, "/") &&
                 !has_token(&a->text, "indexed oid _rowid_");
    for (size_t i = 0; i < query->ntables; i++)
        if (a->divides ||
            (query->tables[i].is_keyed && query->stored_scale > 0))
            add_table(a, query->tables[i].name, &a->types.shapes[i]);
    if (a->tables.len > 0) {
        insert_tables(a);
        *sql = query_text_write(&a->text);
    }
    buffer_free(&a->tables);
}

enum status query_decimal_adapt(struct db *db,
                                const struct query_declaration *query,
                                struct arena *arena, struct db_sql *sql,
                                struct diag *diag)
{
    struct adapter a = {.db = db, .query = query, .types.query = query};
    enum status status;

    if (!has_decimals(query))
        return STATUS_OK;
    status = query_types_load(&a.types, db, arena, diag);
    if (status != STATUS_OK)
        return status;
    if (query->is_shared)
        convert_tables(&a, arena, sql);
    status = query_probe_units(db, query, sql->text, diag);
    a.text = query_text_read(db, sql->text, arena);
    query_types_mark(&a.types, &a.text);
    query_exact_sums(&a.text);
    if (query->is_shared)
        query_exact_arithmetic(&a.text);
    *sql = query_text_write(&a.text);
    return status;
}
