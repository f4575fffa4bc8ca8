#include "driver/db/sqlite/sqlite_number.h"

#include "driver/db/exact.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>

#define WHOLE_MAX   0x1p53 /* a double holds every integer up to this one */
#define WIDE_DIGITS 36

/* A longer fraction may stem from a quotient, which is never exact. */
#define MONEY_PLACES 4

__extension__ typedef __int128 wide;

struct decimal {
    wide units;
    int scale;
};

/* --- conversions ---------------------------------------------------------- */

static wide power(long exponent)
{
    wide result = 1;

    while (exponent-- > 0)
        result *= 10;
    return result;
}

static struct sqlite_number real(double value, bool lost)
{
    return (struct sqlite_number){
        .type = SQLITE_FLOAT, .real = value, .lost = lost};
}

static struct sqlite_number whole(wide value)
{
    return value < INT64_MIN || value > INT64_MAX
               ? real((double)value, true)
               : (struct sqlite_number){.type = SQLITE_INTEGER,
                                        .integer = (int64_t)value,
                                        .real = (double)value};
}

/* Trailing zeros do not count. */
static bool is_long(wide units)
{
    while (fabs((double)units) >= EXACT_UNITS && units % 10 == 0)
        units /= 10;
    return fabs((double)units) >= EXACT_UNITS;
}

static struct sqlite_number nearest(struct decimal d)
{
    struct sqlite_number result;

    for (; d.scale > 0 && d.units % 10 == 0; d.scale--)
        d.units /= 10;
    result = real((double)d.units / (double)power(d.scale), is_long(d.units));
    result.too_long = result.lost && d.scale <= MONEY_PLACES;
    return result;
}

/* Finds the decimal of fewer than `limit` units that the double stands for. */
static bool decimal_of_real(double value, double limit, struct decimal *d)
{
    double unit = 1;

    for (int scale = 0; scale <= EXACT_SCALE_MAX; scale++) {
        const double units = rint(value * unit);

        if (!(fabs(units) < limit))
            break;
        *d = (struct decimal){(int64_t)units, scale};
        if (units / unit == value)
            return true;
        unit *= 10;
    }
    return false;
}

/* Finds the decimal of at most EXACT_DIGITS digits that the number is. */
static bool decimal_of(struct sqlite_number n, struct decimal *d)
{
    *d = (struct decimal){n.integer, 0};
    if (n.type == SQLITE_INTEGER)
        return !is_long(n.integer);
    if (fabs(n.real) < EXACT_UNITS)
        return decimal_of_real(n.real, EXACT_UNITS, d);
    for (wide unit = 10; unit < power(5); unit *= 10) {
        const double units = rint(n.real / (double)unit);

        if (fabs(units) < EXACT_UNITS) {
            d->units = (int64_t)units * unit;
            return (double)d->units == n.real;
        }
    }
    return false;
}

static bool scan(sqlite3_value *value, struct exact_digits *digits)
{
    const char *text = sqlite3_value_type(value) == SQLITE_TEXT
                           ? (const char *)sqlite3_value_text(value)
                           : NULL;

    return text != NULL && exact_scan(text_of(text), digits);
}

struct sqlite_number sqlite_number_of(sqlite3_value *value)
{
    struct exact_digits digits;
    const bool is_text = scan(value, &digits);
    const double number = is_text
                              ? strtod((const char *)sqlite3_value_text(value),
                                       NULL)
                              : sqlite3_value_double(value);
    const int type = sqlite3_value_numeric_type(value);
    const int64_t integer = sqlite3_value_int64(value);

    if (type == SQLITE_NULL)
        return (struct sqlite_number){.type = SQLITE_NULL};
    return type != SQLITE_FLOAT && (double)integer == number
               ? whole(integer)
               : real(number, is_text && digits.count > EXACT_DIGITS);
}

