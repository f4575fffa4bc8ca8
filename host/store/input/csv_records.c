#include "store/input/csv_records.h"

#include "base/encoding.h"
#include "base/json.h"
#include "base/map.h"

#include <inttypes.h>

#define COLUMNS_MAX 16384 /* the column limit of a spreadsheet */

/* The position within one row. */
struct scan {
    struct csv_records *csv;
    struct text_stream *stream;
    size_t at;
    char delimiter; /* the first delimiter in the row */
    bool mixed;     /* the row also has a different delimiter */
    size_t padded;  /* number of delimiters followed by a space */
};

static int peek(const struct scan *s)
{
    return text_stream_peek(s->stream, s->at);
}

static bool is_row_end(int c)
{
    return c == '\n' || c == '\r' || c == TEXT_STREAM_END;
}

static bool at_cell_end(const struct scan *s)
{
    int c = peek(s);

    if (is_row_end(c))
        return true;
    return s->csv->delimiter != 0 ? c == (unsigned char)s->csv->delimiter
                                  : c == ',' || c == ';' || c == '\t';
}

static void skip_spaces(struct scan *s)
{
    while (peek(s) == ' ' && !at_cell_end(s))
        s->at++;
}

static struct text trim(struct text text)
{
    while (text.len > 0 && text.data[text.len - 1] == ' ')
        text.len--;
    for (; text.len > 0 && text.data[0] == ' '; text.len--)
        text.data++;
    return text;
}

/* Reads one cell. Returns an error message, or NULL on success. */
static const char *read_cell(struct scan *s, struct text *cell)
{
    struct buffer *out = &s->csv->scratch;
    size_t start = s->at;

    skip_spaces(s);
    if (peek(s) != '"') {
        while (!at_cell_end(s))
            s->at++;
        *cell = (struct text){s->stream->window.data + start, s->at - start};
        if (s->csv->padded)
            *cell = trim(*cell);
        return NULL;
    }
    buffer_clear(out);
    for (s->at++;; s->at++) {
        int c = peek(s);

        if (c == TEXT_STREAM_END)
            return "has no closing quote";
        if (c == '"' && text_stream_peek(s->stream, ++s->at) != '"')
            break;
        buffer_append_char(out, (char)c);
    }
    *cell = buffer_text(out);
    skip_spaces(s);
    return at_cell_end(s) ? NULL
                          : "has text after its closing quote; write a quote "
                            "inside a cell as \"\"";
}

static enum status read_row(struct scan *s, struct csv_row *row,
                            struct diag *diag)
{
    for (;;) {
        struct text cell = TEXT_NONE;
        const char *fault = read_cell(s, &cell);
        enum status status = text_stream_status(s->stream, diag);

        if (status == STATUS_INVALID && fault != NULL)
            return diag_wrap(diag, "column %zu %s", row->count + 1, fault);
        if (status != STATUS_OK)
            return status;
        if (!text_utf8_valid(cell))
            fault = "is not valid UTF-8; convert the file, for example with "
                    "`iconv -f WINDOWS-1252 -t UTF-8`";
        if (row->count == COLUMNS_MAX)
            fault = "exceeds the limit on columns";
        if (fault != NULL)
            return diag_set(diag, STATUS_INVALID, "column %zu %s",
                            row->count + 1, fault);
        row->cells = arena_grow(&row->arena, row->cells, row->count,
                                sizeof(*row->cells));
        row->cells[row->count++] = arena_copy(&row->arena, cell);
        if (is_row_end(peek(s)))
            return STATUS_OK;
        if (row->count == 1)
            s->delimiter = (char)peek(s);
        s->mixed |= s->delimiter != (char)peek(s);
        s->at++;
        s->padded += peek(s) == ' ';
    }
}

static bool is_blank(const struct csv_row *row)
{
    for (size_t i = 0; i < row->count; i++)
        if (strspn(row->cells[i].data, " \t") < row->cells[i].len)
            return false;
    return true;
}

/* Reads the next row that is not blank. At the end of the input, the row has no
 * cells. */
static enum status next_row(struct scan *s, struct csv_row *row,
                            struct diag *diag)
{
    enum status status;

    do {
        *s = (struct scan){.csv = s->csv, .stream = s->stream};
        while (text_stream_accept(s->stream, "\n") ||
               text_stream_accept(s->stream, "\r") ||
               text_stream_accept(s->stream, ENCODING_BOM))
            continue;
        arena_reset(&row->arena);
        *row = (struct csv_row){.arena = row->arena, .line = s->stream->line};
        if (peek(s) == TEXT_STREAM_END)
            return text_stream_status(s->stream, diag);
        status = read_row(s, row, diag);
        text_stream_consume(s->stream, s->at);
    } while (status == STATUS_OK && is_blank(row));
    return status;
}

