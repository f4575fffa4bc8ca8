#include "driver/db/sqlite/sqlite.h"

#include "base/clock.h"
#include "driver/db/driver_bulk.h"
#include "driver/db/driver_shape.h"

#include <stdio.h>
#include <stdlib.h>

#define DECIMAL_DIGITS_MAX 18 /* the most that always fit in 64 bits */

/*
 * Tables keep their rowid. In keyed updates of 100,000 rows, WITHOUT ROWID was
 * about 15% faster for 300-byte rows, but over four times slower for 1,600-byte
 * rows, which no longer fit into index pages. Scripts decide how large a state
 * gets.
 */

/* --- from a shape to DDL ------------------------------------------------- */

static const char *type_of(enum db_kind kind)
{
    switch (kind) {
    case DB_KIND_INTEGER:
    case DB_KIND_BOOLEAN:
    case DB_KIND_DECIMAL:
        return "INTEGER";
    case DB_KIND_DOUBLE:
        return "REAL";
    case DB_KIND_BYTES:
        return "BLOB";
    case DB_KIND_KEY:
    case DB_KIND_TEXT:
    case DB_KIND_DOCUMENT:
    case DB_KIND_DATE:
    case DB_KIND_TIME:
    case DB_KIND_TIMESTAMP:
    case DB_KIND_UUID:
    case DB_KIND_OTHER:
        break;
    }
    return "TEXT";
}

/* Completes the name of the column that stores a declared column's values. */
static const char *suffix_of(const struct db_shape_column *column)
{
    return column->kind == DB_KIND_DECIMAL && column->scale > 0
               ? DB_UNITS_SUFFIX
               : "";
}

/*
 * SQLite has only five types, so a CHECK constraint preserves the column's
 * kind. It refuses invalid values, and its name ("is_decimal_8_2") identifies
 * the kind when the table is described.
 */
static void print_kind(const struct db_shape_column *column, struct buffer *out)
{
    const char *name = column->name;
    long long bound = 1;

    switch (column->kind) {
    case DB_KIND_BOOLEAN:
        buffer_printf(out, " CONSTRAINT is_boolean CHECK (\"%s\" IN (0, 1))",
                      name);
        return;
    case DB_KIND_DECIMAL:
        for (int i = 0; i < column->precision; i++)
            bound *= 10;
        buffer_printf(
            out, " CONSTRAINT is_decimal_%d_%d CHECK (abs(\"%s%s\") < %lld)",
            column->precision, column->scale, name, suffix_of(column), bound);
        return;
    case DB_KIND_DATE:
        buffer_printf(out, " CONSTRAINT is_date CHECK (length(\"%s\") = 10)",
                      name);
        return;
    case DB_KIND_TIME:
        buffer_printf(out,
                      " CONSTRAINT is_time CHECK (length(\"%s\") BETWEEN 8 AND "
                      "15)",
                      name);
        return;
    case DB_KIND_TIMESTAMP:
        buffer_printf(out,
                      " CONSTRAINT is_timestamp CHECK (length(\"%s\") = %d)",
                      name, CLOCK_TEXT_SIZE - 1);
        return;
    case DB_KIND_UUID:
        buffer_printf(out, " CONSTRAINT is_uuid CHECK (length(\"%s\") = %d)",
                      name, UUID_TEXT_LEN);
        return;
    default:
        return;
    }
}

/* sql/sqlite/statement/decimal_columns.sql generates the same column. */
static void print_column(const struct db_shape_column *column, bool not_null,
                         const char *separator, struct buffer *out)
{
    buffer_printf(out, "\"%s%s\" %s%s", column->name, suffix_of(column),
                  type_of(column->kind), not_null ? " NOT NULL" : "");
    print_kind(column, out);
    if (*suffix_of(column) != '\0')
        buffer_printf(out,
                      "%s\"%s\" REAL AS (\"%s" DB_UNITS_SUFFIX "\" / 1e%d)",
                      separator, column->name, column->name, column->scale);
}

void sqlite_shape_name(const char *name, struct buffer *out)
{
    buffer_printf(out, "\"%s\"", name);
}

static void print_index(const char *name, const char *table,
                        const struct db_shape_column *column,
                        struct buffer *out)
{
    buffer_printf(out,
                  "CREATE %sINDEX IF NOT EXISTS \"%s\" ON \"%s\" (\"%s%s\");\n",
                  column->unique ? "UNIQUE " : "", name, table, column->name,
                  suffix_of(column));
}

