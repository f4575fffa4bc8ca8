#include "store/input/text_stream.h"

#include "base/descriptor.h"
#include "base/encoding.h"
#include "base/memory.h"
#include "base/sizes.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>
#include <zlib.h>

#define GZIP_ONLY (16 + MAX_WBITS)

/* Bytes flow from the source through `packed` (gzip only) and `raw` to `text`.
 */
struct text_decoder {
    struct text_source source;
    bool started, ended;
    bool gzip, in_member;
    bool spooled; /* source.fd is a temporary file that the decoder owns */
    z_stream zlib;
    enum encoding encoding;
    int64_t total;
    struct buffer text;
    bool after_cr;
    struct diag error;
    bool exhausted; /* all text was read, so `error` can be reported */
    size_t raw_len;
    size_t chunk; /* the size of `packed` and of `raw` */
    char *packed;
    char raw[];
};

void text_stream_open(struct text_stream *stream,
                      const struct text_source *source, size_t limit)
{
    /* Use small chunks for a small input, because clearing full-size chunks
     * would dominate the cost of a small HTTP request. */
    bool small = source->bytes.data != NULL &&
                 source->bytes.len < SIZE(INPUT_CHUNK_BYTES);
    size_t chunk = small ? SIZE(INPUT_SMALL_CHUNK_BYTES)
                         : SIZE(INPUT_CHUNK_BYTES);
    struct text_decoder *d = mem_alloc(sizeof(*d) + 2 * chunk);

    d->source = *source;
    d->chunk = chunk;
    d->packed = d->raw + chunk;
    buffer_reserve(&d->text, chunk);
    *stream = (struct text_stream){buffer_text(&d->text), limit, 1, d};
}

void text_stream_close(struct text_stream *stream)
{
    if (stream->decoder->gzip)
        inflateEnd(&stream->decoder->zlib);
    if (stream->decoder->spooled)
        close(stream->decoder->source.fd);
    buffer_free(&stream->decoder->text);
    mem_free(stream->decoder);
}

static bool failed(const struct text_decoder *d)
{
    return d->error.status != STATUS_OK;
}

/* Returns the number of bytes read: 0 at the end of the input or after an
 * error. */
static size_t read_source(struct text_decoder *d, char *out, size_t size)
{
    struct text *bytes = &d->source.bytes;

    if (bytes->data != NULL) {
        size = size < bytes->len ? size : bytes->len;
        memcpy(out, bytes->data, size);
        bytes->data += size;
        bytes->len -= size;
        return size;
    }
    while (d->source.stop == NULL || !*d->source.stop) {
        ssize_t got = descriptor_read(d->source.fd, out, size);

        if (got >= 0)
            return (size_t)got;
        if (errno == EINTR)
            continue;
        diag_set(&d->error, STATUS_FAILED, "cannot read %s: %s", d->source.name,
                 strerror(errno));
        return 0;
    }
    diag_set(&d->error, STATUS_STOPPED, "stopped by a signal");
    return 0;
}

static size_t read_gzip(struct text_decoder *d, char *out, size_t size)
{
    z_stream *z = &d->zlib;

    z->next_out = (Bytef *)out;
    z->avail_out = (uInt)size;
    while (z->avail_out == size && !failed(d)) {
        int code;

        /* Like gzip, ignore the padding of block devices and tar. */
        for (; !d->in_member && z->avail_in > 0 && *z->next_in == 0;
             z->avail_in--)
            z->next_in++;
        d->in_member |= z->avail_in > 0;
        code = inflate(z, Z_NO_FLUSH);
        if (code ==
            Z_STREAM_END) { /* concatenated files have several members */
            d->in_member = false;
            inflateReset(z);
        } else if (code == Z_BUF_ERROR) {
            z->next_in = (Bytef *)d->packed;
            z->avail_in = (uInt)read_source(d, d->packed, d->chunk);
            if (z->avail_in > 0)
                continue;
            if (d->in_member && !failed(d))
                diag_set(&d->error, STATUS_INVALID,
                         "the gzip data is truncated");
            break;
        } else if (code != Z_OK) {
            diag_set(&d->error, STATUS_INVALID, "the gzip data is damaged: %s",
                     z->msg != NULL ? z->msg : zError(code));
            return 0;
        }
    }
    return size - z->avail_out;
}

static void read_raw(struct text_decoder *d, size_t wanted)
{
    while (d->raw_len < wanted && !d->ended) {
        char *out = d->raw + d->raw_len;
        size_t room = d->chunk - d->raw_len;
        size_t got = d->gzip ? read_gzip(d, out, room)
                             : read_source(d, out, room);

        d->raw_len += got;
        d->ended = got == 0;
    }
}

/* Copies the input to a temporary file, because a pipe cannot be read twice. */
static void spool(struct text_decoder *d)
{
    const char *folder = getenv("TMPDIR");
    struct buffer path = BUFFER_EMPTY;
    struct text bytes = {d->raw, d->raw_len};
    int fd;

    if (folder == NULL || folder[0] == '\0')
        folder = "/tmp";
    buffer_printf(&path, "%s/moontide-XXXXXX", folder);
    fd = mkostemp(path.data, O_CLOEXEC);
    if (fd >= 0)
        (void)unlink(path.data);
    while (fd >= 0 && bytes.len > 0 && descriptor_write(fd, bytes))
        bytes.len = read_source(d, d->raw, d->chunk);
    if (bytes.len > 0)
        diag_set(&d->error, STATUS_FAILED,
                 "cannot copy the gzip data to %s to verify it: %s; set "
                 "TMPDIR, or pass a file instead of a pipe",
                 folder, strerror(errno));
    d->source.fd = fd;
    d->spooled = fd >= 0;
    buffer_free(&path);
}

