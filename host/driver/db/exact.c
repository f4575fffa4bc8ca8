#include "driver/db/exact.h"

#include "driver/db/driver.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>

#define EXPONENT_DIGITS 4

bool exact_fits(double number)
{
    char text[32];

    (void)snprintf(text, sizeof(text), "%.*g", EXACT_DIGITS, number);
    return strtod(text, NULL) == number;
}

enum status exact_losses(struct db *db, int64_t *count, struct diag *diag)
{
    const struct db_sql sql = db_sql_make(
        TEXT_LITERAL("SELECT " EXACT_LOSSES "()"), DB_SCRIPT_READ);
    bool found;

    return db_query_int64(db, DB_BIND(&sql), count, &found, diag);
}

static int scan_sign(const char **at, const char *end)
{
    return *at < end && (**at == '-' || **at == '+') && *(*at)++ == '-' ? -1
                                                                        : 1;
}

static bool scan_exponent(const char *at, const char *end, long *exponent)
{
    const int sign = scan_sign(&at, end);

    if (at == end || end - at > EXPONENT_DIGITS)
        return false;
    for (; at < end && isdigit((unsigned char)*at); at++)
        *exponent = *exponent * 10 + sign * (*at - '0');
    return at == end;
}

bool exact_scan(struct text text, struct exact_digits *digits)
{
    const char *at = text.data, *end = text_end(text);
    const int sign = scan_sign(&at, end);
    long seen = 0, exponent = 0;
    bool has_digit = false, has_point = false;

    *digits = (struct exact_digits){.sign = 0};
    for (; at < end && *at != 'e' && *at != 'E'; at++) {
        if (*at == '.' && !has_point) {
            has_point = true;
            continue;
        }
        if (!isdigit((unsigned char)*at))
            return false;
        has_digit = true;
        if (seen == 0 && *at == '0') {
            digits->point -= has_point;
            continue;
        }
        if (seen++ == 0)
            digits->first = at;
        if (*at != '0')
            digits->count = seen;
        digits->point += !has_point;
    }
    if (!has_digit || (at < end && !scan_exponent(at + 1, end, &exponent)))
        return false;
    digits->sign = seen > 0 ? sign : 0;
    digits->point = seen > 0 ? digits->point + exponent : 0;
    return true;
}

void exact_print(double number, struct buffer *out)
{
    struct exact_digits digits;
    char text[32];

    (void)snprintf(text, sizeof(text), "%.*e", EXACT_DIGITS - 1, number);
    (void)exact_scan(text_of(text), &digits);
    buffer_append_string(out, digits.sign < 0 ? "-" : "");
    for (long i = digits.point > 0 ? 0 : digits.point - 1;
         i < digits.count || i < digits.point; i++) {
        if (i == digits.point)
            buffer_append_char(out, '.');
        /* The printed point follows the first digit. */
        buffer_append_char(out, (char)(i >= 0 && i < digits.count
                                           ? digits.first[i + (i > 0)]
                                           : '0'));
    }
}