struct sqlite_number sqlite_number_parsed(sqlite3_value *value)
{
    const struct sqlite_number n = sqlite_number_of(value);
    struct decimal d;

    if (n.type == SQLITE_FLOAT && !decimal_of(n, &d))
        for (int sign = -1; sign <= 1; sign += 2) {
            const struct sqlite_number next = real(
                nextafter(n.real, sign * HUGE_VAL), n.lost);

            if (decimal_of(next, &d))
                return next;
        }
    return n;
}

struct sqlite_number sqlite_number_read(struct sqlite_number units, int scale)
{
    struct sqlite_number result = real(units.real / (double)power(scale),
                                       units.lost);
    struct decimal d;

    if (units.type == SQLITE_NULL)
        return units;
    if (fabs(units.real) < EXACT_UNITS)
        return result;
    if (!units.lost && decimal_of(units, &d))
        return nearest((struct decimal){d.units, scale});
    result.lost = true;
    result.too_long = units.type == SQLITE_INTEGER;
    return result;
}

/* Half a unit stands for any fraction of one. */
static struct sqlite_number stored_digits(const struct exact_digits *digits,
                                          long count)
{
    const char *at = digits->first;
    wide units = 0;

    for (long i = 0; i < count && i < digits->count; i++, at++) {
        at += *at == '.';
        units = units * 10 + (*at - '0');
    }
    if (count < digits->count)
        return real(digits->sign * ((double)units + 0.5), false);
    return whole(digits->sign * units * power(count - digits->count));
}

struct sqlite_number sqlite_number_stored(sqlite3_value *value, int scale)
{
    const double unit = (double)power(scale);
    struct exact_digits digits;
    struct sqlite_number n;
    struct decimal d;
    double units;

    if (scan(value, &digits) && digits.point + scale <= WIDE_DIGITS)
        return stored_digits(&digits, digits.point + scale);
    n = sqlite_number_of(value);
    if (n.type != SQLITE_FLOAT)
        return n.type == SQLITE_NULL ? n : whole(n.integer * power(scale));
    units = rint(n.real * unit);
    if (fabs(units) >= EXACT_UNITS && decimal_of(n, &d) && d.scale <= scale)
        return whole(d.units * power(scale - d.scale));
    return real(units + 0.5 * (n.real > units / unit) -
                    0.5 * (n.real < units / unit),
                false);
}

/* --- operators ------------------------------------------------------------ */

static wide apply_whole(wide a, int sign, wide b)
{
    switch (sign) {
    case '+':
        return a + b;
    case '-':
        return a - b;
    case '*':
        return a * b;
    default:
        return sign == '%' ? a % b : a / b;
    }
}

static double apply_real(double a, int sign, double b)
{
    switch (sign) {
    case '+':
        return a + b;
    case '-':
        return a - b;
    case '*':
        return a * b;
    default:
        return sign == '%' ? fmod(a, b) : a / b;
    }
}

/* The operands have one scale. Without common zeros, both fit a double. */
static struct sqlite_number divide(wide a, wide b)
{
    struct sqlite_number result;
    struct decimal d;
    wide product, dividend;

    for (; a % 10 == 0 && b % 10 == 0; a /= 10)
        b /= 10;
    result = real((double)a / (double)b, false);
    result.lost = !decimal_of(result, &d) ||
                  __builtin_mul_overflow(d.units, b, &product) ||
                  __builtin_mul_overflow(a, power(d.scale), &dividend) ||
                  product != dividend;
    return result;
}

static struct sqlite_number apply(struct sqlite_number a, int sign,
                                  struct sqlite_number b)
{
    struct decimal x, y;
    int scale;

