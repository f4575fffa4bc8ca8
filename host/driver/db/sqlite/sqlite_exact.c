#include "driver/db/sqlite/sqlite_exact.h"

#include "base/memory.h"
#include "driver/db/exact.h"
#include "driver/db/sqlite/sqlite_number.h"

#include <math.h>

#define TOO_LONG                                                               \
    "a decimal has more than 15 digits, which SQLite cannot compute with; "    \
    "use a server, or whole units in a text for SQLite alone"

/* The user data of a function. A connection has a strict and a lenient one. */
struct mode {
    bool is_strict;
    int64_t losses;
};

static void give(sqlite3_context *context, struct sqlite_number n)
{
    struct mode *mode = sqlite3_user_data(context);

    mode->losses += n.lost;
    if (n.too_long && mode->is_strict)
        sqlite3_result_error(context, TOO_LONG, -1);
    else if (n.type == SQLITE_INTEGER)
        sqlite3_result_int64(context, n.integer);
    else if (n.type == SQLITE_FLOAT)
        sqlite3_result_double(context, n.real);
}

static void count_losses(sqlite3_context *context, int count,
                         sqlite3_value **values)
{
    const struct mode *modes = sqlite3_user_data(context);

    (void)count;
    (void)values;
    sqlite3_result_int64(context, modes[0].losses + modes[1].losses);
}

/* --- conversions ---------------------------------------------------------- */

/* Returns a value that is no number unchanged, as SQLite's affinity does. */
static bool passes(sqlite3_context *context, sqlite3_value *value)
{
    const int type = sqlite3_value_type(value);
    struct exact_digits digits;

    if (type == SQLITE_INTEGER || type == SQLITE_FLOAT ||
        (type == SQLITE_TEXT &&
         exact_scan(text_of((const char *)sqlite3_value_text(value)), &digits)))
        return false;
    sqlite3_result_value(context, value);
    return true;
}

static int scale_of(sqlite3_value *value)
{
    return (int)fmax(0, fmin(sqlite3_value_double(value), EXACT_SCALE_MAX));
}

static void read_stored(sqlite3_context *context, int count,
                        sqlite3_value **values)
{
    (void)count;
    give(context,
         sqlite_number_read(sqlite_number_of(values[0]), scale_of(values[1])));
}

static void to_stored(sqlite3_context *context, int count,
                      sqlite3_value **values)
{
    (void)count;
    if (!passes(context, values[0]))
        give(context, sqlite_number_stored(values[0], scale_of(values[1])));
}

static void to_number(sqlite3_context *context, int count,
                      sqlite3_value **values)
{
    (void)count;
    if (!passes(context, values[0]))
        give(context, sqlite_number_parsed(values[0]));
}

static void to_next(sqlite3_context *context, int count, sqlite3_value **values)
{
    (void)count;
    if (sqlite3_value_type(values[0]) != SQLITE_FLOAT)
        sqlite3_result_value(context, values[0]);
    else
        sqlite3_result_double(
            context,
            nextafter(sqlite3_value_double(values[0]),
                      copysign(HUGE_VAL, sqlite3_value_double(values[1]))));
}

static void to_text(sqlite3_context *context, int count, sqlite3_value **values)
{
    const int type = sqlite3_value_type(values[0]);
    struct buffer text = BUFFER_EMPTY;

    (void)count;
    if (type == SQLITE_INTEGER)
        buffer_printf(&text, "%lld", sqlite3_value_int64(values[0]));
    else if (type == SQLITE_FLOAT && isfinite(sqlite3_value_double(values[0])))
        exact_print(sqlite3_value_double(values[0]), &text);
    if (text.len > 0)
        sqlite3_result_text(context, text.data, -1, SQLITE_TRANSIENT);
    else
        sqlite3_result_value(context, values[0]);
    buffer_free(&text);
}

static int compare_sizes(struct exact_digits a, struct exact_digits b)
{
    if (a.point != b.point)
        return a.point < b.point ? -1 : 1;
    for (long i = 0; i < a.count && i < b.count; i++, a.first++, b.first++) {
        a.first += *a.first == '.';
        b.first += *b.first == '.';
        if (*a.first != *b.first)
            return *a.first - *b.first;
    }
    return (a.count > b.count) - (a.count < b.count);
}

/* Other texts follow the numbers. */
static int collate(void *unused, int left_len, const void *left, int right_len,
                   const void *right)
{
    const struct text a = {left, (size_t)left_len},
                      b = {right, (size_t)right_len};
    struct exact_digits x, y;
    const bool is_x = exact_scan(a, &x), is_y = exact_scan(b, &y);

    (void)unused;
    if (!is_x || !is_y)
        return is_x == is_y ? text_compare(a, b) : is_y - is_x;
    return x.sign != y.sign ? x.sign - y.sign : x.sign * compare_sizes(x, y);
}

/* --- operators ------------------------------------------------------------ */

