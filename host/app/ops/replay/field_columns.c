#include "app/ops/replay/field_columns.h"

#include "base/clock.h"
#include "base/json.h"
#include "driver/db/table_rows.h"
#include "model/field_value.h"
#include "script/value/json_number.h"

#define MIDNIGHT "T00:00:00.000000Z"

void field_columns_write_value(struct buffer *out, const struct db_value *v)
{
    char text[CLOCK_TEXT_SIZE + UUID_TEXT_LEN];

    if (v->type == DB_NULL) {
        buffer_append_string(out, "null");
    } else if (v->type == DB_BOOL) {
        buffer_append_string(out, v->as.boolean ? "true" : "false");
    } else if (v->type == DB_INT64) {
        json_number_write_integer(out, v->as.integer);
    } else if (v->type == DB_DOUBLE) {
        if (!json_number_write(out, v->as.number))
            buffer_printf(out, "\"%g\"", v->as.number);
    } else if (v->type == DB_TIMESTAMP) {
        clock_format(v->as.integer, text);
        json_write_string(out, text_of(text));
    } else if (v->type == DB_UUID) {
        uuid_format(&v->as.uuid, text);
        json_write_string(out, text_of(text));
    } else if (v->type != DB_BYTES && text_utf8_valid(v->as.text)) {
        json_write_string(out, v->as.text);
    } else {
        buffer_append_string(out, "\"0x");
        for (size_t i = 0; i < v->as.text.len; i++)
            buffer_printf(out, "%02x", (unsigned char)v->as.text.data[i]);
        buffer_append_char(out, '"');
    }
}

/* Converts a column value to its field's type. The column may be wider than the
 * field, or the database may lack that type. */
static struct db_value normalize(const struct declaration_field *field,
                                 struct db_value value, struct arena *arena)
{
    struct text text = value.as.text;
    struct db_value parsed;
    const char *wants;

    if (value.type == DB_INT64 && field->type == FIELD_BOOLEAN &&
        (uint64_t)value.as.integer <= 1)
        return db_boolean(value.as.integer == 1);
    if (value.type == DB_DOUBLE && value.as.number == 0)
        return db_number(0); /* some databases drop the sign of zero */
    if (value.type == DB_INT64 && field->type == FIELD_DECIMAL) {
        struct buffer digits = BUFFER_EMPTY;

        buffer_printf(&digits, "%lld", (long long)value.as.integer);
        text = arena_copy(arena, buffer_text(&digits));
        buffer_free(&digits);
    } else if (value.type != DB_TEXT || field->type == FIELD_BYTES) {
        return value;
    }
    if (field->type == FIELD_DECIMAL &&
        memchr(text.data, '.', text.len) != NULL) {
        while (text.data[text.len - 1] == '0')
            text.len--;
        text.len -= text.data[text.len - 1] == '.';
    }
    if (field->type == FIELD_DATE && text.len > strlen(MIDNIGHT) &&
        memcmp(text_end(text) - strlen(MIDNIGHT), MIDNIGHT, strlen(MIDNIGHT)) ==
            0)
        text.len -= strlen(MIDNIGHT);
    return field_value_from_text(field, text, arena, &parsed, &wants) ? parsed
                                                                      : value;
}

static void write_field(struct buffer *out, bool *first,
                        const struct declaration_field *field,
                        struct db_value value, struct arena *arena)
{
    value = normalize(field, value, arena);
    json_write_key(out, first, field->name);
    field_columns_write_value(out, &value);
}

void field_columns_write(struct buffer *out, const struct declaration *d,
                         const struct db_value *values)
{
    struct arena arena = ARENA_EMPTY;
    bool first = true;

    buffer_append_char(out, '{');
    for (size_t i = 0; i < d->nfields; i++)
        write_field(out, &first, &d->fields[i], values[i], &arena);
    buffer_append_char(out, '}');
    arena_free(&arena);
}

struct reading {
    const struct declaration_field *
        *fields; /* the field of each result column after the first two */
    size_t count;
    field_columns_fn fn;
    void *arg;
    struct buffer json;
    struct arena arena; /* memory for the current row */
};

static enum status take_row(void *arg, const struct db_value *row,
                            struct diag *diag)
{
    struct reading *r = arg;
    bool first = true;

    arena_reset(&r->arena);
    buffer_clear(&r->json);
    buffer_append_char(&r->json, '{');
    for (size_t i = 0; i < r->count; i++)
        write_field(&r->json, &first, r->fields[i], row[2 + i], &r->arena);
    buffer_append_char(&r->json, '}');
    return r->fn(r->arg, &row[0], &row[1], buffer_text(&r->json), diag);
}

enum status field_columns_each(struct db *db, const struct declaration *d,
                               const char *key, field_columns_fn fn, void *arg,
                               struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct db_shape_column *columns = arena_alloc_zero(
        &arena, (2 + d->nfields) * sizeof(*columns));
    struct reading r = {
        .fields = arena_alloc(&arena, d->nfields * sizeof(void *) + 1),
        .fn = fn,
        .arg = arg};
    struct db_shape actual = {.ncolumns = 0};
    bool exists;
    enum status status = db_describe_table(db, d->table, &arena, &actual,
                                           &exists, diag);

    columns[0].name = "read_model_id";
    columns[1].name = "state";
    for (const struct declaration_field *f = d->fields;
         f < d->fields + d->nfields; f++) {
        const struct db_shape_column *found = db_shape_find(&actual, f->name);
        struct db_shape_column *column = &columns[2 + r.count];

        if (found == NULL)
            continue;
        *column = *found;
        r.fields[r.count++] = f;
    }
    if (status == STATUS_OK)
        status = table_rows_each(
            db, &(struct db_shape){d->table, columns, 2 + r.count},
            key != NULL ? columns[0].name : NULL, text_of(key), take_row, &r,
            diag);
    buffer_free(&r.json);
    arena_free(&r.arena);
    arena_free(&arena);
    return status;
}