static void rewind_gzip(struct text_decoder *d, off_t start)
{
    d->zlib.avail_in = 0;
    if (!failed(d) && lseek(d->source.fd, start, SEEK_SET) < 0)
        diag_set(&d->error, STATUS_FAILED, "cannot read %s: %s", d->source.name,
                 strerror(errno));
}

/* Verifies the gzip checksum in a first pass over the input. The checksum
 * follows the data, and damaged data may still parse, so altered records could
 * otherwise be committed. */
static void verify_gzip(struct text_decoder *d)
{
    struct stat about;
    off_t start = 0;

    if (fstat(d->source.fd, &about) == 0 && S_ISREG(about.st_mode))
        start = lseek(d->source.fd, 0, SEEK_CUR) - (off_t)d->raw_len;
    else
        spool(d);
    rewind_gzip(d, start);
    while (read_gzip(d, d->raw, d->chunk) > 0)
        continue;
    rewind_gzip(d, start);
}

static void read_start(struct text_decoder *d)
{
    read_raw(d, ENCODING_START_SIZE);
    if (d->raw_len < 2 || memcmp(d->raw, "\x1f\x8b", 2) != 0)
        return;
    if (inflateInit2(&d->zlib, GZIP_ONLY) != Z_OK) {
        diag_set(&d->error, STATUS_FAILED, "cannot initialize zlib");
        return;
    }
    d->gzip = true;
    d->zlib.next_in = memcpy(d->packed, d->raw, d->raw_len);
    d->zlib.avail_in = (uInt)d->raw_len;
    if (d->source.bytes.data == NULL)
        verify_gzip(d);
    d->raw_len = 0;
    d->ended = false;
    read_raw(d, ENCODING_START_SIZE);
}

static void decode_chunk(struct text_decoder *d)
{
    size_t carried = d->raw_len;
    struct text raw;

    if (d->started)
        read_raw(d, carried + 1);
    else
        read_start(d);
    raw = (struct text){d->raw, d->raw_len};
    d->total += (int64_t)(d->raw_len - carried);
    if (d->source.max_bytes > 0 && d->total > d->source.max_bytes)
        diag_set(&d->error, STATUS_LIMIT,
                 "the input is larger than %" PRId64 " bytes",
                 d->source.max_bytes);
    if (failed(d) || (!d->started && encoding_detect(&raw, &d->encoding,
                                                     &d->error) != STATUS_OK))
        return;
    d->started = true;
    if (encoding_convert(d->encoding, &raw, d->ended, &d->text, &d->error) !=
        STATUS_OK)
        return;
    memmove(d->raw, raw.data, raw.len);
    d->raw_len = raw.len;
}

int text_stream_fill(struct text_stream *stream, size_t offset)
{
    struct text_decoder *d = stream->decoder;
    size_t have = d->text.len - (size_t)(stream->window.data - d->text.data);

    if (offset > stream->limit && !d->exhausted) {
        diag_set(&d->error, STATUS_INVALID,
                 "the line is longer than %zu bytes (limits.payload and 64 "
                 "KiB), or the record that starts on it is",
                 stream->limit);
        d->exhausted = true;
    }
    while (have <= offset && !d->ended && !failed(d)) {
        if (have < d->text.len)
            memmove(d->text.data, stream->window.data, have);
        d->text.len = have;
        decode_chunk(d);
        stream->window.data = d->text.data;
        have = d->text.len;
    }
    /* Allow one byte more than the limit, for the line ending. */
    stream->window.len = have <= stream->limit ? have : stream->limit + 1;
    if (offset < stream->window.len)
        return (unsigned char)stream->window.data[offset];
    d->exhausted = true;
    return TEXT_STREAM_END;
}

void text_stream_consume(struct text_stream *stream, size_t count)
{
    const char *at = stream->window.data;
    bool *after_cr = &stream->decoder->after_cr;

    stream->window.data += count;
    stream->window.len -= count;
    if (count > 2 && memchr(at, '\n', count) == NULL &&
        memchr(at, '\r', count) == NULL) {
        *after_cr = false;
        return;
    }
    for (; at < stream->window.data; at++) {
        stream->line += *at == '\r' || (*at == '\n' && !*after_cr);
        *after_cr = *at == '\r';
    }
}

bool text_stream_accept(struct text_stream *stream, const char *prefix)
{
    size_t at = 0;

    for (; prefix[at] != '\0'; at++)
        if (text_stream_peek(stream, at) != (unsigned char)prefix[at])
            return false;
    text_stream_consume(stream, at);
    return true;
}

enum status text_stream_status(const struct text_stream *stream,
                               struct diag *diag)
{
    const struct text_decoder *d = stream->decoder;

    if (!d->exhausted || !failed(d))
        return STATUS_OK;
    return diag_set(diag, d->error.status, "%s", d->error.message);
}
