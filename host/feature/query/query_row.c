#include "feature/query/query_row.h"

#include "base/clock.h"
#include "base/json.h"
#include "driver/db/exact.h"
#include "model/field_value.h"
#include "script/value/json_number.h"

#include <inttypes.h>
#include <math.h>
#include <sodium.h>
#include <stdlib.h>
#include <strings.h>

struct writer {
    struct query_columns *columns;
    struct buffer *out, scratch;
    struct arena *arena;
    struct diag *diag;
};

enum status query_row_match(struct query_columns *columns,
                            const struct db_rows *rows, struct arena *arena,
                            struct diag *diag)
{
    const struct query_declaration *query = columns->query;

    columns->count = db_columns(rows);
    columns->fields = arena_alloc_zero(arena,
                                       (columns->count + 1) * sizeof(void *));
    for (const struct declaration_field *f = query->fields;
         f < query->fields + query->nfields; f++) {
        size_t found = 0;

        /* The servers change the case of a name that is not quoted. */
        for (size_t i = 0; i < columns->count; i++)
            if (strcasecmp(db_column_name(rows, i), f->name) == 0) {
                columns->fields[i] = f;
                found++;
            }
        if (found != 1)
            return diag_set(
                diag, STATUS_PERMANENT,
                "the result has %s '%s'; name exactly one with AS %s",
                found == 0 ? "no column" : "several columns", f->name, f->name);
    }
    return STATUS_OK;
}

/* A sum of doubles has an error in its last digits. Any greater difference
 * stays, and is refused. */
static struct text decimal_of(struct writer *w,
                              const struct declaration_field *field,
                              struct text number)
{
    const double value = strtod(arena_string(w->arena, number), NULL);
    const double units = value * pow(10, field->scale);
    char text[CANONICAL_SIZE];

    if (!(fabs(units) < EXACT_UNITS) ||
        fabs(units - round(units)) > 1e-6 + fabs(units) / EXACT_UNITS)
        return number;
    snprintf(text, sizeof(text), "%.*f", field->scale,
             round(units) == 0 ? 0 : value);
    return arena_copy(w->arena, text_of(text));
}

/* A time without a zone is in UTC, in JSON and text as in a column. */
static struct text with_zone(struct text time, struct arena *arena)
{
    char *zoned = arena_alloc(arena, time.len + 1);
    int64_t ignored;

    memcpy(zoned, time.data, time.len);
    zoned[time.len] = 'Z';
    return clock_parse((struct text){zoned, time.len + 1}, &ignored, NULL) ==
                   STATUS_OK
               ? (struct text){zoned, time.len + 1}
               : time;
}

static enum status write_scalar(struct writer *w,
                                const struct declaration_field *field,
                                struct text text)
{
    char canonical[CANONICAL_SIZE];
    struct db_value value;

    if (field->type == FIELD_BOOLEAN && text.len == 1 &&
        (*text.data == '0' || *text.data == '1'))
        text = text_of(*text.data == '1' ? "true" : "false");
    if (field->type == FIELD_TIMESTAMP)
        text = with_zone(text, w->arena);
    if (field_value_parse(field, text, w->arena, &value, w->diag) != STATUS_OK)
        return w->diag->status = STATUS_PERMANENT;
    if (value.type == DB_INT64)
        json_number_write_integer(w->out, value.as.integer);
    else if (value.type == DB_DOUBLE)
        (void)json_number_write(w->out, value.as.number);
    else if (value.type == DB_BOOL)
        buffer_append_text(w->out, text);
    else
        json_write_string(w->out, field_value_canonical(field, text, canonical)
                                      ? text_of(canonical)
                                      : text);
    return STATUS_OK;
}

enum status query_row_too_long(const char *field, struct diag *diag)
{
    return diag_set(diag, STATUS_PERMANENT,
                    "field '%s' has more than %d digits, which this database "
                    "cannot compute with; round it, or use a server",
                    field, EXACT_DIGITS);
}

/* A wider field than the stored decimals need only adds zeros. */
static enum status write_fraction(struct writer *w,
                                  const struct declaration_field *field,
                                  struct text number)
{
    const struct query_declaration *query = w->columns->query;
    const struct text text = decimal_of(w, field, number);
    const double value = strtod(arena_string(w->arena, text), NULL);
    const double places = fmin(field->scale, fmax(query->stored_scale, 2));
    const bool is_large = fabs(value) * pow(10, places) >= EXACT_UNITS;
    enum status status;