static void calculate(sqlite3_context *context, int count,
                      sqlite3_value **values)
{
    struct sqlite_number result;

    if (count == 0)
        return;
    result = sqlite_number_of(values[0]);
    for (int i = 1; i + 1 < count; i += 2) {
        const unsigned char *sign = sqlite3_value_text(values[i]);

        if (sign == NULL)
            return;
        result = sqlite_number_apply(result, *sign,
                                     sqlite_number_of(values[i + 1]));
    }
    give(context, result);
}

static void round_number(sqlite3_context *context, int count,
                         sqlite3_value **values)
{
    if (count == 1 || sqlite3_value_type(values[1]) != SQLITE_NULL)
        give(context, sqlite_number_round(
                          sqlite_number_of(values[0]),
                          count == 1 ? 0 : sqlite3_value_double(values[1])));
}

/* SQLite's own cast makes an integer of '8.00', but not of 8.0. */
static void cast_number(sqlite3_context *context, int count,
                        sqlite3_value **values)
{
    const bool is_real = sqlite3_value_type(values[0]) == SQLITE_FLOAT;
    struct sqlite_number n = sqlite_number_of(values[0]);

    (void)count;
    if (n.type == SQLITE_FLOAT)
        n = sqlite_number_round(n, scale_of(values[1]));
    if (n.type == SQLITE_FLOAT && !is_real && fabs(n.real) < EXACT_UNITS &&
        n.real == rint(n.real)) {
        n.type = SQLITE_INTEGER;
        n.integer = (int64_t)n.real;
    }
    give(context, n);
}

/* --- sum and avg ---------------------------------------------------------- */

/* A copy, because SQLite aligns its memory to only 8 bytes. */
static void *load(sqlite3_context *context, struct sqlite_total *total)
{
    void *stored = sqlite3_aggregate_context(context, sizeof(*total));

    if (stored == NULL)
        sqlite3_result_error_nomem(context);
    else
        memcpy(total, stored, sizeof(*total));
    return stored;
}

static void accumulate(sqlite3_context *context, sqlite3_value *value, int sign)
{
    const struct sqlite_number n = sqlite_number_of(value);
    struct sqlite_total total;
    void *stored = load(context, &total);

    if (stored == NULL || n.type == SQLITE_NULL)
        return;
    sqlite_number_add(&total, n, sign);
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
    struct sqlite_total total;

    if (load(context, &total) != NULL && total.count > 0)
        give(context, sqlite_number_sum(&total));
}

static void give_average(sqlite3_context *context)
{
    struct sqlite_total total;

    if (load(context, &total) != NULL && total.count > 0)
        give(context, sqlite_number_average(&total));
}

int sqlite_exact_register(sqlite3 *handle)
{
    static const struct {
        const char *name;
        int count;
        bool is_strict;
        void (*scalar)(sqlite3_context *, int, sqlite3_value **);
        void (*result)(sqlite3_context *);
    } all[] = {
        {EXACT_READ, 2, true, read_stored, NULL},
        {EXACT_READ EXACT_LENIENT, 2, false, read_stored, NULL},
        {EXACT_CALC, -1, true, calculate, NULL},
        {EXACT_CALC EXACT_LENIENT, -1, false, calculate, NULL},
        {EXACT_SUM, 1, true, NULL, give_sum},
        {EXACT_SUM EXACT_LENIENT, 1, false, NULL, give_sum},
        {EXACT_AVG, 1, false, NULL, give_average},
        {EXACT_ROUND, 1, false, round_number, NULL},
        {EXACT_ROUND, 2, false, round_number, NULL},
        {EXACT_CAST, 2, false, cast_number, NULL},
        {EXACT_NUMBER, 1, false, to_number, NULL},
        {EXACT_STORED, 2, false, to_stored, NULL},
        {EXACT_NEXT, 2, false, to_next, NULL},
        {EXACT_TEXT, 1, false, to_text, NULL},
    };
    const int flags = SQLITE_UTF8 | SQLITE_DETERMINISTIC | SQLITE_DIRECTONLY;
    struct mode *modes = mem_alloc(2 * sizeof(*modes));
    int code;

    modes[true].is_strict = true;
    /* SQLite owns `modes` from here on, even after a failure. */
    code = sqlite3_create_function_v2(handle, EXACT_LOSSES, 0,
                                      SQLITE_UTF8 | SQLITE_DIRECTONLY, modes,
                                      count_losses, NULL, NULL, mem_free);
    for (size_t i = 0; code == SQLITE_OK && i < sizeof(all) / sizeof(*all);
         i++) {
        struct mode *mode = &modes[all[i].is_strict];

        code = all[i].scalar != NULL
                   ? sqlite3_create_function_v2(handle, all[i].name,
                                                all[i].count, flags, mode,
                                                all[i].scalar, NULL, NULL, NULL)
                   : sqlite3_create_window_function(
                         handle, all[i].name, all[i].count, flags, mode, enter,
                         all[i].result, all[i].result, leave, NULL);
    }
    return code == SQLITE_OK
               ? sqlite3_create_collation_v2(handle, EXACT_COLLATION,
                                             SQLITE_UTF8, NULL, collate, NULL)
               : code;
}
