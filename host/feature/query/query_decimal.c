#include "feature/query/query_decimal.h"

#include "driver/db/exact.h"
#include "driver/db/shape.h"
#include "feature/query/query_walk.h"

#include <stdlib.h>
#include <strings.h>

#define INTEGER_DIGITS 18

struct table {
    struct table *next;
    const char *name;
    struct query_column *columns;
    size_t count;
};

struct tables {
    struct db *db;
    struct arena *arena;
    struct table *first;
    enum status status;
    struct diag *diag;
};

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

int query_decimal_units(const struct query_adapted *adapted, size_t column)
{
    return column < adapted->ncolumns ? adapted->units[column] : 0;
}

/* --- tables --------------------------------------------------------------- */

/* A type that is none of SQLite's own, or text with a collation. */
static void type_other(const char *declared, struct query_column *column)
{
    const char *comma = strchr(declared, ',');

    if (strstr(declared, " COLLATE ") != NULL) {
        column->kind = QUERY_ANY;
        column->form = QUERY_TEXT;
    } else if (*declared == '\0' || strcasecmp(declared, "any") == 0) {
        column->kind = QUERY_ANY;
    } else if (comma != NULL || strcasestr(declared, "dec") != NULL ||
               strcasestr(declared, "num") != NULL ||
               strcasestr(declared, "money") != NULL) {
        column->kind = QUERY_DECIMAL;
        column->scale = comma != NULL ? (int)strtol(comma + 1, NULL, 10)
                        : strchr(declared, '(') != NULL ? 0
                                                        : QUERY_SCALE_ANY;
        if (column->scale > EXACT_PARSED_PLACES)
            column->form = QUERY_PARSED;
    }
}

static struct query_column type_of(const struct db_shape_column *stored)
{
    struct query_column column = {.name = stored->name, .kind = QUERY_PLAIN};

    if (stored->kind == DB_KIND_DOUBLE) {
        column.kind = QUERY_DOUBLE;
    } else if (stored->kind == DB_KIND_DOCUMENT) {
        column.kind = QUERY_ANY;
        column.form = QUERY_TEXT;
    } else if (stored->kind == DB_KIND_OTHER) {
        type_other(stored->declared, &column);
    } else if (stored->kind == DB_KIND_DECIMAL) {
        column.kind = QUERY_DECIMAL;
        column.scale = stored->scale;
        column.units = stored->units;
        if (column.scale > 0)
            column.form = QUERY_UNITS;
    }
    return column;
}

static struct table *describe(struct tables *all, const char *name)
{
    struct table *table = arena_alloc(all->arena, sizeof(*table));
    struct db_shape shape;
    bool exists = false;

    if (all->status == STATUS_OK)
        all->status = db_describe_table(all->db, name, all->arena, &shape,
                                        &exists, all->diag);
    *table = (struct table){.next = all->first, .name = name};
    if (all->status == STATUS_OK && exists)
        table->count = shape.ncolumns;
    table->columns = arena_alloc(all->arena,
                                 (table->count + 1) * sizeof(*table->columns));
    for (size_t i = 0; i < table->count; i++)
        table->columns[i] = type_of(&shape.columns[i]);
    return all->first = table;
}

static struct query_column *columns_of(void *arg, const char *name,
                                       size_t *count)
{
    struct tables *all = arg;
    struct table *table = all->first;

    while (table != NULL && strcasecmp(table->name, name) != 0)
        table = table->next;
    if (table == NULL)
        table = describe(all, name);
    *count = table->count;
    return table->columns;
}

/* --- the statement -------------------------------------------------------- */

/* SQLite's own message is better, if it has one. */
static enum status refuse(struct db *db, const struct db_sql *sql,
                          const struct query_walk *walk,
                          const struct db_value *values, struct diag *diag)
{
    struct db_rows *rows;
    const enum status status = db_query(
        db, DB_BIND_N(sql, values, walk->query->nplaces), &rows, diag);

    if (status != STATUS_OK)
        return status;
    db_rows_close(rows);
    return diag_set(diag, STATUS_PERMANENT,
                    "cannot adapt the statement to this database's decimals "
                    "near '%.40s'; write that part in standard SQL",
                    walk->stop->text.data);
}

static bool is_spelled(const struct query_text *text, size_t place)
{
    for (size_t i = 0; i < text->count; i++)
        if (text->tokens[i].is_spelled &&
            strtoul(text->tokens[i].text.data + 1, NULL, 10) == place + 1)
            return true;
    return false;
}

static void bind_decimals(const struct query_walk *walk,
                          struct db_value *values,
                          struct query_adapted *adapted)
{
    for (size_t i = 0; i < walk->query->nplaces; i++) {
        struct exact_digits digits;
        const char *number;

        if (values[i].type != DB_DECIMAL)
            continue;
        number = arena_string(walk->editor.text.arena, values[i].as.text);
        values[i] = db_string(number);
        if (is_spelled(&walk->editor.text, i))
            continue;
        values[i] = db_number(strtod(number, NULL));
        if (!exact_scan(text_of(number), &digits) ||
            digits.count <= EXACT_DIGITS)
            continue;
        /* An integer keeps the digits of a long reference. */
        if (digits.count <= digits.point && digits.point <= INTEGER_DIGITS)
            values[i] = db_integer(strtoll(number, NULL, 10));
        else
            adapted->has_long_number = true;
    }
}

enum status query_decimal_adapt(struct db *db,
                                const struct query_declaration *query,
                                struct db_value *values, struct arena *arena,
                                struct query_adapted *adapted,
                                struct diag *diag)
{
    struct tables tables = {db, arena, .diag = diag};
    struct query_walk walk = {
        .query = query, .table = columns_of, .table_arg = &tables};
    struct query_list result;

    if (!has_decimals(query))
        return STATUS_OK;
    walk.editor.text = query_text_read(db_dialect(db), adapted->sql.text,
                                       arena);
    result = query_walk(&walk);
    adapted->has_long_number = walk.has_long_number;
    bind_decimals(&walk, values, adapted);
    if (tables.status != STATUS_OK)
        return tables.status;
    if (walk.stop != NULL)
        return refuse(db, &adapted->sql, &walk, values, diag);
    if (walk.divided != NULL)
        return diag_set(diag, STATUS_PERMANENT,
                        "a decimal column has its value, so `/ " TEXT_FORMAT
                        "` would make it too small; remove the division, or "
                        "write the divisor without an exponent if you need it",
                        TEXT_ARGS(walk.divided->text));
    adapted->sql = query_text_write(&walk.editor.text);
    adapted->ncolumns = result.count;
    adapted->units = arena_alloc(arena, (result.count + 1) * sizeof(int));
    for (size_t i = 0; i < result.count; i++)
        adapted->units[i] = result.items[i].form == QUERY_UNITS
                                ? result.items[i].scale
                                : 0;
    return STATUS_OK;
}