    if (!query->lacks_decimals || !isfinite(value))
        return write_scalar(w, field, text);
    if (!exact_fits(value)) {
        status = is_large ? STATUS_OK : write_scalar(w, field, text);
        return status == STATUS_OK ? query_row_too_long(field->name, w->diag)
                                   : status;
    }
    if (is_large)
        w->columns->large = field->name;
    buffer_clear(&w->scratch);
    exact_print(value, &w->scratch);
    return write_scalar(w, field,
                        arena_copy(w->arena, buffer_text(&w->scratch)));
}

static enum status write_null(struct writer *w,
                              const struct declaration_field *field,
                              bool is_absent)
{
    /* The servers aggregate no rows to NULL. */
    if ((field->type == FIELD_LIST || field->type == FIELD_SET) &&
        !field->optional && !is_absent) {
        buffer_append_string(w->out, "[]");
        return STATUS_OK;
    }
    buffer_append_string(w->out, "null");
    return field->optional ? STATUS_OK
                           : diag_set(w->diag, STATUS_PERMANENT,
                                      "field '%s' is null; declare it with "
                                      "optional = true, or use COALESCE",
                                      field->name);
}

static enum status write_json(struct writer *w,
                              const struct declaration_field *field,
                              struct json_value json);

static enum status write_items(struct writer *w,
                               const struct declaration_field *field,
                               struct json_value json)
{
    struct json_members items = json_members_of(json);
    struct declaration_field item = *field->inner;
    enum status status = STATUS_OK;

    item.name = field->name;
    buffer_append_char(w->out, '[');
    for (size_t n = 0; status == STATUS_OK && json_items_next(&items, &json);
         n++) {
        buffer_append_string(w->out, n > 0 ? "," : "");
        status = write_json(w, &item, json);
    }
    buffer_append_char(w->out, ']');
    return status;
}

static enum status write_members(struct writer *w,
                                 const struct declaration_field *field,
                                 struct json_value json)
{
    bool first = true;
    enum status status = STATUS_OK;

    buffer_append_char(w->out, '{');
    for (const struct declaration_field *f = field->inner;
         status == STATUS_OK && f < field->inner + field->ninner; f++) {
        struct json_members members = json_members_of(json);
        struct json_value value, found = {.kind = JSON_NULL};
        struct text name;
        bool exact = false;

        /* row_to_json takes its keys from column names. */
        while (!exact &&
               json_members_next(&members, &w->scratch, &name, &value)) {
            exact = text_equal(name, text_of(f->name));
            if (name.len == strlen(f->name) &&
                strncasecmp(name.data, f->name, name.len) == 0)
                found = value;
        }
        json_write_key(w->out, &first, f->name);
        status = write_json(w, f, found);
    }
    buffer_append_char(w->out, '}');
    return status;
}

static enum status write_json(struct writer *w,
                              const struct declaration_field *field,
                              struct json_value json)
{
    const bool is_list = field->type == FIELD_LIST || field->type == FIELD_SET;
    const bool is_record = field->type == FIELD_RECORD;

    if (json.kind == JSON_NULL)
        return write_null(w, field, json.raw.data == NULL);
    if (is_record && json.kind == JSON_OBJECT)
        return write_members(w, field, json);
    /* A Lua state stores an empty list as {}. */
    if (is_list &&
        (json.kind == JSON_ARRAY || text_equal(json.raw, TEXT_LITERAL("{}"))))
        return write_items(
            w, field,
            json.kind == JSON_ARRAY ? json : json_first(TEXT_LITERAL("[]")));
    if (is_list || is_record || json.kind == JSON_ARRAY ||
        json.kind == JSON_OBJECT)
        return diag_set(w->diag, STATUS_PERMANENT,
                        "field '%s' is a %s, but its JSON is " TEXT_FORMAT,
                        field->name, declaration_field_word(field->type),
                        TEXT_ARGS(json.raw));
    if (json.kind == JSON_NUMBER && field->type == FIELD_DECIMAL &&
        strpbrk(arena_string(w->arena, json.raw), ".eE") != NULL)
        return write_fraction(w, field, json.raw);
    if (json.kind != JSON_STRING)
        return write_scalar(w, field, json.raw);
    buffer_clear(&w->scratch);
    json_decode_string(json, &w->scratch);
    return write_scalar(w, field, buffer_text(&w->scratch));
}

static struct text base64_of(struct text bytes, struct arena *arena)
{
    const size_t size = sodium_base64_encoded_len(
        bytes.len, sodium_base64_VARIANT_ORIGINAL);

