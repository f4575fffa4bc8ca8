#include "front/kit/trace_sql.h"

#include "base/clock.h"
#include "base/json.h"
#include "base/secrets.h"
#include "front/kit/trace_text.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

static void write_double(double number, struct buffer *out)
{
    char text[32];

    snprintf(text, sizeof(text), "%.15g", number);
    if (strtod(text, NULL) != number)
        snprintf(text, sizeof(text), "%.17g", number);
    buffer_append_string(out, text);
}

/* Escapes would hide a secret from the mask, so the mask comes first. */
static void write_text(struct sql_watch *watch, struct text text)
{
    struct buffer masked = BUFFER_EMPTY, quoted = BUFFER_EMPTY;

    json_write_string(&quoted, secrets_mask(watch->secrets, text, &masked));
    trace_text_value(NULL, buffer_text(&quoted), &watch->text);
    buffer_free(&quoted);
    buffer_free(&masked);
}

static void write_value(struct sql_watch *watch, const struct db_value *value)
{
    struct buffer *out = &watch->text;
    char time[CLOCK_TEXT_SIZE], uuid[UUID_TEXT_LEN + 1];

    switch (value->type) {
    case DB_NULL:
        buffer_append_string(out, "NULL");
        break;
    case DB_INT64:
        buffer_printf(out, "%" PRId64, value->as.integer);
        break;
    case DB_DOUBLE:
        write_double(value->as.number, out);
        break;
    case DB_BOOL:
        buffer_append_string(out, value->as.boolean ? "true" : "false");
        break;
    case DB_TEXT:
    case DB_DECIMAL:
        write_text(watch, value->as.text);
        break;
    case DB_BYTES:
        buffer_printf(out, "<%zu bytes>", value->as.text.len);
        break;
    case DB_TIMESTAMP:
        clock_format(value->as.integer, time);
        buffer_append_string(out, time);
        break;
    case DB_UUID:
        uuid_format(&value->as.uuid, uuid);
        buffer_append_string(out, uuid);
        break;
    case DB_INT64_ARRAY:
    case DB_TEXT_ARRAY:
        buffer_append_string(out, "<array>");
        break;
    }
}

/* Returns false if the line is already so long that the trace will cut it. */
static bool next_write(struct sql_watch *watch)
{
    if (watch->text.len > TRACE_TEXT_LINE_BYTES)
        return false;
    buffer_append_string(&watch->text, watch->text.len > 0 ? "; " : "");
    return true;
}

/* The statement's line breaks and indentation become single spaces. */
static void write_sql(struct sql_watch *watch, struct text sql)
{
    struct buffer masked = BUFFER_EMPTY, line = BUFFER_EMPTY;
    const struct text text = secrets_mask(watch->secrets, sql, &masked);

    for (size_t i = 0; i < text.len; i++) {
        if (isspace((unsigned char)text.data[i]))
            continue;
        if (line.len > 0 && isspace((unsigned char)text.data[i - 1]))
            buffer_append_char(&line, ' ');
        buffer_append_char(&line, text.data[i]);
    }
    trace_text_value(NULL, buffer_text(&line), &watch->text);
    buffer_free(&line);
    buffer_free(&masked);
}

static void statement(struct sql_watch *watch, struct text sql,
                      const struct db_value *params, size_t nparams,
                      const int64_t *affected)
{
    if (!next_write(watch))
        return;
    write_sql(watch, sql);
    for (size_t i = 0; i < nparams; i++) {
        buffer_append_string(&watch->text, i == 0 ? " with " : ", ");
        write_value(watch, &params[i]);
    }
    if (affected != NULL)
        buffer_printf(&watch->text, " (%" PRId64 " %s)", *affected,
                      *affected == 1 ? "row" : "rows");
}

static void write_columns(struct sql_watch *watch,
                          const struct handler_value *columns, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        buffer_printf(&watch->text, "%s%s %s ", i > 0 ? ", " : "",
                      columns[i].column, columns[i].add ? "+=" : "=");
        write_value(watch, &columns[i].value);
    }
}

static void upsert(struct sql_watch *watch, const char *table,
                   const struct handler_value *keys, size_t nkeys,
                   const struct handler_value *values, size_t nvalues)
{
    if (!next_write(watch))
        return;
    buffer_printf(&watch->text, "upsert %s (", table);
    write_columns(watch, keys, nkeys);
    buffer_append_string(&watch->text, nvalues > 0 ? ") " : ")");
    write_columns(watch, values, nvalues);
}

struct sql_watch trace_sql_watch(char *const *secrets)
{
    return (struct sql_watch){statement, upsert, secrets, BUFFER_EMPTY};
}
