#include "front/cli/output.h"

#include "base/clock.h"
#include "base/memory.h"
#include "base/printable.h"

#include <inttypes.h>

#define GAP         "  " /* between columns */
#define VALUE_CHARS 200

/* Combining marks and joiners take no columns. East Asian wide characters and
 * emoji take two. */
static size_t character_width(uint32_t code)
{
    static const struct {
        uint32_t first, last;
        size_t width;
    } ranges[] = {
        {0x0300, 0x036f, 0},   {0x0483, 0x0489, 0},   {0x0591, 0x05bd, 0},
        {0x064b, 0x065f, 0},   {0x1100, 0x115f, 2},   {0x1ab0, 0x1aff, 0},
        {0x1dc0, 0x1dff, 0},   {0x200b, 0x200f, 0},   {0x20d0, 0x20ff, 0},
        {0x2e80, 0x303e, 2},   {0x3041, 0x4dbf, 2},   {0x4e00, 0xa4cf, 2},
        {0xa960, 0xa97f, 2},   {0xac00, 0xd7a3, 2},   {0xf900, 0xfaff, 2},
        {0xfe00, 0xfe0f, 0},   {0xfe20, 0xfe2f, 0},   {0xfe30, 0xfe6f, 2},
        {0xff00, 0xff60, 2},   {0xffe0, 0xffe6, 2},   {0x1f300, 0x1f64f, 2},
        {0x1f680, 0x1f6ff, 2}, {0x1f900, 0x1faff, 2}, {0x20000, 0x3fffd, 2},
    };

    if (code < 0x300)
        return 1;
    for (size_t i = 0; i < sizeof(ranges) / sizeof(ranges[0]); i++) {
        if (code >= ranges[i].first && code <= ranges[i].last)
            return ranges[i].width;
    }
    return 1;
}

size_t output_width(struct text text)
{
    size_t width = 0;

    for (size_t i = 0; i < text.len;) {
        uint32_t code = 0;
        size_t len = printable_decode(
            (struct text){text.data + i, text.len - i}, &code);

        if (len == 0) {
            width++;
            i++;
            continue;
        }
        width += character_width(code);
        i += len;
    }
    return width;
}

void output_safe(struct buffer *out, struct text text)
{
    printable_append(out, text);
}

void output_table_begin(struct output_table *table, const char *const *headings,
                        bool color)
{
    *table = (struct output_table){.no_color = !color};
    while (headings[table->ncolumns] != NULL)
        table->ncolumns++;
    table->right = mem_alloc(table->ncolumns * sizeof(*table->right));
    for (size_t i = 0; i < table->ncolumns; i++) {
        table->right[i] = headings[i][0] == '>';
        output_cell_string(table, headings[i] + (table->right[i] ? 1 : 0));
    }
}

void output_cell(struct output_table *table, struct text text)
{
    if (table->ncells == table->capacity) {
        table->capacity = table->capacity == 0 ? 64 : 2 * table->capacity;
        table->cells = mem_grow(table->cells, table->capacity,
                                sizeof(*table->cells));
    }
    table->cells[table->ncells] = BUFFER_EMPTY;
    output_safe(&table->cells[table->ncells++], text);
}

void output_cell_string(struct output_table *table, const char *string)
{
    output_cell(table, text_of(string));
}

void output_cell_int64(struct output_table *table, int64_t value)
{
    char digits[24];

    snprintf(digits, sizeof(digits), "%" PRId64, value);
    output_cell_string(table, digits);
}

static void print_row(const struct output_table *table, size_t row,
                      const size_t *widths, FILE *out)
{
    bool bold = row == 0 && !table->no_color;

    for (size_t column = 0; column < table->ncolumns; column++) {
        struct text cell = buffer_text(
            &table->cells[row * table->ncolumns + column]);
        int blanks = (int)(widths[column] - output_width(cell));
        bool last = column + 1 == table->ncolumns;

        if (column > 0)
            fputs(GAP, out);
        if (table->right[column])
            fprintf(out, "%*s", blanks, "");
        if (bold)
            fputs("\033[1m", out);
        fwrite(cell.data, 1, cell.len, out);
        if (bold)
            fputs("\033[0m", out);
        if (!table->right[column] && !last)
            fprintf(out, "%*s", blanks, "");
    }
    fputc('\n', out);
}

