#include "base/canonical.h"

#include "base/clock.h"
#include "base/uuid.h"

#include <assert.h>

static const char *const words[] = {
    [CANONICAL_NONE] = "",           [CANONICAL_TIMESTAMP] = "timestamp",
    [CANONICAL_TIME] = "time",       [CANONICAL_UUID] = "uuid",
    [CANONICAL_DECIMAL] = "decimal",
};

const char *canonical_word(enum canonical_kind kind)
{
    return words[kind];
}

enum canonical_kind canonical_kind_of(struct text word)
{
    for (size_t i = 0; i < sizeof(words) / sizeof(*words); i++)
        if (text_equal(word, text_of(words[i])))
            return (enum canonical_kind)i;
    return CANONICAL_NONE;
}

/* A decimal without leading and trailing zeros. Zero has no digits. */
struct decimal {
    bool negative;
    struct text whole, fraction;
};

static struct text take_digits(const char **at, const char *end)
{
    const char *start = *at;

    while (*at < end && **at >= '0' && **at <= '9')
        ++*at;
    return (struct text){start, (size_t)(*at - start)};
}

static bool read_decimal(struct text text, struct decimal *d)
{
    const char *at = text.data, *end = text_end(text);

    if (text.len == 0)
        return false;
    *d = (struct decimal){.negative = *at == '-', .fraction = {end, 0}};
    at += *at == '-' || *at == '+';
    d->whole = take_digits(&at, end);
    if (at < end && *at == '.') {
        at++;
        d->fraction = take_digits(&at, end);
        if (d->fraction.len == 0)
            return false;
    }
    if (at != end || d->whole.len == 0)
        return false;
    while (d->whole.len > 0 && *d->whole.data == '0')
        d->whole = (struct text){d->whole.data + 1, d->whole.len - 1};
    while (d->fraction.len > 0 && d->fraction.data[d->fraction.len - 1] == '0')
        d->fraction.len--;
    d->negative = d->negative && d->whole.len + d->fraction.len > 0;
    return true;
}

static bool write_decimal(const struct decimal *d, size_t precision,
                          size_t scale, char *out)
{
    if (d->fraction.len > scale || d->whole.len + scale > precision)
        return false;
    if (d->negative)
        *out++ = '-';
    if (d->whole.len == 0)
        *out++ = '0';
    memcpy(out, d->whole.data, d->whole.len);
    out += d->whole.len;
    if (scale > 0)
        *out++ = '.';
    memset(out, '0', scale);
    memcpy(out, d->fraction.data, d->fraction.len);
    out[scale] = '\0';
    return true;
}

bool canonical_decimal(struct text text, int precision, int scale,
                       char out[CANONICAL_SIZE])
{
    struct decimal d;

    assert(scale >= 0 && precision >= 0 && precision <= CANONICAL_DIGITS);
    return read_decimal(text, &d) &&
           write_decimal(&d, (size_t)precision, (size_t)scale, out);
}

static bool write_time(struct text text, char *out)
{
    char instant[32] = "2000-01-01T";
    int64_t us;

    if (text.len < 8 || text.len > 18)
        return false;
    memcpy(instant + 11, text.data, text.len);
    instant[11 + text.len] = 'Z';
    if (clock_parse((struct text){instant, text.len + 12}, &us, NULL) !=
        STATUS_OK)
        return false;
    if (text.len > 15) /* databases would round digits after the sixth */
        text.len = 15;
    if (text.len > 8) {
        while (text.data[text.len - 1] == '0')
            text.len--;
        if (text.data[text.len - 1] == '.')
            text.len--;
    }
    memcpy(out, text.data, text.len);
    out[text.len] = '\0';
    return true;
}

bool canonical_text(enum canonical_kind kind, struct text text,
                    char out[CANONICAL_SIZE])
{
    struct decimal d;
    struct uuid uuid;
    int64_t us;

    switch (kind) {
    case CANONICAL_TIMESTAMP:
        if (clock_parse(text, &us, NULL) != STATUS_OK)
            return false;
        clock_format(us, out);
        return true;
    case CANONICAL_TIME:
        return write_time(text, out);
    case CANONICAL_UUID:
        if (!uuid_parse(text, &uuid))
            return false;
        uuid_format(&uuid, out);
        return true;
    case CANONICAL_DECIMAL:
        return read_decimal(text, &d) &&
               write_decimal(&d, CANONICAL_DIGITS, d.fraction.len, out);
    case CANONICAL_NONE:
        break;
    }
    return false;
}