void sqlite_shape_print(const struct db_session *session,
                        const struct db_shape *shape, struct buffer *out)
{
    struct buffer name = BUFFER_EMPTY;

    (void)session;
    buffer_printf(out, "CREATE TABLE \"%s\" (\n", shape->name);
    for (size_t i = 0; i < shape->ncolumns; i++) {
        const struct db_shape_column *column = &shape->columns[i];

        buffer_append_string(out, i > 0 ? ",\n    " : "    ");
        print_column(column, column->not_null || column->primary, ",\n    ",
                     out);
    }
    driver_shape_print_key(shape, '"', out);
    buffer_append_string(out, "\n) STRICT;\n");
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

static enum status check(const struct db_shape *shape, struct diag *diag)
{
    struct buffer stored = BUFFER_EMPTY;
    enum status status = driver_shape_check_names(shape, diag);

    for (size_t i = 0; status == STATUS_OK && i < shape->ncolumns; i++) {
        const struct db_shape_column *column = &shape->columns[i];

        buffer_clear(&stored);
        buffer_printf(&stored, "%s%s", column->name, suffix_of(column));
        status = driver_bulk_check_name(stored.data, diag);
        if (column->kind == DB_KIND_DECIMAL &&
            column->precision > DECIMAL_DIGITS_MAX)
            status = diag_set(diag, STATUS_PERMANENT,
                              "column %s of table %s needs a decimal of %d "
                              "digits; this database holds at most %d. Declare "
                              "fewer digits or use a server; specs use the one "
                              "in DATABASE_URL",
                              column->name, shape->name, column->precision,
                              DECIMAL_DIGITS_MAX);
    }
    buffer_free(&stored);
    return status;
}

enum status sqlite_shape_create(struct db_session *session,
                                const struct db_shape *shape, struct diag *diag)
{
    enum status status = check(shape, diag);

    if (status != STATUS_OK)
        return status;
    status = driver_shape_create(session, shape, sqlite_shape_print,
                                 sqlite_statement_script, diag);
    if (status != STATUS_OK)
        return status;
    return driver_shape_complete(&db_sqlite_driver, print_index, session, shape,
                                 diag);
}

#define INDEXES_USING                                                          \
    "SELECT name, sql FROM sqlite_schema WHERE type = 'index'"                 \
    " AND tbl_name = ?1 COLLATE NOCASE AND instr(lower(sql), lower(?2)) > 0"

/* DROP COLUMN refuses an indexed column, so its indexes are dropped first and
 * recreated afterwards. */
static enum status print_indexes_using(struct db_session *session,
                                       const char *table, const char *column,
                                       struct buffer *drops,
                                       struct buffer *creates,
                                       struct diag *diag)
{
    const struct db_sql sql = db_sql_make(TEXT_LITERAL(INDEXES_USING), DB_HOST);
    const struct db_value params[] = {db_string(table), db_string(column)};
    struct db_rows *rows;
    bool more = false;
    enum status status = sqlite_rows_query(session, &sql, params, 2, &rows,
                                           diag);

    if (status != STATUS_OK)
        return status;
    while ((status = sqlite_rows_next(rows, &more, diag)) == STATUS_OK &&
           more) {
        struct text name = sqlite_rows_get_text(rows, 0);
        char *drop = sqlite3_mprintf("DROP INDEX \"%.*w\";\n", TEXT_ARGS(name));

        buffer_append_string(drops, drop != NULL ? drop : "");
        sqlite3_free(drop);
        buffer_append_text(creates, sqlite_rows_get_text(rows, 1));
        buffer_append_string(creates, "\n;\n");
    }
    sqlite_rows_close(rows);
    return status;
}

/* SQLite has no ALTER COLUMN, so a retyped column is dropped and added. In
 * legacy mode, DROP COLUMN keeps the views and triggers that name the column,
 * and they then use the new column. */
static enum status add_column(struct db_session *session,
                              const struct db_shape *actual,
                              const struct db_column_change *change,
                              struct diag *diag)
{
    const struct db_shape_column *column = &change->column;
    const struct db_shape_column *old = db_shape_find(actual, column->name);
    const char *table = actual->name;
    struct buffer text = BUFFER_EMPTY, indexes = BUFFER_EMPTY,
                  add = BUFFER_EMPTY;
    enum status status = check(&(struct db_shape){table, column, 1}, diag);

    if (status != STATUS_OK)
        return status;
    if (change->retype) {
        status = print_indexes_using(session, table, column->name, &text,
                                     &indexes, diag);
        buffer_printf(&text, "ALTER TABLE \"%s\" DROP COLUMN \"%s\";\n", table,
                      column->name);
        if (old != NULL && old->units != NULL)
            buffer_printf(&text, "ALTER TABLE \"%s\" DROP COLUMN \"%s\";\n",
                          table, old->units);
    }
    buffer_printf(&add, ";\nALTER TABLE \"%s\" ADD COLUMN ", table);
    buffer_append_string(&text, add.data + strlen(";\n"));
    print_column(column, false, add.data, &text);
    buffer_printf(&text, ";\n" TEXT_FORMAT, TEXT_ARGS(buffer_text(&indexes)));
    (void)sqlite3_db_config(session->handle, SQLITE_DBCONFIG_LEGACY_ALTER_TABLE,
                            1, NULL);
    if (status == STATUS_OK)
        status = sqlite_statement_script(session, buffer_text(&text), DB_HOST,
                                         diag);
    (void)sqlite3_db_config(session->handle, SQLITE_DBCONFIG_LEGACY_ALTER_TABLE,
                            0, NULL);
    buffer_free(&text);
    buffer_free(&indexes);
    buffer_free(&add);
    return status;
}

enum status sqlite_shape_alter(struct db_session *session,
                               const struct db_alteration *alteration,
                               struct diag *diag)
{
    const char *table = alteration->actual->name;
    struct buffer text = BUFFER_EMPTY;
    enum status status;

    for (size_t i = 0; i < alteration->count; i++) {
        struct db_column_change change = alteration->changes[i];
        const struct db_shape_column *old = db_shape_find(alteration->actual,
                                                          change.column.name);

        if (old != NULL)
            change.column.name = db_shape_stored(old);
        driver_shape_print_steps(&db_sqlite_driver, table, &change, &text);
    }
    status = sqlite_statement_script(session, buffer_text(&text), DB_HOST,
                                     diag);
    buffer_free(&text);
    for (size_t i = 0; status == STATUS_OK && i < alteration->count; i++)
        if (alteration->changes[i].add || alteration->changes[i].retype)
            status = add_column(session, alteration->actual,
                                &alteration->changes[i], diag);
    if (status != STATUS_OK)
        return status;
    return driver_shape_add_indexes(&db_sqlite_driver, print_index, session,
                                    alteration, diag);
}

/* --- from a table to a shape ---------------------------------------------- */

/* STRICT tables allow five type names. Other names follow SQLite's affinity
 * rules. */
static enum db_kind kind_of(const char *declared)
{
    if (strcasestr(declared, "INT") != NULL)
        return DB_KIND_INTEGER;
    if (strcasestr(declared, "CHAR") != NULL ||
        strcasestr(declared, "CLOB") != NULL ||
        strcasestr(declared, "TEXT") != NULL)
        return DB_KIND_DOCUMENT;
    if (strcasestr(declared, "BLOB") != NULL)
        return DB_KIND_BYTES;
    if (strcasestr(declared, "REAL") != NULL ||
        strcasestr(declared, "FLOA") != NULL ||
        strcasestr(declared, "DOUB") != NULL)
        return DB_KIND_DOUBLE;
    return DB_KIND_OTHER;
}

/* A collation other than BINARY would merge keys that differ, such as `A-1` and
 * `a-1`. */
static void read_collation(struct db_session *session, const char *table,
                           struct arena *arena, struct db_shape_column *column)
{
    const char *collation = NULL;
    struct buffer text = BUFFER_EMPTY;

    if (sqlite3_table_column_metadata(session->handle, "main", table,
                                      column->name, NULL, &collation, NULL,
                                      NULL, NULL) != SQLITE_OK ||
        collation == NULL || sqlite3_stricmp(collation, "BINARY") == 0 ||
        column->kind != DB_KIND_DOCUMENT)
        return;
    buffer_printf(&text, "%s COLLATE %s", column->declared, collation);
    column->kind = DB_KIND_OTHER;
    column->declared = arena_string(arena, buffer_text(&text));
    buffer_free(&text);
}

/* --- kinds stored in CHECK constraints ------------------------------------ */

static const struct {
    const char *name;
    enum db_kind kind;
} kept_kinds[] = {
    {"boolean", DB_KIND_BOOLEAN}, {"decimal", DB_KIND_DECIMAL},
    {"date", DB_KIND_DATE},       {"timestamp", DB_KIND_TIMESTAMP},
    {"time", DB_KIND_TIME},       {"uuid", DB_KIND_UUID},
};

/* Sets the kind from a constraint name such as "is_decimal_8_2". An unknown
 * name leaves the column unchanged. */
static void read_kind(const char *definition, struct arena *arena,
                      struct db_shape_column *column)
{
    char declared[64];
    const char *end;

    for (size_t i = 0; i < sizeof(kept_kinds) / sizeof(kept_kinds[0]); i++) {
        size_t len = strlen(kept_kinds[i].name);

        if (strncmp(definition, kept_kinds[i].name, len) != 0)
            continue;
        column->kind = kept_kinds[i].kind;
        end = definition + len;
        if (column->kind == DB_KIND_DECIMAL && *end == '_') {
            column->precision = (int)strtol(end + 1, (char **)&end, 10);
            column->scale = *end == '_' ? (int)strtol(end + 1, NULL, 10) : 0;
            snprintf(declared, sizeof(declared), "%s for a decimal(%d, %d)",
                     column->declared, column->precision, column->scale);
        } else {
            snprintf(declared, sizeof(declared), "%s for a %s",
                     column->declared, kept_kinds[i].name);
        }
        column->declared = arena_string(arena, text_of(declared));
        return;
    }
}

/* Each CHECK constraint that print_kind writes has its column's name in the
 * first pair of double quotes. */
static void read_kinds(const char *sql, struct arena *arena,
                       struct db_shape_column *columns, size_t count)
{
    static const char prefix[] = " CONSTRAINT is_";

    while ((sql = strstr(sql, prefix)) != NULL) {
        const char *name;

        sql += strlen(prefix);
        name = sql + strcspn(sql, "\",\n");
        for (size_t i = 0; *name == '"' && i < count; i++) {
            size_t len = strlen(columns[i].name);

            if (strncmp(name + 1, columns[i].name, len) == 0 &&
                name[len + 1] == '"')
                read_kind(sql, arena, &columns[i]);
        }
    }
}

static void take_column(struct db_rows *rows, struct arena *arena,
                        struct db_shape_column *column)
{
    column->name = arena_string(arena, sqlite_rows_get_text(rows, 0));
    column->declared = arena_string(arena, sqlite_rows_get_text(rows, 1));
    column->primary = sqlite_rows_get_int64(rows, 3) > 0;
    column->not_null = column->primary || sqlite_rows_get_bool(rows, 2);
    column->kind = kind_of(column->declared);
}

#define COLUMNS                                                                \
    "SELECT name, type, \"notnull\", pk FROM pragma_table_xinfo(?1)"           \
    " WHERE hidden <> 1 ORDER BY cid"

/* Ignores partial indexes, which cover only some rows. The primary key is read
 * with the columns. */
#define INDEXES                                                                \
    "SELECT min(c.name), l.\"unique\" FROM pragma_index_list(?1) AS l,"        \
    " pragma_index_xinfo(l.name) AS c"                                         \
    " WHERE l.partial = 0 AND l.origin <> 'pk' AND c.key = 1"                  \
    " GROUP BY l.name HAVING count(*) = 1 AND min(c.name) IS NOT NULL"         \
    " AND (l.\"unique\" = 0 OR min(c.coll) = 'BINARY')"

static enum status read_definition(const struct driver_shape *table,
                                   struct diag *diag)
{
    const struct db_sql sql = db_sql_make(
        TEXT_LITERAL("SELECT sql FROM sqlite_schema WHERE type = 'table'"
                     " AND name = ?1 COLLATE NOCASE AND sql IS NOT NULL"),
        DB_HOST);
    const struct db_value name = db_text_value(table->table);
    struct db_rows *rows;
    bool more = false;
    enum status status = sqlite_rows_query(table->session, &sql, &name, 1,
                                           &rows, diag);

    if (status != STATUS_OK)
        return status;
    status = sqlite_rows_next(rows, &more, diag);
    if (status == STATUS_OK && more)
        read_kinds(arena_string(table->arena, sqlite_rows_get_text(rows, 0)),
                   table->arena, table->columns, table->count);
    sqlite_rows_close(rows);
    return status;
}

static bool is_units_of(const struct db_shape_column *units, const char *name)
{
    const size_t len = strlen(name);

    return units->kind == DB_KIND_DECIMAL && units->scale > 0 &&
           sqlite3_strnicmp(units->name, name, (int)len) == 0 &&
           sqlite3_stricmp(units->name + len, DB_UNITS_SUFFIX) == 0;
}

/* Describes a decimal's two columns as one, in the place of its units. */
static void join_units(struct driver_shape *table)
{
    struct db_shape_column *columns = table->columns;
    size_t kept = 0;

    for (size_t i = 0; i < table->count; i++) {
        size_t k = columns[i].kind == DB_KIND_DOUBLE ? 0 : kept;

        while (k < kept && !is_units_of(&columns[k], columns[i].name))
            k++;
        if (k == kept) {
            columns[kept++] = columns[i];
        } else {
            columns[k].units = columns[k].name;
            columns[k].name = columns[i].name;
        }
    }
    table->count = kept;
}

enum status sqlite_shape_describe(struct db_session *session, const char *name,
                                  struct arena *arena, struct db_shape *shape,
                                  bool *exists, struct diag *diag)
{
    struct driver_shape table = {
        .session = session,
        .query = sqlite_rows_query,
        .table = text_of(name),
        .arena = arena,
    };
    enum status status;

    *exists = false;
    *shape = (struct db_shape){.name = arena_string(arena, text_of(name))};
    status = driver_shape_columns(&table, COLUMNS, take_column, diag);
    if (status != STATUS_OK || table.count == 0)
        return status;
    status = driver_shape_indexes(&table, INDEXES, diag);
    if (status == STATUS_OK)
        status = read_definition(&table, diag);
    if (status != STATUS_OK)
        return status;
    for (size_t i = 0; i < table.count; i++)
        read_collation(session, name, arena, &table.columns[i]);
    join_units(&table);
    shape->columns = table.columns;
    shape->ncolumns = table.count;
    *exists = true;
    return STATUS_OK;
}

/* Returns the expected column type, for an error message. */
static const char *should_be(const struct db_shape_column *wanted)
{
    switch (wanted->kind) {
    case DB_KIND_BOOLEAN:
        return "INTEGER for a boolean";
    case DB_KIND_DECIMAL:
        return wanted->precision > DECIMAL_DIGITS_MAX
                   ? "a decimal of at most 18 digits"
                   : "INTEGER for a decimal of the declared digits and scale";
    case DB_KIND_DATE:
        return "TEXT for a date";
    case DB_KIND_TIME:
        return "TEXT for a time";
    case DB_KIND_TIMESTAMP:
        return "TEXT for a timestamp";
    default:
        return type_of(wanted->kind);
    }
}

static bool is_kept(enum db_kind kind)
{
    for (size_t i = 0; i < sizeof(kept_kinds) / sizeof(kept_kinds[0]); i++)
        if (kept_kinds[i].kind == kind)
            return true;
    return false;
}

/* A column with a recorded kind must match it, because the same bytes mean
 * something else in another kind. A column created by hand is judged by its
 * storage type, except that a decimal with places needs its recorded scale. */
const char *sqlite_shape_fits(const struct db_session *session,
                              const struct db_shape_column *wanted,
                              const struct db_shape_column *actual)
{
    bool fits;

    (void)session;
    if (wanted->kind == DB_KIND_DECIMAL &&
        wanted->precision > DECIMAL_DIGITS_MAX)
        return should_be(wanted);
    if (!is_kept(actual->kind) && *suffix_of(wanted) == '\0')
        fits = kind_of(type_of(wanted->kind)) == actual->kind;
    else if (wanted->kind == DB_KIND_DECIMAL)
        fits = actual->kind == DB_KIND_DECIMAL &&
               actual->scale == wanted->scale &&
               actual->precision >= wanted->precision;
    else
        fits = actual->kind == wanted->kind;
    return fits ? NULL : should_be(wanted);
}
