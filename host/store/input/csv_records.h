/*
 * CSV records -- reads RFC 4180 rows as JSON objects of strings, keyed by the
 * header row. It never guesses the type of a cell.
 */
#ifndef HOST_STORE_INPUT_CSV_RECORDS_H
#define HOST_STORE_INPUT_CSV_RECORDS_H

#include "base/arena.h"
#include "store/input/text_stream.h"

struct csv_row {
    struct arena arena;
    struct text *cells;
    size_t count;
    int64_t line;
};

/** Zero-initialize, and optionally set the delimiter. */
struct csv_records {
    char delimiter; /* 0: detect comma, semicolon or tab from the header */
    bool padded;    /* the header has spaces after its delimiters */
    struct csv_row header, row;
    struct buffer scratch;
};

/** Reads the next row as a JSON record. Fails with INVALID or a status of
 * text_stream_status. */
enum status csv_records_next(struct csv_records *csv,
                             struct text_stream *stream,
                             struct text_record *record,
                             struct diag *diag) MUST_CHECK;
void csv_records_free(struct csv_records *csv);

#endif
