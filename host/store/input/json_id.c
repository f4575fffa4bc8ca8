#include "store/input/json_id.h"

#include <stdlib.h>

/* Lua writes larger and smaller numbers with an exponent. */
#define DIGITS_MAX 21
#define ZEROS_MAX  3 /* after the point */

/* The value is 0.DIGITS times ten to the power of `point`. */
struct digits {
    char text[DIGITS_MAX]; /* without zeros at either end */
    long count, point;
};

/* Works on the digits, because a double would round some fractions to whole
 * numbers. `number` has no sign, and ends with NUL. */
static bool read_digits(const char *number, struct digits *d)
{
    const char *end = number + strcspn(number, "eE");
    const long exponent = *end != '\0' ? strtol(end + 1, NULL, 10) : 0;

    if (exponent < INT32_MIN || exponent > INT32_MAX)
        return false;
    d->count = 0;
    d->point = (long)strcspn(number, ".eE") + exponent;
    while (end > number && (end[-1] == '0' || end[-1] == '.'))
        end--;
    for (const char *at = number; at < end; at++) {
        if (*at == '.')
            continue;
        if (d->count == DIGITS_MAX)
            return false;
        if (d->count == 0 && *at == '0')
            d->point--;
        else
            d->text[d->count++] = *at;
    }
    return d->count == 0 || (d->point >= -ZEROS_MAX && d->point <= DIGITS_MAX);
}

static void write_digits(const struct digits *d, bool negative,
                         struct buffer *out)
{
    if (d->count == 0) {
        buffer_append_char(out, '0');
        return;
    }
    buffer_append_string(out, negative ? "-" : "");
    for (long i = d->point > 0 ? 0 : d->point - 1; i < d->count || i < d->point;
         i++) {
        if (i == d->point)
            buffer_append_char(out, '.');
        buffer_append_char(out, i >= 0 && i < d->count ? d->text[i] : '0');
    }
}

struct text json_id(struct json_value value, struct buffer *out)
{
    struct digits digits;
    bool negative;

    buffer_clear(out);
    if (value.kind == JSON_STRING)
        json_decode_string(value, out);
    if (value.kind != JSON_NUMBER)
        return buffer_text(out);
    buffer_append_text(out, value.raw);
    negative = out->data[0] == '-';
    if (read_digits(out->data + negative, &digits)) {
        buffer_clear(out);
        write_digits(&digits, negative, out);
    }
    return buffer_text(out);
}
