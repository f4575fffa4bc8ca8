/*
 * Output -- readable tables and fields, aligned by display width, and text that
 * is safe for a terminal. For JSON, see base/json.h.
 */
#ifndef HOST_FRONT_CLI_OUTPUT_H
#define HOST_FRONT_CLI_OUTPUT_H

#include "base/buffer.h"
#include "base/text.h"
#include "base/uuid.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

/** A table that is collected first and then printed whole. */
struct output_table {
    size_t ncolumns;
    struct buffer *cells; /* row-major */
    size_t ncells;
    size_t capacity;
    bool *right;   /* column is aligned to the right */
    bool no_color; /* headings are bold unless set */
};

/**
 * `headings` is NULL-terminated. A leading '>' marks a right-aligned column,
 * and is not printed.
 */
void output_table_begin(struct output_table *table, const char *const *headings,
                        bool color);
/** Adds the next cell, left to right. Control characters become escapes. */
void output_cell(struct output_table *table, struct text text);
void output_cell_string(struct output_table *table, const char *string);
void output_cell_int64(struct output_table *table, int64_t value);
/** Prints and frees the table. An incomplete row is padded with blanks. */
void output_table_end(struct output_table *table, FILE *out);
/** Frees the table without printing it. */
void output_table_free(struct output_table *table);

/**
 * Appends `text` with control characters and invalid UTF-8 escaped, so that a
 * stored value cannot control the terminal.
 */
void output_safe(struct buffer *out, struct text text);

/** Prints each line of `text` as output_safe does, but keeps tabs. */
void output_lines(FILE *out, struct text text);

/** Appends a JSON value of a comparison, escaped and visibly shortened, or
 * "(absent)" if json.data is NULL. */
void output_value(struct buffer *out, struct text json);

/** Prints one field of a record: its name in `width` columns and its escaped
 * value. Prints nothing if value.data is NULL. */
void output_field(FILE *out, int width, const char *name, struct text value);

/** Columns that `text` takes on a terminal (characters; wide ones count two,
 * combining ones none). */
size_t output_width(struct text text);

/** Appends a number with thousands separators: "1,234,567". */
void output_grouped(struct buffer *out, int64_t value);

/** "1.2 s", "3 min", "2 h 5 min", "4 d": for lag and elapsed time. */
void output_duration(struct buffer *out, int64_t us);

#endif