    return text_of(sodium_bin2base64(
        arena_alloc(arena, size), size, (const unsigned char *)bytes.data,
        bytes.len, sodium_base64_VARIANT_ORIGINAL));
}

static struct text text_of_column(struct writer *w,
                                  const struct declaration_field *field,
                                  struct db_rows *rows, size_t column)
{
    char text[CANONICAL_SIZE];
    struct uuid uuid;

    buffer_clear(&w->scratch);
    switch (db_column_type(rows, column)) {
    case DB_INT64:
        json_number_write_integer(&w->scratch, db_get_int64(rows, column));
        break;
    case DB_DOUBLE:
        if (!json_number_write(&w->scratch, db_get_double(rows, column)))
            return TEXT_LITERAL("infinite or NaN");
        break;
    case DB_BOOL:
        return text_of(db_get_bool(rows, column) ? "true" : "false");
    case DB_TIMESTAMP:
        clock_format(db_get_timestamp(rows, column), text);
        buffer_append_string(&w->scratch, text);
        break;
    case DB_UUID:
        uuid = db_get_uuid(rows, column);
        uuid_format(&uuid, text);
        buffer_append_string(&w->scratch, text);
        break;
    default:
        if (field->type == FIELD_BYTES)
            return base64_of(db_get_text(rows, column), w->arena);
        buffer_append_text(&w->scratch, db_get_text(rows, column));
    }
    return arena_copy(w->arena, buffer_text(&w->scratch));
}

/* Takes a count of 10^-scale. A sum beyond 64 bits is a double. */
static enum status write_units(struct writer *w,
                               const struct declaration_field *field,
                               struct db_rows *rows, size_t column, int scale)
{
    const bool is_whole = db_column_type(rows, column) == DB_INT64;
    struct text number;
    int64_t units;

    buffer_clear(&w->scratch);
    if (!is_whole) {
        exact_print(db_get_double(rows, column) / pow(10, scale), &w->scratch);
        return write_fraction(w, field,
                              arena_copy(w->arena, buffer_text(&w->scratch)));
    }
    for (units = db_get_int64(rows, column); scale > 0 && units % 10 == 0;
         scale--)
        units /= 10;
    buffer_printf(&w->scratch, "%0*" PRId64, scale + 1 + (units < 0), units);
    number = buffer_text(&w->scratch);
    if (scale > 0) {
        buffer_append_char(&w->scratch, '.');
        memmove(w->scratch.data + number.len - scale + 1,
                w->scratch.data + number.len - scale, (size_t)scale);
        w->scratch.data[number.len - (size_t)scale] = '.';
    }
    return write_scalar(w, field,
                        arena_copy(w->arena, buffer_text(&w->scratch)));
}

static enum status write_column(struct writer *w,
                                const struct declaration_field *field,
                                struct db_rows *rows, size_t column)
{
    const int scale = query_decimal_units(w->columns->adapted, column);
    struct text text;

    if (db_is_null(rows, column))
        return write_null(w, field, false);
    if (scale > 0 && field->type < FIELD_LIST)
        return write_units(w, field, rows, column, scale);
    text = text_of_column(w, field, rows, column);
    if (field->type == FIELD_DECIMAL &&
        db_column_type(rows, column) == DB_DOUBLE)
        return write_fraction(w, field, text);
    if (field->type < FIELD_LIST)
        return write_scalar(w, field, text);
    if (json_check(text, NULL, NULL) != STATUS_OK)
        return diag_set(w->diag, STATUS_PERMANENT,
                        "field '%s' is a %s, so its column must be JSON text",
                        field->name, declaration_field_word(field->type));
    return write_json(w, field, json_first(text));
}

enum status query_row_write(struct query_columns *columns, struct db_rows *rows,
                            struct arena *arena, struct buffer *out,
                            struct diag *diag)
{
    struct writer w = {
        .columns = columns, .out = out, .arena = arena, .diag = diag};
    bool first = true;
    enum status status = STATUS_OK;

    buffer_append_char(out, '{');
    for (size_t i = 0; status == STATUS_OK && i < columns->count; i++) {
        if (columns->fields[i] == NULL)
            continue;
        json_write_key(out, &first, columns->fields[i]->name);
        status = write_column(&w, columns->fields[i], rows, i);
    }
    buffer_append_char(out, '}');
    buffer_free(&w.scratch);
    return status;
}