static enum status check_names(struct csv_row *header, struct diag *diag)
{
    struct map seen = MAP_EMPTY;
    enum status status = STATUS_OK;

    for (size_t i = 0; i < header->count && status == STATUS_OK; i++) {
        bool added;

        header->cells[i] = trim(header->cells[i]);
        map_put(&seen, header->cells[i], 0, &added);
        if (!added && header->cells[i].len > 0)
            status = diag_set(diag, STATUS_INVALID,
                              "the header has two columns named \"%.*s\"",
                              TEXT_ARGS(header->cells[i]));
    }
    map_free(&seen);
    while (header->count > 0 && header->cells[header->count - 1].len == 0)
        header->count--;
    return status;
}

static enum status read_header(struct scan *s, struct diag *diag)
{
    struct csv_records *csv = s->csv;
    enum status status;

    /* Excel states the delimiter in a first line such as "sep=;". */
    if (text_stream_accept(s->stream, "sep=") && !is_row_end(peek(s))) {
        if (csv->delimiter == 0)
            csv->delimiter = (char)peek(s);
        text_stream_consume(s->stream, 1);
    }
    status = next_row(s, &csv->header, diag);
    if (status != STATUS_OK)
        return status;
    if (s->mixed)
        return diag_set(diag, STATUS_INVALID,
                        "the delimiter is ambiguous: the header has more than "
                        "one of comma, semicolon and tab; use --delimiter");
    if (csv->delimiter == 0)
        csv->delimiter = s->delimiter;
    csv->padded = s->padded > 0 && s->padded + 1 == csv->header.count;
    return check_names(&csv->header, diag);
}

/* Whether the row repeats the header, as happens in concatenated exports. */
static bool repeats_header(const struct csv_records *csv)
{
    if (csv->header.count < 2 || csv->row.count < csv->header.count)
        return false;
    for (size_t i = 0; i < csv->header.count; i++)
        if (!text_equal(trim(csv->row.cells[i]), csv->header.cells[i]))
            return false;
    return true;
}

static enum status write_object(struct csv_records *csv, struct diag *diag)
{
    const struct csv_row *header = &csv->header, *row = &csv->row;
    struct buffer *out = &csv->scratch;
    size_t count = row->count;

    while (count > header->count && trim(row->cells[count - 1]).len == 0)
        count--;
    if (count != header->count)
        return diag_set(
            diag, STATUS_INVALID,
            "the row has %zu cell%s, but the header on line %" PRId64
            " has %zu; quote cells that contain the delimiter, and "
            "remove titles and footers",
            row->count, row->count == 1 ? "" : "s", header->line,
            header->count);
    buffer_clear(out);
    for (size_t i = 0; i < count; i++) {
        if (header->cells[i].len == 0 && row->cells[i].len == 0)
            continue;
        /* pandas and R leave their first column, the index, unnamed */
        if (header->cells[i].len == 0 && i > 0)
            return diag_set(diag, STATUS_INVALID,
                            "column %zu has a value, but no name in the header "
                            "on line %" PRId64,
                            i + 1, header->line);
        buffer_append_char(out, out->len == 0 ? '{' : ',');
        json_write_string(out, header->cells[i]);
        buffer_append_char(out, ':');
        json_write_string(out, row->cells[i]);
    }
    buffer_append_char(out, '}');
    return STATUS_OK;
}

enum status csv_records_next(struct csv_records *csv,
                             struct text_stream *stream,
                             struct text_record *record, struct diag *diag)
{
    struct scan s = {.csv = csv, .stream = stream};
    enum status status = csv->header.line == 0 ? read_header(&s, diag)
                                               : STATUS_OK;

    *record = (struct text_record){.line = csv->header.line};
    if (status != STATUS_OK)
        return status;
    do
        status = next_row(&s, &csv->row, diag);
    while (status == STATUS_OK && repeats_header(csv));
    record->line = csv->row.line;
    if (status != STATUS_OK || csv->row.count == 0)
        return status;
    status = write_object(csv, diag);
    record->json = buffer_text(&csv->scratch);
    record->last_line = stream->line;
    return status;
}

void csv_records_free(struct csv_records *csv)
{
    arena_free(&csv->header.arena);
    arena_free(&csv->row.arena);
    buffer_free(&csv->scratch);
}
