#include "feature/copy/copy_limit.h"

#include "base/clock.h"
#include "driver/db/catalog.h"
#include "feature/copy/copy_time.h"
#include "sql_statements.h"

#include <float.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>

#define DIGITS "0123456789"

struct reading {
    struct arena *arena;
    struct copy_server *server;
};

static enum status take_server(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    const struct reading *r = arg;

    (void)diag;
    *r->server = (struct copy_server){
        .single = arena_string(r->arena, db_get_text(row, 0)),
        .time_digits = (int)db_get_int64(row, 1),
        .rounds_times = db_get_int64(row, 2) != 0,
        .rounds_integers = db_get_int64(row, 3) != 0};
    return STATUS_OK;
}

enum status copy_limit_server(struct db *db, struct arena *arena,
                              struct copy_server *server, struct diag *diag)
{
    const struct text text = catalog_raw(db_dialect(db), SQL_COPY_ROUNDING);
    struct db_sql sql;

    if (text.data == NULL)
        return STATUS_OK;
    sql = db_sql_make(text, DB_HOST);
    return db_rows_each(db, DB_BIND(&sql), take_server,
                        &(struct reading){arena, server}, diag);
}

static bool starts(const char *declared, const char *start)
{
    return strncasecmp(declared, start, strlen(start)) == 0;
}

static int number_after(const char *declared, char sign, int otherwise)
{
    const char *at = strchr(declared, sign);

    return at != NULL ? (int)strtol(at + 1, NULL, 10) : otherwise;
}

struct copy_limit copy_limit_of(const struct copy_server *server,
                                const char *declared)
{
    struct copy_limit limit = {.size = number_after(declared, '(', 0),
                               .scale = number_after(declared, ',', 0)};

    if (server->single == NULL || strchr(declared, '[') != NULL)
        return limit;
    if (limit.size > 0 &&
        (starts(declared, "varchar") || starts(declared, "char"))) {
        limit.kind = COPY_CHARACTERS;
    } else if (starts(declared, "decimal") || starts(declared, "numeric")) {
        if (limit.size > 0 && limit.scale >= 0 && limit.scale <= limit.size)
            limit.kind = COPY_DIGITS;
    } else if (strcasecmp(declared, server->single) == 0) {
        limit.kind = COPY_SINGLE;
    } else if (starts(declared, "time") || starts(declared, "datetime")) {
        limit.kind = starts(declared, "timestamp") ||
                             starts(declared, "datetime")
                         ? COPY_SECONDS
                         : COPY_CLOCK;
        limit.has_zone = starts(declared, "timetz") ||
                         strcasestr(declared, "with time zone") != NULL;
        limit.scale = number_after(declared, '(', server->time_digits);
        limit.cuts = !server->rounds_times;
    } else if (strcasecmp(declared, "date") == 0) {
        limit.kind = COPY_DAY;
    } else if (server->rounds_integers && strcasestr(declared, "int") != NULL) {
        limit.kind = COPY_WHOLE;
    }
    return limit;
}

/* The servers round the shortest text of a double, so 2.675 becomes 2.68
 * although its binary value is lower. */
static struct text shortest_text(double number, struct arena *arena)
{
    char text[DBL_MAX_10_EXP + 64];
    int places = 0;

    do
        (void)snprintf(text, sizeof(text), "%.*f", places++, number);
    while (strtod(text, NULL) != number);
    return arena_copy(arena, text_of(text));
}

/* Rounds half away from zero. */
static bool round_digits(struct text text, int scale, struct db_value *value,
                         struct arena *arena)
{
    const bool negative = text.data[0] == '-';
    const char *start = text.data + negative,
               *point = start + strspn(start, DIGITS);
    const size_t places = *point == '.' ? strspn(point + 1, DIGITS) : 0;
    const char *rest = point + (places > (size_t)scale ? 1 + scale : 0);
    const size_t kept = (size_t)(rest - start) - (scale == 0);
    bool carry = *rest >= '5';
    char *out;

