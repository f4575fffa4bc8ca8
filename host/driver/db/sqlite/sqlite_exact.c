#include "driver/db/sqlite/sqlite_exact.h"

#include "driver/db/exact.h"

#include <math.h>

#define SCALE_MAX 18
#define WHOLE_MAX 0x1p53 /* a double holds every integer up to this one */

/* A longer fraction may stem from a quotient, which is never exact. */
#define MONEY_PLACES 4

#define TOO_LONG                                                               \
    "a decimal has more than 15 digits, which SQLite cannot compute with; "    \
    "use a server, or whole units in a text for SQLite alone"

__extension__ typedef __int128 wide;

struct decimal {
    wide units;
    int scale;
};

struct number {
    int type; /* SQLITE_NULL, SQLITE_INTEGER or SQLITE_FLOAT */
    int64_t integer;
    double real; /* also set for an integer */
    bool too_long;
};

/* --- conversions ---------------------------------------------------------- */

static wide power(int exponent)
{
    wide result = 1;

    while (exponent-- > 0)
        result *= 10;
    return result;
}

static struct number real(double value)
{
    return (struct number){.type = SQLITE_FLOAT, .real = value};
}

static struct number whole(wide value)
{
    return value < INT64_MIN || value > INT64_MAX
               ? real((double)value)
               : (struct number){.type = SQLITE_INTEGER,
                                 .integer = (int64_t)value,
                                 .real = (double)value};
}

/* Like SQLite's operators, takes the number at the start of a text. */
static struct number number_of(sqlite3_value *value)
{
    const int type = sqlite3_value_numeric_type(value);
    const int64_t integer = sqlite3_value_int64(value);
    const double number = sqlite3_value_double(value);

    if (type == SQLITE_NULL)
        return (struct number){.type = SQLITE_NULL};
    return type != SQLITE_FLOAT && (double)integer == number ? whole(integer)
                                                             : real(number);
}

