/* Query tables: from a shape to DDL, and back. */
#include "driver/db/jdbc/jdbc_session.h"

#include "driver/db/catalog.h"
#include "driver/db/driver_shape.h"
#include "sql_statements.h"

#include <ctype.h>

/* The engines count UTF-16 units, of which 255 characters can need 510. */
#define KEY_UNITS      510
#define DOCUMENT_UNITS 16777216 /* HSQLDB's LONGVARCHAR */
#define FRACTION       6

static const char *const TYPES[] = {
    [DB_KIND_KEY] = "VARCHAR(510)",
    [DB_KIND_TEXT] = "VARCHAR(510)",
    [DB_KIND_DOCUMENT] = "VARCHAR(1000000000)",
    [DB_KIND_INTEGER] = "BIGINT",
    [DB_KIND_DOUBLE] = "DOUBLE PRECISION",
    [DB_KIND_DECIMAL] = "a DECIMAL with as many digits on each side",
    [DB_KIND_BOOLEAN] = "BOOLEAN",
    [DB_KIND_DATE] = "DATE",
    [DB_KIND_TIME] = "TIME(6)",
    [DB_KIND_TIMESTAMP] = "TIMESTAMP(6)",
    [DB_KIND_UUID] = "UUID",
    [DB_KIND_BYTES] = "VARBINARY(1000000000)",
    [DB_KIND_OTHER] = "VARCHAR(1000000000)",
};

/* In upper case, so that SQL without quotes finds the name. */
void jdbc_shape_name(const char *name, struct buffer *out)
{
    buffer_append_char(out, '"');
    for (; *name != '\0'; name++)
        buffer_append_char(out, (char)toupper((unsigned char)*name));
    buffer_append_char(out, '"');
}

static void print_column(const struct db_shape_column *column,
                         struct buffer *out)
{
    jdbc_shape_name(column->name, out);
    if (column->kind == DB_KIND_DECIMAL)
        buffer_printf(out, " DECIMAL(%d,%d)", column->precision, column->scale);
    else
        buffer_printf(out, " %s", TYPES[column->kind]);
}

static void print_index(const char *name, const char *table,
                        const struct db_shape_column *column,
                        struct buffer *out)
{
    buffer_printf(out, "CREATE %sINDEX IF NOT EXISTS ",
                  column->unique ? "UNIQUE " : "");
    jdbc_shape_name(name, out);
    buffer_append_string(out, " ON ");
    jdbc_shape_name(table, out);
    buffer_append_string(out, " (");
    jdbc_shape_name(column->name, out);
    buffer_append_string(out, ");\n");
}

void jdbc_shape_print(const struct db_session *session,
                      const struct db_shape *shape, struct buffer *out)
{
    struct buffer name = BUFFER_EMPTY;
    size_t keys = 0;

    (void)session;
    buffer_append_string(out, "CREATE TABLE ");
    jdbc_shape_name(shape->name, out);
    for (size_t i = 0; i < shape->ncolumns; i++) {
        buffer_append_string(out, i > 0 ? ",\n    " : " (\n    ");
        print_column(&shape->columns[i], out);
        if (shape->columns[i].not_null || shape->columns[i].primary)
            buffer_append_string(out, " NOT NULL");
    }
    for (size_t i = 0; i < shape->ncolumns; i++) {
        if (!shape->columns[i].primary)
            continue;
        buffer_append_string(out, keys++ > 0 ? ", " : ",\n    PRIMARY KEY (");
        jdbc_shape_name(shape->columns[i].name, out);
    }
    buffer_append_string(out, keys > 0 ? ")\n);\n" : "\n);\n");
    for (size_t i = 0; i < shape->ncolumns; i++) {
        const struct db_shape_column *column = &shape->columns[i];

        if (column->primary || !(column->indexed || column->unique))
            continue;
        buffer_clear(&name);
        buffer_printf(&name, "idx_%s_%s", shape->name, column->name);
        print_index(name.data, shape->name, column, out);
    }
    buffer_free(&name);
}

enum status jdbc_shape_create(struct db_session *session,
                              const struct db_shape *shape, struct diag *diag)
{
    enum status status = driver_shape_check_names(shape, diag);

    if (status == STATUS_OK)
        status = driver_shape_create(session, shape, jdbc_shape_print,
                                     db_jdbc_driver.script, diag);
    if (status == STATUS_OK)
        status = driver_shape_complete(&db_jdbc_driver, print_index, session,
                                       shape, diag);
    return status;
}

static void print_alter(const char *table, const char *action,
                        struct buffer *out)
{
    buffer_append_string(out, "ALTER TABLE ");
    jdbc_shape_name(table, out);
    buffer_printf(out, " %s COLUMN ", action);
}

/* Each statement commits. After a failure, the next comparison of the table
 * with its declaration finds the remaining changes. The engines have no limit
 * on row sizes or indexes that a trial could find. */
enum status jdbc_shape_alter(struct db_session *session,
                             const struct db_alteration *alteration,
                             struct diag *diag)
{
    const char *table = alteration->actual->name;
    struct buffer text = BUFFER_EMPTY;
    enum status status;

