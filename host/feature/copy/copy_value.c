#include "feature/copy/copy_value.h"

#include "base/clock.h"
#include "base/hash.h"

#include <ctype.h>
#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>

static enum copy_form form_of(const struct db_shape_column *column)
{
    static const struct {
        const char *start;
        enum copy_form form;
    } names[] = {
        {"timestamp", COPY_TIMESTAMP},
        {"datetime", COPY_TIMESTAMP},
        {"date", COPY_DATE},
        {"time", COPY_TIME},
        {"uuid", COPY_UUID},
        {"bool", COPY_BOOLEAN},
        {"numeric", COPY_DECIMAL},
        {"decimal", COPY_DECIMAL},
        {"double", COPY_DOUBLE},
        {"real", COPY_DOUBLE},
        {"float", COPY_DOUBLE},
        {"interval", COPY_TEXT},
        {"int", COPY_INTEGER},
        {"bigint", COPY_INTEGER},
        {"smallint", COPY_INTEGER},
        {"tinyint", COPY_INTEGER},
        {"mediumint", COPY_INTEGER},
        {"bytea", COPY_BYTES},
        {"varbinary", COPY_BYTES},
        {"binary", COPY_BYTES},
        {"jsonb", COPY_JSON},
        {"character(", COPY_PADDED},
        {"any", COPY_ANY},
    };
    const char *declared = column->declared;

    if (column->kind == DB_KIND_DECIMAL)
        return COPY_DECIMAL;
    if (column->kind == DB_KIND_TIMESTAMP || column->kind == DB_KIND_TIME)
        return column->kind == DB_KIND_TIME ? COPY_TIME : COPY_TIMESTAMP;
    if (strchr(declared, '[') != NULL) /* an array travels as text */
        return COPY_TEXT;
    for (size_t i = 0; i < sizeof(names) / sizeof(*names); i++)
        if (strncasecmp(declared, names[i].start, strlen(names[i].start)) == 0)
            return names[i].form;
    if (strcasestr(declared, "blob") != NULL)
        return COPY_BYTES;
    return *declared == '\0' ? COPY_ANY : COPY_TEXT;
}

static bool is_scaled(const struct db_shape_column *column)
{
    return column->kind == DB_KIND_DECIMAL &&
           strncasecmp(column->declared, "int", 3) == 0;
}

struct copy_column copy_value_column(const struct db_shape_column *from,
                                     const struct db_shape_column *to)
{
    static const enum db_type types[COPY_JSON + 1] = {
        [COPY_BYTES] = DB_BYTES,         [COPY_INTEGER] = DB_INT64,
        [COPY_DOUBLE] = DB_DOUBLE,       [COPY_BOOLEAN] = DB_BOOL,
        [COPY_TIMESTAMP] = DB_TIMESTAMP,
    };
    const enum copy_form a = form_of(from), b = form_of(to);
    struct copy_column column = {.shape = {from, to},
                                 .form = a > b ? a : b,
                                 .scaled = {is_scaled(from), is_scaled(to)}};

    column.type = column.scaled[COPY_TO]          ? DB_DECIMAL
                  : types[column.form] != DB_NULL ? types[column.form]
                                                  : DB_TEXT;
    return column;
}

static struct db_value read_raw(struct db_rows *row, size_t index,
                                struct arena *arena)
{
    const enum db_type type = db_column_type(row, index);

    switch (type) {
    case DB_NULL:
        return db_null();
    case DB_INT64:
        return db_integer(db_get_int64(row, index));
    case DB_DOUBLE:
        return db_number(db_get_double(row, index));
    case DB_BOOL:
        return db_integer(db_get_bool(row, index));
    case DB_TIMESTAMP:
        return db_timestamp(db_get_timestamp(row, index));
    case DB_UUID:
        return db_uuid(db_get_uuid(row, index));
    default:
        return (struct db_value){
            .type = type == DB_BYTES ? DB_BYTES : DB_TEXT,
            .as.text = arena_copy(arena, db_get_text(row, index))};
    }
}