void output_table_end(struct output_table *table, FILE *out)
{
    size_t *widths = mem_alloc(table->ncolumns * sizeof(*widths));

    while (table->ncells % table->ncolumns != 0)
        output_cell(table, TEXT_LITERAL(""));
    for (size_t i = 0; i < table->ncells; i++) {
        size_t width = output_width(buffer_text(&table->cells[i]));

        if (width > widths[i % table->ncolumns])
            widths[i % table->ncolumns] = width;
    }
    for (size_t row = 0; row < table->ncells / table->ncolumns; row++)
        print_row(table, row, widths, out);

    mem_free(widths);
    output_table_free(table);
}

void output_table_free(struct output_table *table)
{
    for (size_t i = 0; i < table->ncells; i++)
        buffer_free(&table->cells[i]);
    mem_free(table->cells);
    mem_free(table->right);
    *table = (struct output_table){.ncolumns = 0};
}

void output_lines(FILE *out, struct text text)
{
    struct buffer safe = BUFFER_EMPTY;
    size_t from = 0;

    for (size_t i = 0; i < text.len; i++) {
        if (text.data[i] != '\n' && text.data[i] != '\t')
            continue;
        output_safe(&safe, (struct text){text.data + from, i - from});
        buffer_append_char(&safe, text.data[i]);
        from = i + 1;
    }
    if (text.len > 0 && text.data[text.len - 1] != '\n') {
        output_safe(&safe, (struct text){text.data + from, text.len - from});
        buffer_append_char(&safe, '\n');
    }
    fwrite(buffer_text(&safe).data, 1, safe.len, out);
    buffer_free(&safe);
}

void output_value(struct buffer *out, struct text json)
{
    size_t len = text_utf8_prefix_chars(json, VALUE_CHARS);

    output_safe(out, json.data != NULL ? (struct text){json.data, len}
                                       : TEXT_LITERAL("(absent)"));
    if (len < json.len)
        buffer_append_string(out, "... (see --json)");
}

void output_field(FILE *out, int width, const char *name, struct text value)
{
    struct buffer safe = BUFFER_EMPTY;

    if (value.data == NULL)
        return;
    output_safe(&safe, value);
    fprintf(out, "%-*s", width, name);
    fwrite(buffer_text(&safe).data, 1, safe.len, out);
    fputc('\n', out);
    buffer_free(&safe);
}

void output_grouped(struct buffer *out, int64_t value)
{
    char digits[24];
    int len = snprintf(digits, sizeof(digits), "%" PRId64, value);
    int sign = digits[0] == '-' ? 1 : 0;

    for (int i = 0; i < len; i++) {
        if (i > sign && (len - i) % 3 == 0)
            buffer_append_char(out, ',');
        buffer_append_char(out, digits[i]);
    }
}

void output_duration(struct buffer *out, int64_t us)
{
    int64_t seconds = us / CLOCK_SECOND;

    if (us < 0)
        buffer_append_string(out, "0 s");
    else if (us < CLOCK_SECOND)
        buffer_printf(out, "%" PRId64 " ms", us / 1000);
    else if (seconds < 60)
        buffer_printf(out, "%.1f s", (double)us / (double)CLOCK_SECOND);
    else if (seconds < 3600)
        buffer_printf(out, "%" PRId64 " min %" PRId64 " s", seconds / 60,
                      seconds % 60);
    else if (seconds < 86400)
        buffer_printf(out, "%" PRId64 " h %" PRId64 " min", seconds / 3600,
                      seconds % 3600 / 60);
    else
        buffer_printf(out, "%" PRId64 " d %" PRId64 " h", seconds / 86400,
                      seconds % 86400 / 3600);
}
