#include "driver/db/table_rows.h"

#include "base/clock.h"
#include "base/memory.h"
#include "driver/db/placeholder.h"

#include <inttypes.h>

struct reading {
    const struct db *db;
    const struct db_shape *shape;
    table_rows_fn fn;
    void *arg;
    struct arena arena;
};

static struct db_value cell(struct db_rows *row, size_t i, struct arena *arena)
{
    char text[CLOCK_TEXT_SIZE + UUID_TEXT_LEN];
    struct uuid id;

    switch (db_column_type(row, i)) {
    case DB_NULL:
        return db_null();
    case DB_INT64:
        return db_integer(db_get_int64(row, i));
    case DB_DOUBLE:
        return db_number(db_get_double(row, i));
    case DB_BOOL:
        return db_boolean(db_get_bool(row, i));
    case DB_BYTES:
        return db_bytes(arena_copy(arena, db_get_text(row, i)));
    case DB_TIMESTAMP:
        clock_format(db_get_timestamp(row, i), text);
        break;
    case DB_UUID:
        id = db_get_uuid(row, i);
        uuid_format(&id, text);
        break;
    default:
        return db_text_value(arena_copy(arena, db_get_text(row, i)));
    }
    return db_text_value(arena_copy(arena, text_of(text)));
}

/* SQLite stores a decimal field as an integer of its smallest unit. */
static bool is_scaled(const struct db *db, const struct db_shape_column *column)
{
    return column->kind == DB_KIND_DECIMAL && column->scale > 0 &&
           strcmp(db_dialect(db), "sqlite") == 0;
}

static struct db_value unscale(int64_t units, int scale, struct arena *arena)
{
    struct buffer text = BUFFER_EMPTY;
    struct db_value value;
    char *point;

    buffer_printf(&text, "%.*" PRId64 " ", scale + 1, units);
    point = text.data + text.len - 1 - scale;
    memmove(point + 1, point, (size_t)scale);
    *point = '.';
    value = db_text_value(arena_copy(arena, buffer_text(&text)));
    buffer_free(&text);
    return value;
}

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    struct reading *r = arg;
    struct db_value *values;

    arena_reset(&r->arena);
    values = arena_alloc(&r->arena, db_columns(row) * sizeof(*values));
    for (size_t i = 0; i < db_columns(row); i++) {
        const struct db_shape_column *column = &r->shape->columns[i];

        values[i] = cell(row, i, &r->arena);
        if (values[i].type == DB_INT64 && is_scaled(r->db, column))
            values[i] = unscale(values[i].as.integer, column->scale, &r->arena);
    }
    return r->fn(r->arg, values, diag);
}

/* The names come from the catalog, so their case must not be folded. */
static void print_columns(const struct db_shape *shape, struct buffer *out)
{
    for (size_t i = 0; i < shape->ncolumns; i++) {
        buffer_append_string(out, i > 0 ? ", \"" : "\"");
        for (const char *c = db_shape_stored(&shape->columns[i]); *c != '\0';
             c++)
            buffer_printf(out, "%c%s", *c, *c == '"' ? "\"" : "");
        buffer_append_char(out, '"');
    }
}

static enum status run(struct db *db, struct text text,
                       const struct db_value *params, struct reading *reading,
                       struct diag *diag)
{
    struct buffer native = BUFFER_EMPTY;
    size_t count = 0;
    enum status status = placeholder_rewrite(text, db_dialect(db), &native,
                                             &count, diag);
    struct db_sql sql = db_sql_make(buffer_text(&native), DB_PERSON);

    sql.large = reading != NULL;
    if (status == STATUS_OK && reading != NULL)
        status = db_rows_each(db, DB_BIND_N(&sql, params, count), take_row,
                              reading, diag);
    else if (status == STATUS_OK)
        status = db_execute(db, DB_BIND_N(&sql, params, count), NULL, diag);
    buffer_free(&native);
    return status;
}

