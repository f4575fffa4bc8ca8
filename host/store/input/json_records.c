#include "store/input/json_records.h"

#include "base/encoding.h"
#include "base/json.h"
#include "base/json_scan.h"

#include <inttypes.h>

static bool is_line_end(int c)
{
    return c == '\n' || c == '\r' || c == TEXT_STREAM_END;
}

static bool is_space(int c)
{
    return c == ' ' || c == '\t' || c == '\n' || c == '\r';
}

/* Skips white space and byte order marks, which occur inside concatenated
 * files. Returns the next byte. */
static int skip_space(struct text_stream *stream)
{
    for (;;) {
        size_t at = 0;
        int c;

        while ((c = text_stream_peek(stream, at)) == ' ' || c == '\t')
            at++;
        text_stream_consume(stream, at + is_space(c));
        if (c == TEXT_STREAM_END ||
            (!is_space(c) && !text_stream_accept(stream, ENCODING_BOM)))
            return c;
    }
}

/* Scans from `at`, just after an opening quote, to the closing quote or the end
 * of the line. */
static size_t string_end(struct text_stream *stream, size_t at)
{
    for (;; at++) {
        const char *start = stream->window.data;
        int c;

        at = (size_t)(json_scan_special(start + at, text_end(stream->window)) -
                      start);
        c = text_stream_peek(stream, at);
        if (c == '"' || is_line_end(c) ||
            (c == '\\' && is_line_end(text_stream_peek(stream, ++at))))
            return at;
    }
}

/* Finds the end of a value without validating it; json_check does that. Outside
 * an array, the rest of the last line is included, so trailing text makes the
 * value invalid. */
static size_t value_length(struct text_stream *stream, bool in_array)
{
    int64_t depth = 0;
    int previous = ',';

    for (size_t at = 0;; at++) {
        int c = text_stream_peek(stream, at);

        if (c == TEXT_STREAM_END ||
            (depth <= 0 &&
             (is_line_end(c) || (in_array && (c == ',' || c == ']')))))
            return at;
        if (c == '"') {
            at = string_end(stream, at + 1);
            if (text_stream_peek(stream, at) != '"')
                return at;
        } else if (c == '{' || c == '[') {
            /* A bracket cannot start here, so the previous line was truncated.
             * End the value without waiting for more input. */
            if (previous != ',' && previous != ':' && previous != '[')
                return at + !is_line_end(text_stream_peek(stream, at - 1));
            depth++;
        } else if (c == '}' || c == ']') {
            depth--;
        }
        if (!is_space(c))
            previous = c;
    }
}

static struct text compact(struct text json, struct buffer *out)
{
    bool in_string = false;

    buffer_clear(out);
    for (size_t i = 0; i < json.len; i++) {
        char c = json.data[i];

        if (in_string || !is_space(c))
            buffer_append_char(out, c);
        if (c == '\\')
            buffer_append_char(out, json.data[++i]);
        else if (c == '"')
            in_string = !in_string;
    }
    return buffer_text(out);
}

static bool contains(struct text text, char c)
{
    return memchr(text.data, c, text.len) != NULL;
}

/* Names a construct that other tools write but JSON lacks, or returns NULL. */
static const char *foreign_syntax(struct text rest, bool after_comma)
{
    static const struct {
        const char *start, *name;
    } known[] = {
        {"NaN", "NaN"},
        {"Infinity", "Infinity"},
        {"//", "comments"},
        {"/*", "comments"},
        {"#", "comments"},
        {"'", "single quotes"},
        {"```", "Markdown fences"},
    };

    if (after_comma && rest.len > 0 &&
        (rest.data[0] == '}' || rest.data[0] == ']'))
        return "trailing commas";
    for (size_t i = 0; i < sizeof(known) / sizeof(known[0]); i++)
        if (rest.len >= strlen(known[i].start) &&
            memcmp(rest.data, known[i].start, strlen(known[i].start)) == 0)
            return known[i].name;
    return NULL;
}

/* Improves the message of json_check, and names the line of the fault. */
static enum status explain(struct text_stream *stream,
                           struct text_record *record, size_t offset,
                           struct diag *diag)
{
    struct text json = record->json;
    int64_t first = record->line;
    bool object = json.len > 0 && json.data[0] == '{';
    size_t before = offset;
    const char *foreign;

    text_stream_consume(stream, offset);
    record->line = stream->line;
    if (json.len >= 2 && (memcmp(json.data, "\xff\xfe", 2) == 0 ||
                          memcmp(json.data, "\xfe\xff", 2) == 0))
        return diag_set(diag, STATUS_INVALID,
                        "starts with the byte order mark of UTF-16, but "
                        "earlier lines are UTF-8; use one encoding per file");
    if (offset < json.len && json.data[offset] == '\0')
        return diag_set(diag, STATUS_INVALID, "NUL byte at offset %zu", offset);
    if (object && offset == json.len)
        diag_set(diag, STATUS_INVALID, "the line ends before its object does");
    while (before > 0 && is_space(json.data[before - 1]))
        before--;
    foreign = foreign_syntax(stream->window,
                             json.len == 0 ||
                                 (before > 0 && json.data[before - 1] == ','));
    if (foreign != NULL)
        diag_append(diag, "; JSON does not allow %s", foreign);
    if (record->line > first)
        diag_append(diag, " (the record starts on line %" PRId64 ")", first);
    if (first == 1 && !object && foreign == NULL &&
        (contains(json, ',') || contains(json, ';') || contains(json, '\t')))
        diag_append(diag, "; for CSV, use --format csv");
    return diag_wrap(diag, "not JSON");
}

/* Consumes array punctuation up to the next value. Returns false if an item is
 * followed by neither "," nor "]". */
static bool find_value(struct json_records *records, struct text_stream *stream)
{
    for (;;) {
        int c = skip_space(stream);

        if (c == (records->array_line == 0 ? '[' : ']')) {
            records->array_line = c == '[' ? stream->line : 0;
            records->after_item = false;
            records->had_array = true;
            text_stream_consume(stream, 1);
            continue;
        }
        if (!records->after_item)
            return true;
        if (!text_stream_accept(stream, ","))
            return false;
        skip_space(stream);
        return true;
    }
}

enum status json_records_next(struct json_records *records,
                              struct text_stream *stream,
                              struct text_record *record, struct diag *diag)
{
    bool separated = find_value(records, stream);
    bool in_array = records->array_line > 0;
    bool ended = text_stream_peek(stream, 0) == TEXT_STREAM_END;
    size_t offset, len = value_length(stream, in_array);
    enum status status = text_stream_status(stream, diag);

    *record = (struct text_record){.line = stream->line};
    if (status != STATUS_OK || (ended && !in_array))
        return status;
    if (ended || !separated)
        return diag_set(
            diag, STATUS_INVALID,
            "not JSON: %s in the array that starts on line %" PRId64,
            ended ? "the input ends" : "expected ',' or ']'",
            records->array_line);
    while (len > 0 && is_space(stream->window.data[len - 1]))
        len--;
    record->json = (struct text){stream->window.data, len};
    if (json_check_envelope(record->json, &offset, diag) != STATUS_OK)
        return explain(stream, record, offset, diag);
    text_stream_consume(stream, len);
    record->last_line = stream->line;
    if (record->last_line > record->line)
        record->json = compact(record->json, &records->compact);
    records->after_item = in_array;
    return STATUS_OK;
}

void json_records_free(struct json_records *records)
{
    buffer_free(&records->compact);
}
