#include "store/input/json_id.h"

#include <stdlib.h>

#define DIGITS_MAX 21 /* Lua writes a longer number with an exponent */

/* Works on the digits, because a double would round some fractions to whole
 * numbers. `number` ends with NUL. */
static bool write_whole(const char *number, char out[DIGITS_MAX + 2])
{
    const char *at = number + (*number == '-');
    const char *end = at + strcspn(at, "eE");
    const long exponent = *end != '\0' ? strtol(end + 1, NULL, 10) : 0;
    const char *first = out + (*number == '-');
    long places; /* the digits that remain before the point */

    if (exponent < INT32_MIN || exponent > INT32_MAX)
        return false;
    places = (long)strcspn(at, ".eE") + exponent;
    if (*number == '-')
        *out++ = '-';
    for (; at < end || (places > 0 && out > first); at += at < end) {
        const char digit = at < end ? *at : '0';

        if (digit == '.' || (places-- <= 0 && digit == '0') ||
            (out == first && digit == '0'))
            continue;
        if (places < 0 || out - first == DIGITS_MAX)
            return false;
        *out++ = digit;
    }
    if (out == first)
        *out++ = '0';
    *out = '\0';
    return true;
}

struct text json_id(struct json_value value, struct buffer *out)
{
    char whole[DIGITS_MAX + 2];

    buffer_clear(out);
    if (value.kind == JSON_STRING)
        json_decode_string(value, out);
    if (value.kind != JSON_NUMBER)
        return buffer_text(out);
    buffer_append_text(out, value.raw);
    if (write_whole(out->data, whole)) {
        buffer_clear(out);
        buffer_append_string(out, whole);
    }
    return buffer_text(out);
}