enum status table_rows_each(struct db *db, const struct db_shape *shape,
                            const char *column, struct text value,
                            table_rows_fn fn, void *arg, struct diag *diag)
{
    const struct db_value param = db_text_value(value);
    struct reading reading = {.db = db, .shape = shape, .fn = fn, .arg = arg};
    struct buffer sql = BUFFER_EMPTY;
    enum status status;

    buffer_append_string(&sql, "SELECT ");
    print_columns(shape, &sql);
    buffer_append_string(&sql, " FROM ");
    db_print_name(db, shape->name, &sql);
    if (column != NULL)
        buffer_printf(&sql, " WHERE %s = ?", column);
    status = run(db, buffer_text(&sql), &param, &reading, diag);
    arena_free(&reading.arena);
    buffer_free(&sql);
    return status;
}

static struct db_value convert(struct db_value value, enum db_kind kind)
{
    struct diag ignored;
    struct uuid id;
    int64_t time;

    if (kind == DB_KIND_BOOLEAN && value.type == DB_INT64 &&
        (value.as.integer == 0 || value.as.integer == 1))
        return db_boolean(value.as.integer == 1);
    if (value.type != DB_TEXT)
        return value;
    if (kind == DB_KIND_UUID && uuid_parse(value.as.text, &id))
        return db_uuid(id);
    if (kind == DB_KIND_TIMESTAMP &&
        clock_parse(value.as.text, &time, &ignored) == STATUS_OK)
        return db_timestamp(time);
    return value;
}

enum status table_rows_insert(struct db *db, const struct db_shape *shape,
                              const struct db_value *row, struct diag *diag)
{
    struct db_value *params = mem_alloc((shape->ncolumns + 1) * sizeof(*row));
    struct buffer sql = BUFFER_EMPTY;
    enum status status;

    buffer_append_string(&sql, "INSERT INTO ");
    db_print_name(db, shape->name, &sql);
    buffer_append_string(&sql, " (");
    print_columns(shape, &sql);
    for (size_t i = 0; i < shape->ncolumns; i++) {
        buffer_append_string(&sql, i > 0 ? ", ?" : ") VALUES (?");
        params[i] = convert(row[i], shape->columns[i].kind);
        if (row[i].type == DB_TEXT && is_scaled(db, &shape->columns[i]))
            params[i] = db_decimal(row[i].as.text);
    }
    buffer_append_char(&sql, ')');
    status = run(db, buffer_text(&sql), params, NULL, diag);
    buffer_free(&sql);
    mem_free(params);
    return status;
}

void table_rows_print_create(const struct db *db, const struct db_shape *shape,
                             bool local, struct buffer *out)
{
    bool keyed = false;

    buffer_append_string(out, local ? "DECLARE LOCAL TEMPORARY TABLE "
                                    : "CREATE TABLE IF NOT EXISTS ");
    db_print_name(db, shape->name, out);
    for (size_t i = 0; i < shape->ncolumns; i++) {
        const char *type = shape->columns[i].declared;
        const char *remark = strstr(type, " for a ");

        buffer_append_string(out, i > 0 ? ", " : " (");
        if (shape->columns[i].units != NULL) {
            db_print_column(db, &shape->columns[i], ", ", out);
            continue;
        }
        print_columns(&(struct db_shape){NULL, &shape->columns[i], 1}, out);
        buffer_append_char(out, ' ');
        buffer_append(out, type,
                      remark != NULL ? (size_t)(remark - type) : strlen(type));
    }
    for (size_t i = 0; i < shape->ncolumns; i++) {
        if (!shape->columns[i].primary)
            continue;
        buffer_append_string(out, keyed ? ", " : ", PRIMARY KEY (");
        print_columns(&(struct db_shape){NULL, &shape->columns[i], 1}, out);
        keyed = true;
    }
    buffer_append_string(out, keyed ? "))" : ")");
    if (local)
        buffer_append_string(out, " ON COMMIT PRESERVE ROWS");
}