/* Finds the decimal of fewer than `limit` units that the double stands for. */
static bool decimal_of(double value, double limit, struct decimal *d)
{
    double unit = 1;

    for (int scale = 0; scale <= SCALE_MAX; scale++) {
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

static struct number nearest(struct decimal d)
{
    struct number result;

    for (; d.scale > 0 && d.units % 10 == 0; d.scale--)
        d.units /= 10;
    result = real((double)d.units / (double)power(d.scale));
    while (fabs((double)d.units) >= EXACT_UNITS && d.units % 10 == 0)
        d.units /= 10;
    result.too_long = fabs((double)d.units) >= EXACT_UNITS &&
                      d.scale <= MONEY_PLACES;
    return result;
}

static void give(sqlite3_context *context, struct number n)
{
    if (n.too_long)
        sqlite3_result_error(context, TOO_LONG, -1);
    else if (n.type == SQLITE_INTEGER)
        sqlite3_result_int64(context, n.integer);
    else if (n.type == SQLITE_FLOAT)
        sqlite3_result_double(context, n.real);
}

static void read_stored(sqlite3_context *context, int count,
                        sqlite3_value **values)
{
    const int scale = sqlite3_value_int(values[1]);
    int64_t units = sqlite3_value_int64(values[0]);
    struct number result;

    (void)count;
    if (sqlite3_value_type(values[0]) == SQLITE_NULL || scale < 0 ||
        scale > SCALE_MAX)
        return;
    result = real((double)units / (double)power(scale));
    if (fabs((double)units) >= EXACT_UNITS) {
        result = nearest((struct decimal){units, scale});
        result.too_long = nearest((struct decimal){units, 0}).too_long;
    }
    give(context, result);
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
        return sign == '/' ? a / b : a % b;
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
        return sign == '/' ? a / b : fmod(a, b);
    }
}

static struct number apply(struct number a, int sign, struct number b)
{
    struct decimal x, y;
    int scale;

    if (a.type == SQLITE_NULL || b.type == SQLITE_NULL ||
        (b.real == 0 && sign != '+' && sign != '-' && sign != '*'))
        return (struct number){.type = SQLITE_NULL};
    if (a.type == SQLITE_INTEGER && b.type == SQLITE_INTEGER)
        return whole(apply_whole(a.integer, sign, b.integer));
    if (!decimal_of(a.real, EXACT_UNITS, &x) ||
        !decimal_of(b.real, EXACT_UNITS, &y))
        return real(apply_real(a.real, sign, b.real));
    if (sign == '*')
        return nearest((struct decimal){x.units * y.units, x.scale + y.scale});
    scale = x.scale > y.scale ? x.scale : y.scale;
    x.units *= power(scale - x.scale);
    y.units *= power(scale - y.scale);
    if (sign == '/')
        return real((double)x.units / (double)y.units);
    return nearest(
        (struct decimal){apply_whole(x.units, sign, y.units), scale});
}

static void calculate(sqlite3_context *context, int count,
                      sqlite3_value **values)
{
    struct number result;

    if (count == 0)
        return;
    result = number_of(values[0]);
    for (int i = 1; i + 1 < count && !result.too_long; i += 2) {
        const unsigned char *sign = sqlite3_value_text(values[i]);

        if (sign == NULL)
            return;
        result = apply(result, *sign, number_of(values[i + 1]));
    }
    give(context, result);
}

/* Rounds half away from zero, as the servers round decimals. */
static void round_number(sqlite3_context *context, int count,
                         sqlite3_value **values)
{
    const struct number n = number_of(values[0]);
    const struct number wanted = count > 1 ? number_of(values[1]) : whole(0);
    const int places = (int)fmax(-SCALE_MAX, fmin(wanted.real, SCALE_MAX));
    const wide up = power(places), down = power(-places);
    struct decimal d;
    wide step;

    if (n.type == SQLITE_NULL || wanted.type == SQLITE_NULL)
        return;
    if (!(fabs(n.real) * (double)up < WHOLE_MAX)) {
        give(context, fabs(n.real) < WHOLE_MAX ? real(n.real) : n);
        return;
    }
    if (decimal_of(n.real, WHOLE_MAX, &d)) {
        step = power(d.scale) * down;
        d.units = (d.units * up + (d.units < 0 ? -step : step) / 2) / step;
    } else {
        d.units = llroundl(n.real * (long double)up / (long double)down);
    }
    give(context, real((double)(d.units * down) / (double)up));
}

/* --- sum and avg ---------------------------------------------------------- */

struct total {
    struct decimal exact;
    double rest, error; /* the other values, as a compensated sum */
    int64_t count, reals;
};

/* A copy, because SQLite aligns its memory to only 8 bytes. */
static void *load(sqlite3_context *context, struct total *total)
{
    void *stored = sqlite3_aggregate_context(context, sizeof(*total));

    if (stored == NULL)
        sqlite3_result_error_nomem(context);
    else
        memcpy(total, stored, sizeof(*total));
    return stored;
}

static bool add_exact(struct decimal *sum, struct decimal d, int sign)
{
    const int scale = sum->scale > d.scale ? sum->scale : d.scale;
    wide units;

    if (__builtin_mul_overflow(sum->units, power(scale - sum->scale), &units) ||
        __builtin_add_overflow(units, sign * d.units * power(scale - d.scale),
                               &units))
        return false;
    *sum = (struct decimal){units, scale};
    return true;
}

static void add_rest(struct total *total, double value)
{
    const double sum = total->rest + value;

    if (isfinite(sum))
        total->error += fabs(total->rest) >= fabs(value)
                            ? total->rest - sum + value
                            : value - sum + total->rest;
    total->rest = sum;
}

static void accumulate(sqlite3_context *context, sqlite3_value *value, int sign)
{
    const struct number n = number_of(value);
    struct decimal d = {n.integer, 0};
    struct total total;
    void *stored = load(context, &total);

    if (stored == NULL || n.type == SQLITE_NULL)
        return;
    total.count += sign;
    total.reals += n.type == SQLITE_FLOAT ? sign : 0;
    if ((n.type == SQLITE_FLOAT && !decimal_of(n.real, EXACT_UNITS, &d)) ||
        !add_exact(&total.exact, d, sign))
        add_rest(&total, sign * n.real);
    memcpy(stored, &total, sizeof(total));
}

static void enter(sqlite3_context *context, int count, sqlite3_value **values)
{
    (void)count;
    accumulate(context, values[0], 1);
}

static void leave(sqlite3_context *context, int count, sqlite3_value **values)
{
    (void)count;
    accumulate(context, values[0], -1);
}

static void give_sum(sqlite3_context *context)
{
    struct total total;
    struct number sum;

    if (load(context, &total) == NULL || total.count == 0)
        return;
    if (total.reals == 0) {
        sum = whole(total.exact.units / power(total.exact.scale));
        sum.too_long = sum.type != SQLITE_INTEGER;
    } else {
        sum = nearest(total.exact);
        sum.real = sum.real + total.rest + total.error;
    }
    give(context, sum);
}

static void give_average(sqlite3_context *context)
{
    struct total total;

    if (load(context, &total) != NULL && total.count > 0)
        give(context,
             real((double)total.exact.units /
                      (double)(power(total.exact.scale) * total.count) +
                  (total.rest + total.error) / (double)total.count));
}

int sqlite_exact_register(sqlite3 *handle)
{
    static const struct {
        const char *name;
        int count;
        void (*scalar)(sqlite3_context *, int, sqlite3_value **);
        void (*result)(sqlite3_context *);
    } all[] = {
        {EXACT_READ, 2, read_stored, NULL},
        {EXACT_CALC, -1, calculate, NULL},
        {EXACT_ROUND, 1, round_number, NULL},
        {EXACT_ROUND, 2, round_number, NULL},
        {EXACT_SUM, 1, NULL, give_sum},
        {EXACT_AVG, 1, NULL, give_average},
    };
    const int flags = SQLITE_UTF8 | SQLITE_DETERMINISTIC | SQLITE_DIRECTONLY;
    int code = SQLITE_OK;

    for (size_t i = 0; code == SQLITE_OK && i < sizeof(all) / sizeof(*all); i++)
        code = all[i].scalar != NULL
                   ? sqlite3_create_function_v2(handle, all[i].name,
                                                all[i].count, flags, NULL,
                                                all[i].scalar, NULL, NULL, NULL)
                   : sqlite3_create_window_function(
                         handle, all[i].name, all[i].count, flags, NULL, enter,
                         all[i].result, all[i].result, leave, NULL);
    return code;
}
