#include "feature/copy/copy_time.h"

#include "base/clock.h"

#include <ctype.h>
#include <stdio.h>
#include <strings.h>

#define DIGITS_MAX 6   /* of a fraction */
#define HOURS_MAX  838 /* on MariaDB and MySQL */

static bool takes(struct text *rest, const char *word)
{
    const size_t len = strlen(word);

    if (rest->len < len || strncasecmp(rest->data, word, len) != 0)
        return false;
    *rest = (struct text){rest->data + len, rest->len - len};
    return true;
}

static bool takes_number(struct text *rest, int digits, int most, int *number)
{
    int count = 0;

    for (*number = 0;
         count < digits && rest->len > 0 && isdigit((unsigned char)*rest->data);
         count++, rest->len--)
        *number = *number * 10 + (*rest->data++ - '0');
    return count > 0 && *number <= most;
}

/* Leaves `rest` unchanged unless it starts with a date. */
static bool takes_date(struct text *rest, int date[3])
{
    struct text at = *rest;

    if (!takes_number(&at, 4, 9999, &date[0]) || at.len + 4 != rest->len ||
        !takes(&at, "-") || !takes_number(&at, 2, 12, &date[1]) ||
        !takes(&at, "-") || !takes_number(&at, 2, 31, &date[2]))
        return false;
    *rest = at;
    return true;
}

/* A server that rounds does so for the seventh digit, and again for the column.
 */
static int64_t take_fraction(struct text *rest, bool cuts)
{
    int64_t us = 0, unit = CLOCK_SECOND;
    int digit;

    for (int count = 0; takes_number(rest, 1, 9, &digit); count++) {
        unit /= 10;
        us += digit * unit + (count == DIGITS_MAX && digit >= 5 && !cuts);
    }
    return us;
}

static bool takes_clock(struct text *rest, bool cuts, int64_t *us)
{
    int hours, minutes, seconds = 0;
    bool is_late;

    *us = 0;
    if (!takes_number(rest, 3, HOURS_MAX, &hours) || !takes(rest, ":") ||
        !takes_number(rest, 2, 59, &minutes))
        return false;
    if (takes(rest, ":")) {
        if (!takes_number(rest, 2, 59, &seconds))
            return false;
        if (takes(rest, "."))
            *us = take_fraction(rest, cuts);
    }
    (void)takes(rest, " ");
    is_late = takes(rest, "pm");
    if (is_late || takes(rest, "am")) {
        if (hours > 12)
            return false;
        hours = hours % 12 + (is_late ? 12 : 0);
    }
    *us += ((hours * 60 + minutes) * 60 + seconds) * CLOCK_SECOND;
    return true;
}

/* Writes the offset as PostgreSQL does. The host's sessions are in UTC. */
static bool takes_zone(struct text *rest, char out[16])
{
    const bool is_west = takes(rest, "-");
    int hours = 0, minutes = 0;

    if (is_west || takes(rest, "+")) {
        if (!takes_number(rest, 2, 15, &hours) ||
            ((takes(rest, ":") || rest->len > 0) &&
             !takes_number(rest, 2, 59, &minutes)))
            return false;
    } else {
        (void)takes(rest, "z");
    }
    (void)snprintf(out, 16, "%c%02d:%02d",
                   is_west && hours + minutes > 0 ? '-' : '+', hours % 100,
                   minutes % 100);
    if (minutes == 0)
        out[3] = '\0';
    return rest->len == 0;
}

static void print_clock(bool is_negative, int64_t us, const char *zone,
                        char out[COPY_TIME_SIZE])
{
    const int seconds = (int)(us / CLOCK_SECOND);
    int len = snprintf(out, COPY_TIME_SIZE, "%s%02d:%02d:%02d.%06d",
                       is_negative && us > 0 ? "-" : "", seconds / 3600,
                       seconds / 60 % 60, seconds % 60,
                       (int)(us % CLOCK_SECOND));

    while (out[len - 1] == '0')
        len--;
    len -= out[len - 1] == '.';
    (void)snprintf(out + len, (size_t)(COPY_TIME_SIZE - len), "%s", zone);
}

bool copy_time_spell(const struct copy_limit *limit, struct text text,
                     char out[COPY_TIME_SIZE])
{
    int date[3] = {0};
    const bool has_date = takes_date(&text, date);
    const bool has_clock = !has_date || takes(&text, "t") || takes(&text, " ");
    const bool is_negative = !has_date && takes(&text, "-");
    char zone[16] = "";
    int64_t us = 0;

    if (has_clock
            ? !takes_clock(&text, limit->cuts, &us) || !takes_zone(&text, zone)
            : text.len > 0)
        return false;
    if (limit->kind == COPY_DAY) {
        if (has_date)
            (void)snprintf(out, COPY_TIME_SIZE, "%04d-%02d-%02d", date[0],
                           date[1], date[2]);
        return has_date;
    }
    (void)copy_limit_round_time(limit, &us);
    print_clock(is_negative, us, limit->has_zone ? zone : "", out);
    return has_clock && us < (HOURS_MAX + 1) * 3600 * CLOCK_SECOND;
}

bool copy_time_same(struct text text, const char *spelled)
{
    bool in_fraction = false;

    for (const char *at = text.data; at < text_end(text); at++) {
        in_fraction = *at == '.' ||
                      (in_fraction && isdigit((unsigned char)*at));
        if (*at == *spelled && *spelled != '\0')
            spelled++;
        else if (!in_fraction || (*at != '0' && *at != '.'))
            return false;
    }
    return *spelled == '\0';
}
