#include "driver/db/sqlite/sqlite_decimal.h"

#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#define DIGITS_MAX  38
#define REAL_DIGITS 15

struct decimal {
    __extension__ __int128 units;
    long scale;
};

static bool rescale(struct decimal *d, long scale)
{
    for (; d->scale < scale; d->scale++)
        if (__builtin_mul_overflow(d->units, 10, &d->units))
            return false;
    return true;
}

static bool read_decimal(sqlite3_value *value, struct decimal *d)
{
    int type = sqlite3_value_type(value);
    const char *at = (const char *)sqlite3_value_text(value);
    bool negative, point = false;

    *d = (struct decimal){.scale = 0};
    if (at == NULL)
        return type == SQLITE_NULL;
    negative = *at == '-';
    for (at += negative || *at == '+'; *at != '\0'; at++) {
        if (*at == 'e' && type == SQLITE_FLOAT) {
            d->scale -= strtol(at + 1, NULL, 10);
            break;
        }
        d->scale += point;
        if (*at == '.' && !point)
            point = true;
        else if (*at < '0' || *at > '9' ||
                 __builtin_mul_overflow(d->units, 10, &d->units) ||
                 __builtin_add_overflow(
                     d->units, negative ? '0' - *at : *at - '0', &d->units))
            return false;
    }
    return d->scale <= DIGITS_MAX && rescale(d, 0);
}

static void add(sqlite3_context *context, int count, sqlite3_value **values)
{
    int type = sqlite3_value_type(values[0]), significant = 0;
    char text[DIGITS_MAX + 4] = "", *at = text + sizeof(text) - 1;
    struct decimal a, b;
    bool negative;

    (void)count;
    if (!read_decimal(values[0], &a) || !read_decimal(values[1], &b) ||
        !rescale(&a, b.scale) || !rescale(&b, a.scale) ||
        __builtin_add_overflow(a.units, b.units, &a.units)) {
        sqlite3_result_error(context,
                             "moontide.add: the stored value and the sum must "
                             "be decimals of at most 38 digits",
                             -1);
        return;
    }
    negative = a.units < 0;
    for (long i = 0; a.units != 0 || i <= a.scale; i++, a.units /= 10) {
        if (i > 0 && i == a.scale)
            *--at = '.';
        *--at = (char)('0' + abs((int)(a.units % 10)));
        significant += a.units != 0 && (significant > 0 || *at != '0');
    }
    if (negative)
        *--at = '-';
    if ((type == SQLITE_FLOAT || type == SQLITE_INTEGER) &&
        significant > (a.scale > 0 ? REAL_DIGITS : 18))
        sqlite3_result_error(context,
                             "moontide.add: the sum has too many digits for a "
                             "numeric SQLite column; use a TEXT column",
                             -1);
    else
        sqlite3_result_text(context, at, -1, SQLITE_TRANSIENT);
}

int sqlite_decimal_register(sqlite3 *handle)
{
    return sqlite3_create_function_v2(handle, SQLITE_DECIMAL_ADD, 2,
                                      SQLITE_UTF8 | SQLITE_DETERMINISTIC, NULL,
                                      add, NULL, NULL, NULL);
}
