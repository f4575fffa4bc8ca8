#include "model/sql/upsert_value.h"

#include "base/clock.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>

/* A double holds every decimal number of 15 digits. */
#define EXACT_DIGITS 15
#define EXACT_LIMIT  1e15

#define DATE_LEN 10

/* The range of the narrowest timestamp type. */
#define TIME_MIN CLOCK_SECOND
#define TIME_MAX (INT32_MAX * CLOCK_SECOND)

static bool is_time(const struct db_value *value, int64_t *us)
{
    struct diag unused;

    return value->type == DB_TEXT &&
           clock_parse(value->as.text, us, &unused) == STATUS_OK;
}

/* Whether the value is a UTC time that every column type stores the same way. A
 * column may ignore an offset, and may round digits that clock_parse
 * truncates. */
static bool is_utc(const struct db_value *value, int64_t *us)
{
    if (value->type == DB_TIMESTAMP) {
        *us = value->as.integer;
        return true;
    }
    return is_time(value, us) && value->as.text.len < CLOCK_TEXT_SIZE &&
           value->as.text.data[value->as.text.len - 1] == 'Z';
}

static bool is_date(const struct db_value *value)
{
    char midnight[] = "YYYY-MM-DDT00:00:00Z";
    const struct db_value time = db_string(midnight);
    int64_t us;

    if (value->type != DB_TEXT || value->as.text.len != DATE_LEN)
        return false;
    memcpy(midnight, value->as.text.data, DATE_LEN);
    return midnight[0] != '0' && is_time(&time, &us);
}

bool upsert_value_has_time(const struct db_value *value)
{
    char zoned[2 * CLOCK_TEXT_SIZE];
    int64_t us;

    if (value->type != DB_TEXT || value->as.text.len <= DATE_LEN)
        return false;
    return is_time(value, &us) ||
           (snprintf(zoned, sizeof(zoned), TEXT_FORMAT "Z",
                     TEXT_ARGS(value->as.text)) < (int)sizeof(zoned) &&
            clock_parse(text_of(zoned), &us, NULL) == STATUS_OK);
}

static bool is_uuid(const struct db_value *value, struct uuid *uuid)
{
    return value->type == DB_TEXT && uuid_parse(value->as.text, uuid);
}

static bool is_small(int64_t n)
{
    return fabs((double)n) < EXACT_LIMIT;
}

void upsert_value_convert(const struct traits_column *column,
                          struct db_value *value, struct arena *arena)
{
    char digits[24];
    int64_t us;

    switch (column->kind) {
    case TRAITS_DECIMAL:
    case TRAITS_DOUBLE:
        if (value->type == DB_INT64 && is_small(value->as.integer))
            *value = db_number((double)value->as.integer);
        break;
    case TRAITS_TEXT:
        if (value->type != DB_INT64)
            break;
        (void)snprintf(digits, sizeof(digits), "%" PRId64, value->as.integer);
        *value = db_text_value(arena_copy(arena, text_of(digits)));
        break;
    case TRAITS_DATE:
        if (upsert_value_has_time(value))
            value->as.text.len = DATE_LEN;
        break;
    case TRAITS_DATETIME:
        if (is_time(value, &us))
            *value = db_timestamp(us);
        break;
    default:
        break;
    }
}

static bool identify_text(struct text text, struct buffer *out)
{
    buffer_append_text(out, text);
    buffer_append_char(out, '\0');
    /* The database may cut or ignore trailing spaces. */
    return text.len == 0 || text.data[text.len - 1] != ' ';
}