    if (alteration->trial)
        return STATUS_OK;
    for (size_t i = 0; i < alteration->count; i++) {
        const struct db_column_change *change = &alteration->changes[i];

        driver_shape_print_steps(&db_jdbc_driver, table, change, &text);
        if (change->retype) {
            print_alter(table, "DROP", &text);
            jdbc_shape_name(change->column.name, &text);
            buffer_append_string(&text, ";\n");
        }
        if (change->add || change->retype) {
            print_alter(table, "ADD", &text);
            print_column(&change->column, &text);
            buffer_append_string(&text, ";\n");
        }
    }
    status = db_jdbc_driver.script(session, buffer_text(&text), DB_HOST, diag);
    buffer_free(&text);
    if (status != STATUS_OK)
        return status;
    return driver_shape_add_indexes(&db_jdbc_driver, print_index, session,
                                    alteration, diag);
}

/* The columns of table_columns.sql. */
enum { NAME, TYPE, SIZE, SCALE, NOT_NULL, PRIMARY };

static enum db_kind kind_of(const char *type, int64_t size, int scale)
{
    static const struct {
        const char *name;
        enum db_kind kind;
    } plain[] = {
        {"BIGINT", DB_KIND_INTEGER},  {"DOUBLE PRECISION", DB_KIND_DOUBLE},
        {"DECIMAL", DB_KIND_DECIMAL}, {"NUMERIC", DB_KIND_DECIMAL},
        {"BOOLEAN", DB_KIND_BOOLEAN}, {"DATE", DB_KIND_DATE},
        {"UUID", DB_KIND_UUID},       {"CLOB", DB_KIND_DOCUMENT},
        {"BLOB", DB_KIND_BYTES},
    };

    for (size_t i = 0; i < sizeof(plain) / sizeof(*plain); i++)
        if (strcmp(type, plain[i].name) == 0)
            return plain[i].kind;
    if (strcmp(type, "VARCHAR") == 0)
        return size >= DOCUMENT_UNITS ? DB_KIND_DOCUMENT : DB_KIND_KEY;
    if (strcmp(type, "VARBINARY") == 0 && size >= DOCUMENT_UNITS)
        return DB_KIND_BYTES;
    if (strcmp(type, "TIME") == 0 && scale >= FRACTION)
        return DB_KIND_TIME;
    if (strncmp(type, "TIMESTAMP", 9) == 0 && scale >= FRACTION)
        return DB_KIND_TIMESTAMP;
    return DB_KIND_OTHER;
}

static void take_column(struct db_rows *rows, struct arena *arena,
                        struct db_shape_column *column)
{
    const char *type = jdbc_rows_text(rows, TYPE).data;
    int64_t size = jdbc_rows_int64(rows, SIZE);
    int scale = (int)jdbc_rows_int64(rows, SCALE);
    struct buffer declared = BUFFER_EMPTY;

    column->name = arena_string(arena, jdbc_rows_text(rows, NAME));
    column->kind = kind_of(type, size, scale);
    column->not_null = jdbc_rows_bool(rows, NOT_NULL);
    column->primary = jdbc_rows_bool(rows, PRIMARY);
    buffer_append_string(&declared, type);
    if (column->kind == DB_KIND_DECIMAL || column->kind == DB_KIND_KEY) {
        column->precision = (int)size;
        column->scale = scale;
    }
    if (column->kind == DB_KIND_DECIMAL)
        buffer_printf(&declared, "(%d,%d)", column->precision, scale);
    else if (strncmp(type, "VAR", 3) == 0)
        buffer_printf(&declared, "(%lld)", (long long)size);
    column->declared = arena_string(arena, buffer_text(&declared));
    buffer_free(&declared);
}

enum status jdbc_shape_describe(struct db_session *session, const char *name,
                                struct arena *arena, struct db_shape *shape,
                                bool *exists, struct diag *diag)
{
    const char *dialect = session->dialect->name;
    struct driver_shape table = {.session = session,
                                 .query = jdbc_rows_query,
                                 .table = text_of(name),
                                 .arena = arena};
    enum status status = driver_shape_columns(
        &table, catalog_raw(dialect, SQL_TABLE_COLUMNS).data, take_column,
        diag);

    if (status == STATUS_OK && table.count > 0)
        status = driver_shape_indexes(
            &table, catalog_raw(dialect, SQL_TABLE_INDEXED).data, diag);
    *exists = status == STATUS_OK && table.count > 0;
    *shape = (struct db_shape){arena_string(arena, table.table), table.columns,
                               table.count};
    return status;
}

static bool fits(const struct db_shape_column *wanted,
                 const struct db_shape_column *actual)
{
    switch (wanted->kind) {
    case DB_KIND_DECIMAL:
        return actual->kind == DB_KIND_DECIMAL &&
               actual->scale >= wanted->scale &&
               actual->precision - actual->scale >=
                   wanted->precision - wanted->scale;
    case DB_KIND_KEY:
    case DB_KIND_TEXT:
        return actual->kind == DB_KIND_DOCUMENT ||
               (actual->kind == DB_KIND_KEY && actual->precision >= KEY_UNITS);
    case DB_KIND_UUID:
        return actual->kind == DB_KIND_UUID ||
               (actual->kind == DB_KIND_KEY &&
                actual->precision >= UUID_TEXT_LEN);
    default:
        return wanted->kind == actual->kind;
    }
}

const char *jdbc_shape_fits(const struct db_session *session,
                            const struct db_shape_column *wanted,
                            const struct db_shape_column *actual)
{
    (void)session;
    return fits(wanted, actual) ? NULL : TYPES[wanted->kind];
}