/* SQLite keeps a script's DECIMAL as a double, of which 15 digits count. */
static void print_double(double number, struct buffer *out)
{
    char text[32];

    (void)snprintf(text, sizeof(text), "%.14e", number);
    if (strchr(text, 'e') == NULL) {
        buffer_append_string(out, text);
    } else {
        long places = 14 - strtol(strchr(text, 'e') + 1, NULL, 10);

        buffer_printf(out, "%.*f", places > 0 ? (int)places : 0, number);
    }
}

static struct text without_zeros(struct text number)
{
    if (memchr(number.data, '.', number.len) == NULL)
        return number;
    while (number.data[number.len - 1] == '0')
        number.len--;
    number.len -= number.data[number.len - 1] == '.';
    return number;
}

static struct text as_text(const struct db_value *value, int scale,
                           struct arena *arena)
{
    struct buffer out = BUFFER_EMPTY;
    char text[CLOCK_TEXT_SIZE + UUID_TEXT_LEN];
    struct text result;

    if (value->type == DB_TEXT || value->type == DB_BYTES)
        return value->as.text;
    if (value->type == DB_DOUBLE) {
        print_double(value->as.number, &out);
        out.len = without_zeros(buffer_text(&out)).len;
    } else if (value->type == DB_INT64) {
        const uint64_t units = (uint64_t)value->as.integer;
        int len = snprintf(text, sizeof(text), "%0*" PRIu64, scale + 1,
                           value->as.integer < 0 ? -units : units);

        buffer_printf(&out, "%s%.*s%s%s", value->as.integer < 0 ? "-" : "",
                      len - scale, text, scale > 0 ? "." : "",
                      text + len - scale);
    } else {
        if (value->type == DB_UUID)
            uuid_format(&value->as.uuid, text);
        else
            clock_format(value->as.integer, text);
        buffer_append_string(&out, text);
    }
    result = arena_copy(arena, buffer_text(&out));
    buffer_free(&out);
    return result;
}

/* SQL writes a time with a space, and in UTC without a zone. It may omit the
 * seconds. */
static bool parse_time(struct text text, int64_t *us)
{
    char full[CLOCK_TEXT_SIZE + 16];
    int len;

    if (clock_parse(text, us, NULL) == STATUS_OK)
        return true;
    if (text.len < 10 || text.len > CLOCK_TEXT_SIZE)
        return false;
    if (text.len == 16 || (text.len > 16 && text.data[16] != ':'))
        len = snprintf(full, sizeof(full), "%.16s:00%.*sZ", text.data,
                       (int)text.len - 16, text.data + 16);
    else
        len = snprintf(full, sizeof(full), "%.*s%sZ", TEXT_ARGS(text),
                       text.len == 10 ? "T00:00:00" : "");
    full[10] = 'T';
    return clock_parse(text_of(full), us, NULL) == STATUS_OK ||
           clock_parse((struct text){full, (size_t)len - 1}, us, NULL) ==
               STATUS_OK;
}

static bool fix_scale(struct db_value *value, int scale, struct arena *arena)
{
    const struct text text = without_zeros(value->as.text);
    const char *point = memchr(text.data, '.', text.len);
    const int digits = point != NULL ? (int)(text.data + text.len - point) - 1
                                     : 0;
    struct buffer out = BUFFER_EMPTY;

    if (digits > scale || text.data[strspn(text.data, "-.0123456789")] != '\0')
        return false;
    buffer_printf(&out, "%.*s%s", TEXT_ARGS(text),
                  point == NULL && scale > 0 ? "." : "");
    for (int i = digits; i < scale; i++)
        buffer_append_char(&out, '0');
    *value = db_decimal(arena_copy(arena, buffer_text(&out)));
    buffer_free(&out);
    return true;
}

/* SQLite keeps what a server would have cut or rounded at once: the time of a
 * value in a DATE column, and the error of a sum of doubles in a DECIMAL. */
static void round_to_column(const struct copy_column *c, struct db_value *value,
                            struct arena *arena)
{
    const struct db_shape_column *to = c->shape[COPY_TO];
    const int scale = c->limit.kind == COPY_DIGITS  ? c->limit.scale
                      : to->kind == DB_KIND_DECIMAL ? to->scale
                                                    : 0;
    int64_t us;

