/*
 * JSON records -- splits a stream into JSON values: one per line, printed over
 * several lines, or the items of top-level arrays. It holds one value at a
 * time.
 */
#ifndef HOST_STORE_INPUT_JSON_RECORDS_H
#define HOST_STORE_INPUT_JSON_RECORDS_H

#include "store/input/text_stream.h"

/** The reader's state. Zero-initialize. */
struct json_records {
    int64_t array_line; /* line where the open array starts; 0: none is open */
    bool after_item;
    bool had_array;
    struct buffer compact;
};

/** Reads the next value. A one-line value is returned unchanged; a multi-line
 * value loses the white space between its tokens. Statuses: INVALID and those
 * of text_stream_status. */
enum status json_records_next(struct json_records *records,
                              struct text_stream *stream,
                              struct text_record *record,
                              struct diag *diag) MUST_CHECK;
void json_records_free(struct json_records *records);

#endif