    if (rest == point || point[1 + places] != '\0' ||
        rest[strspn(rest, "0")] == '\0')
        return false;
    /* Leaves room for a sign and a carry. */
    out = (char *)arena_alloc_zero(arena, kept + 3) + 1;
    out[0] = '0';
    memcpy(out + 1, start, kept);
    for (size_t i = kept; carry; i--)
        if (out[i] != '.') {
            carry = out[i] == '9';
            out[i] = (char)(carry ? '0' : out[i] + 1);
        }
    out += out[0] == '0' && point > start;
    if (negative && out[strspn(out, "0.")] != '\0')
        *--out = '-';
    *value = db_string(out);
    return true;
}

/* Only 15 digits of a double count, so the others are no reason to round. */
static bool round_double(double number, int scale, struct db_value *value,
                         struct arena *arena)
{
    struct db_value unused;
    char text[32];

    (void)snprintf(text, sizeof(text), "%.14e", number);
    return round_digits(shortest_text(strtod(text, NULL), arena), scale,
                        &unused, arena) &&
           round_digits(shortest_text(number, arena), scale, value, arena);
}

/* 0.1 counts as unchanged, because the server shows its float as 0.1. */
static bool round_single(double *number)
{
    const double given = *number;
    char text[32];
    int digits = 0;

    if (fabs(given) > FLT_MAX)
        return false;
    *number = (float)given;
    do
        (void)snprintf(text, sizeof(text), "%.*g", ++digits, *number);
    while (strtof(text, NULL) != (float)given);
    return *number != given && strtod(text, NULL) != given;
}

bool copy_limit_round_time(const struct copy_limit *limit, int64_t *us)
{
    int64_t unit = CLOCK_SECOND, rest;

    for (int i = 0; i < limit->scale && unit > 1; i++)
        unit /= 10;
    rest = (*us % unit + unit) % unit;
    *us += !limit->cuts && 2 * rest >= unit ? unit - rest : -rest;
    return rest != 0;
}

static bool respell(const struct copy_limit *limit, struct db_value *value,
                    struct arena *arena)
{
    char spelled[COPY_TIME_SIZE];
    bool is_same;

    if (!copy_time_spell(limit, value->as.text, spelled))
        return false;
    /* A date loses its time without a flag. */
    is_same = limit->kind == COPY_DAY
                  ? strncmp(value->as.text.data, spelled, strlen(spelled)) == 0
                  : copy_time_same(value->as.text, spelled);
    value->as.text = arena_copy(arena, text_of(spelled));
    return !is_same;
}

bool copy_limit_round(const struct copy_limit *limit, struct db_value *value,
                      struct arena *arena)
{
    double number;

    if (limit->kind == COPY_SECONDS && value->type == DB_TIMESTAMP)
        return copy_limit_round_time(limit, &value->as.integer);
    if ((limit->kind == COPY_CLOCK || limit->kind == COPY_DAY) &&
        value->type == DB_TEXT)
        return respell(limit, value, arena);
    if (limit->kind == COPY_DIGITS && value->type == DB_TEXT)
        return round_digits(value->as.text, limit->scale, value, arena);
    if (value->type != DB_DOUBLE || !isfinite(value->as.number))
        return false;
    number = value->as.number;
    if (limit->kind == COPY_DIGITS)
        return round_double(number, limit->scale, value, arena);
    if (limit->kind == COPY_WHOLE && number != rint(number)) {
        *value = db_integer((int64_t)rint(number));
        return true;
    }
    return limit->kind == COPY_SINGLE && round_single(&value->as.number);
}

bool copy_limit_exceeds(const struct copy_limit *limit,
                        const struct db_value *value)
{
    struct text text = value->as.text;
    char spelled[COPY_TIME_SIZE];

    if (value->type != DB_TEXT)
        return false;
    if (limit->kind == COPY_CLOCK)
        return !copy_time_spell(limit, text, spelled);
    if (limit->kind == COPY_DIGITS) {
        char *end;

        (void)strtod(text.data, &end);
        return end == text.data || *end != '\0' ||
               strspn(text.data + strspn(text.data, "-0"), DIGITS) >
                   (size_t)(limit->size - limit->scale);
    }
    while (text.len > 0 && text.data[text.len - 1] == ' ')
        text.len--;
    return limit->kind == COPY_CHARACTERS && text.len > (size_t)limit->size &&
           text_utf8_length(text) > (size_t)limit->size;
}
