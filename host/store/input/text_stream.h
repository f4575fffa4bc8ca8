/*
 * Text stream -- a bounded window of UTF-8 text over a descriptor or a memory
 * buffer. It decompresses gzip, converts UTF-16 and counts lines. Readers look
 * ahead over one record and then consume it.
 *
 * Gzip data from a descriptor is verified before its first byte is returned.
 * Gzip data in memory is not: read it to the end before using any record.
 */
#ifndef HOST_STORE_INPUT_TEXT_STREAM_H
#define HOST_STORE_INPUT_TEXT_STREAM_H

#include "base/buffer.h"

#include <signal.h>

#define TEXT_STREAM_END (-1)

/** The input of a text stream. All pointers are borrowed. */
struct text_source {
    struct text bytes; /* the input; if .data is NULL, `fd` is read */
    int fd;
    const char *name;  /* the input's name in error messages */
    int64_t max_bytes; /* limit on the decompressed input; 0: no limit */
    const volatile sig_atomic_t *stop; /* may be NULL */
};

struct text_decoder; /* store/input/text_stream.c */

/** Record readers may read these fields directly. */
struct text_stream {
    struct text window; /* not yet consumed; text_stream_peek may move it */
    size_t limit;       /* maximum bytes in one record */
    int64_t line;       /* line number at the start of the window, from 1 */
    struct text_decoder *decoder;
};

/** A record as checked JSON, valid until its reader is called again. */
struct text_record {
    struct text json; /* .data is NULL at the end of the input */
    int64_t line;     /* its first line, or the line of an error */
    int64_t last_line;
};

void text_stream_open(struct text_stream *stream,
                      const struct text_source *source, size_t limit);
void text_stream_close(struct text_stream *stream);

/** The slow path of text_stream_peek. */
int text_stream_fill(struct text_stream *stream, size_t offset);

/** Returns the byte at `offset` of the window. Returns TEXT_STREAM_END at the
 * end of the input, past the limit and after an error; text_stream_status gives
 * the reason. */
static inline int text_stream_peek(struct text_stream *stream, size_t offset)
{
    return offset < stream->window.len
               ? (unsigned char)stream->window.data[offset]
               : text_stream_fill(stream, offset);
}

/** Consumes bytes that were peeked. They stay valid until the next peek. */
void text_stream_consume(struct text_stream *stream, size_t count);

/** Consumes `prefix` if the window starts with it. */
bool text_stream_accept(struct text_stream *stream, const char *prefix);

/** Reports why a peek returned TEXT_STREAM_END. OK at the real end of the
 * input, or if no peek returned it. INVALID: damaged input or a record past the
 * limit. LIMIT: max_bytes. FAILED: a read error. STOPPED: the stop flag. */
enum status text_stream_status(const struct text_stream *stream,
                               struct diag *diag) MUST_CHECK;

#endif