    if (c->form == COPY_DATE && to->kind == DB_KIND_DATE &&
        value->type == DB_TEXT && parse_time(value->as.text, &us))
        value->as.text = arena_copy(arena,
                                    (struct text){value->as.text.data, 10});
    if (value->type == DB_DOUBLE && scale > 0) {
        const double unit = pow(10, scale), units = value->as.number * unit;

        if (fabs(units - round(units)) < 1e-4)
            value->as.number = round(units) / unit + 0.0;
    }
}

static bool convert(const struct copy_column *c, enum copy_side side,
                    struct db_value *value, struct arena *arena)
{
    int64_t number = value->as.integer;

    if (c->form == COPY_ANY || (value->type == c->type && c->form != COPY_UUID))
        return true;
    if (c->form == COPY_TIMESTAMP) {
        bool parsed = value->type == DB_TEXT &&
                      parse_time(value->as.text, &number);

        *value = db_timestamp(number);
        return parsed;
    }
    if (c->form == COPY_BOOLEAN || c->form == COPY_DOUBLE) {
        bool fits = value->type == DB_INT64 &&
                    (c->form == COPY_BOOLEAN
                         ? number == 0 || number == 1
                         : llabs(number / 2) <= INT64_C(1) << 52);

        *value = c->form == COPY_BOOLEAN ? db_boolean(number != 0)
                                         : db_number((double)number);
        return fits;
    }
    if (c->form == COPY_INTEGER)
        return false;
    *value = (struct db_value){
        .type = c->type,
        .as.text = as_text(value, c->scaled[side] ? c->shape[side]->scale : 0,
                           arena)};
    for (size_t i = 0; c->form == COPY_UUID && i < value->as.text.len; i++)
        if (isupper((unsigned char)value->as.text.data[i]))
            return false; /* the database would change the id's text */
    return !c->scaled[COPY_TO] ||
           fix_scale(value, c->shape[COPY_TO]->scale, arena);
}

enum status copy_value_read(struct copy_column *column, enum copy_side side,
                            struct db_rows *row, size_t index,
                            struct arena *arena, struct db_value *value,
                            struct diag *diag)
{
    bool rounded;

    *value = column->cleared && side == COPY_FROM ? db_null()
                                                  : read_raw(row, index, arena);
    round_to_column(column, value, arena);
    if (value->type == DB_NULL)
        return STATUS_OK;
    /* A double is rounded before it loses digits, and a time once it is parsed.
     */
    rounded = copy_limit_round(&column->limit, value, arena);
    if (!convert(column, side, value, arena) ||
        copy_limit_exceeds(&column->limit, value))
        return diag_set(diag, STATUS_INVALID,
                        "the value of column %s does not fit the type %s",
                        column->shape[side]->name,
                        column->shape[COPY_TO]->declared);
    rounded |= copy_limit_round(&column->limit, value, arena);
    if (!rounded || side == COPY_TO)
        return STATUS_OK;
    column->rounded++;
    return column->may_round
               ? STATUS_OK
               : diag_set(diag, STATUS_INVALID,
                          "the type %s would round or respell the value of "
                          "column %s; give --round to allow that",
                          column->shape[COPY_TO]->declared,
                          column->shape[side]->name);
}

uint64_t copy_value_hash(const struct copy_column *column,
                         const struct db_value *value)
{
    struct text text = value->as.text;
    uint64_t bits;

    if (value->type == DB_NULL || column->form == COPY_JSON)
        return value->type == DB_NULL ? 0x9e3779b97f4a7c15U : 1;
    if (value->type == DB_BOOL)
        return value->as.boolean;
    if (value->type == DB_INT64 || value->type == DB_TIMESTAMP)
        return (uint64_t)value->as.integer;
    if (value->type == DB_DOUBLE) {
        memcpy(&bits, &(double){value->as.number + 0.0}, sizeof(bits));
        return bits;
    }
    if (column->form == COPY_DECIMAL || column->form == COPY_TIME)
        text = without_zeros(text);
    while (column->form == COPY_PADDED && text.len > 0 &&
           text.data[text.len - 1] == ' ')
        text.len--;
    return hash_fnv1a64(text);
}