bool upsert_value_identify(const struct traits_column *column,
                           const struct db_value *value, struct buffer *out)
{
    struct uuid uuid;
    int64_t number;

    if (!column->exact_key)
        return false;
    switch (column->kind) {
    case TRAITS_TEXT:
        return value->type == DB_TEXT && identify_text(value->as.text, out);
    case TRAITS_DATE:
        return is_date(value) && identify_text(value->as.text, out);
    case TRAITS_ANY: /* other text may be stored as a number */
        return (is_date(value) || is_uuid(value, &uuid) ||
                is_time(value, &number)) &&
               identify_text(value->as.text, out);
    case TRAITS_UUID:
        if (!is_uuid(value, &uuid))
            return false;
        buffer_append(out, uuid.bytes, sizeof(uuid.bytes));
        return true;
    case TRAITS_TIMESTAMP:
    case TRAITS_DATETIME:
        if (!is_utc(value, &number) ||
            (column->scale < 6 && number % CLOCK_SECOND != 0))
            return false;
        break;
    case TRAITS_INTEGER:
    case TRAITS_UNSIGNED:
    case TRAITS_BOOLEAN:
        if (value->type != DB_INT64 && value->type != DB_BOOL)
            return false;
        number = value->type == DB_BOOL ? value->as.boolean : value->as.integer;
        break;
    default:
        return false;
    }
    buffer_append(out, &number, sizeof(number));
    return true;
}

static bool integer_fits(const struct traits_column *column, int64_t n)
{
    if (column->kind == TRAITS_UNSIGNED && n < 0)
        return false;
    return (n < 0 ? ~n : n) >> (column->size - 1) == 0;
}

bool upsert_value_fits(const struct traits_column *column,
                       const struct db_value *value)
{
    struct uuid uuid;
    int64_t us;

    if (value->type == DB_NULL)
        return !column->not_null;
    switch (column->kind) {
    case TRAITS_ANY:
        return true;
    case TRAITS_INTEGER:
    case TRAITS_UNSIGNED:
        return value->type == DB_INT64 &&
               integer_fits(column, value->as.integer);
    case TRAITS_DECIMAL:
        return value->type == DB_DOUBLE &&
               fabs(value->as.number) + 1 < pow(10, (double)column->size);
    case TRAITS_DOUBLE:
        return value->type == DB_DOUBLE;
    case TRAITS_BOOLEAN:
        return value->type == DB_BOOL;
    case TRAITS_TEXT:
        return value->type == DB_TEXT &&
               (int64_t)value->as.text.len <= column->size;
    case TRAITS_UUID:
        return is_uuid(value, &uuid);
    case TRAITS_DATE:
        return is_date(value);
    case TRAITS_TIMESTAMP:
    case TRAITS_DATETIME:
        return is_utc(value, &us) && us >= TIME_MIN && us < TIME_MAX;
    default:
        return false;
    }
}

bool upsert_value_replaceable(const struct traits_column *column,
                              const struct db_value *value,
                              const struct db_value *next)
{
    if (value->type == DB_TEXT && next->type == DB_TEXT &&
        text_equal(value->as.text, next->as.text))
        return true;
    return upsert_value_fits(column, value);
}

/* Adds two decimals. The sum is exact if neither has more digits than the
 * column stores. */
static bool decimal_sum(const struct traits_column *column, double a, double b,
                        struct db_value *sum)
{
    double unit = pow(10, (double)column->scale);
    double x = round(a * unit), y = round(b * unit);

    *sum = db_number((x + y) / unit);
    return column->scale <= EXACT_DIGITS && x / unit == a && y / unit == b &&
           fabs(x) + fabs(y) < EXACT_LIMIT && x * y >= 0;
}

/* Adding terms of opposite signs can hide an intermediate overflow. Small terms
 * in a 64-bit column are summed anyway, because balance updates need this to be
 * fast. */
static bool integer_sum(const struct traits_column *column, int64_t a,
                        int64_t b, struct db_value *sum)
{
    if (!is_small(a) || !is_small(b))
        return false;
    *sum = db_integer(a + b);
    return (double)a * (double)b >= 0 ||
           (column->kind == TRAITS_INTEGER && column->size == 64);
}

bool upsert_value_sum(const struct traits_column *column,
                      const struct db_value *a, const struct db_value *b,
                      struct db_value *sum)
{
    bool exact = false;

    if (a->type != b->type)
        return false;
    if (a->type == DB_INT64 &&
        (column->kind == TRAITS_INTEGER || column->kind == TRAITS_UNSIGNED))
        exact = integer_sum(column, a->as.integer, b->as.integer, sum);
    else if (a->type == DB_DOUBLE && column->kind == TRAITS_DECIMAL)
        exact = decimal_sum(column, a->as.number, b->as.number, sum);
    return exact && upsert_value_fits(column, sum);
}