    if (a.type == SQLITE_NULL || b.type == SQLITE_NULL ||
        (b.real == 0 && sign != '+' && sign != '-' && sign != '*'))
        return (struct sqlite_number){.type = SQLITE_NULL};
    if (a.type == SQLITE_INTEGER && b.type == SQLITE_INTEGER &&
        (sign != EXACT_QUOTIENT || (wide)a.integer % b.integer == 0))
        return whole(apply_whole(a.integer, sign, b.integer));
    if (!decimal_of(a, &x) || !decimal_of(b, &y))
        return real(apply_real(a.real, sign, b.real), true);
    if (sign == '*')
        return nearest((struct decimal){x.units * y.units, x.scale + y.scale});
    scale = x.scale > y.scale ? x.scale : y.scale;
    x.units *= power(scale - x.scale);
    y.units *= power(scale - y.scale);
    if (sign == '/' || sign == EXACT_QUOTIENT)
        return divide(x.units, y.units);
    return nearest(
        (struct decimal){apply_whole(x.units, sign, y.units), scale});
}

struct sqlite_number sqlite_number_apply(struct sqlite_number a, int sign,
                                         struct sqlite_number b)
{
    struct sqlite_number result = apply(a, sign, b);

    result.lost |= a.lost || b.lost;
    result.too_long |= a.too_long;
    return result;
}

struct sqlite_number sqlite_number_round(struct sqlite_number n, double places)
{
    const int scale = (int)fmax(-EXACT_SCALE_MAX,
                                fmin(places, EXACT_SCALE_MAX));
    const wide up = power(scale), down = power(-scale);
    struct decimal d;
    wide step;

    if (n.type == SQLITE_NULL || fabs(n.real) >= WHOLE_MAX)
        return n;
    if (!(fabs(n.real) * (double)up < WHOLE_MAX))
        return real(n.real, n.lost);
    if (decimal_of_real(n.real, WHOLE_MAX, &d)) {
        step = power(d.scale) * down;
        d.units = (d.units * up + (d.units < 0 ? -step : step) / 2) / step;
    } else {
        d.units = llroundl(n.real * (long double)up / (long double)down);
    }
    return real((double)(d.units * down) / (double)up, n.lost);
}

/* --- sum and avg ---------------------------------------------------------- */

static bool add_exact(struct sqlite_total *sum, struct decimal d, int sign)
{
    const int scale = sum->scale > d.scale ? sum->scale : d.scale;
    wide units;

    if (__builtin_mul_overflow(sum->units, power(scale - sum->scale), &units) ||
        __builtin_add_overflow(units, sign * d.units * power(scale - d.scale),
                               &units))
        return false;
    sum->units = units;
    sum->scale = scale;
    return true;
}

static void add_rest(struct sqlite_total *total, double value)
{
    const double sum = total->rest + value;

    if (isfinite(sum))
        total->error += fabs(total->rest) >= fabs(value)
                            ? total->rest - sum + value
                            : value - sum + total->rest;
    total->rest = sum;
    total->lost = true;
}

void sqlite_number_add(struct sqlite_total *total, struct sqlite_number n,
                       int sign)
{
    struct decimal d = {n.integer, 0};

    total->count += sign;
    total->reals += n.type == SQLITE_FLOAT ? sign : 0;
    total->lost |= n.lost;
    if ((n.type == SQLITE_FLOAT && !decimal_of(n, &d)) ||
        !add_exact(total, d, sign))
        add_rest(total, sign * n.real);
}

struct sqlite_number sqlite_number_sum(const struct sqlite_total *total)
{
    struct sqlite_number sum = whole(
        total->reals == 0 ? total->units / power(total->scale) : 0);

    if (total->reals == 0 && sum.type == SQLITE_INTEGER)
        return sum;
    sum = nearest((struct decimal){total->units, total->scale});
    sum.real = sum.real + total->rest + total->error;
    sum.lost |= total->lost;
    return sum;
}

struct sqlite_number sqlite_number_average(const struct sqlite_total *total)
{
    struct sqlite_number mean = divide(total->units,
                                       power(total->scale) * total->count);

    mean.real += (total->rest + total->error) / (double)total->count;
    mean.lost |= total->lost;
    return mean;
}
