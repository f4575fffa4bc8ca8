#include "json_functions.h"

#include "base/json.h"
#include "spelling.h"

#include <math.h>
#include <stdlib.h>

static struct text text_in(sqlite3_value *value)
{
    const char *data = (const char *)sqlite3_value_text(value);

    return (struct text){data, (size_t)sqlite3_value_bytes(value)};
}

static void return_text(sqlite3_context *context, struct buffer *text)
{
    /* NOLINTNEXTLINE(performance-no-int-to-ptr): SQLite's constant */
    sqlite3_result_text(context, buffer_text(text).data, (int)text->len,
                        SQLITE_TRANSIENT);
    buffer_free(text);
}

static void return_number(sqlite3_context *context, double number)
{
    if (fabs(number) < 1e15 && number == trunc(number))
        sqlite3_result_int64(context, (int64_t)number);
    else
        sqlite3_result_double(context, number);
}

/* Damaged text gives NULL, which no rule expects. */
static bool is_json(struct text text)
{
    return text.data != NULL && json_check(text, NULL, NULL) == STATUS_OK;
}

static void member(sqlite3_context *context, int count, sqlite3_value **args)
{
    const struct text json = text_in(args[0]);
    struct buffer text = BUFFER_EMPTY;
    struct json_value value;

    (void)count;
    if (!is_json(json) ||
        !json_find(json_first(json), text_in(args[1]), &value) ||
        value.kind == JSON_NULL)
        return;
    if (value.kind == JSON_NUMBER) {
        return_number(context, strtod(value.raw.data, NULL));
    } else if (value.kind == JSON_TRUE || value.kind == JSON_FALSE) {
        sqlite3_result_int(context, value.kind == JSON_TRUE);
    } else {
        if (value.kind == JSON_STRING)
            json_decode_string(value, &text);
        else
            buffer_append_text(&text, value.raw);
        return_text(context, &text);
    }
}

static void plain(sqlite3_context *context, int count, sqlite3_value **args)
{
    const struct text json = text_in(args[0]);
    struct buffer text = BUFFER_EMPTY;

    (void)count;
    if (!is_json(json))
        return;
    spelling_plain(json, &text);
    return_text(context, &text);
}

bool json_functions_add(sqlite3 *db)
{
    const int flags = SQLITE_UTF8 | SQLITE_DETERMINISTIC;

    return sqlite3_create_function(db, "member", 2, flags, NULL, member, NULL,
                                   NULL) == SQLITE_OK &&
           sqlite3_create_function(db, "plain", 1, flags, NULL, plain, NULL,
                                   NULL) == SQLITE_OK;
}
