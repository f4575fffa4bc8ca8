#include "feature/inbox/inbox_body.h"

#include "base/buffer.h"
#include "base/encoding.h"

#include <limits.h>
#include <zlib.h>

#define GZIP_ONLY (16 + MAX_WBITS)

bool inbox_body_is_gzip(struct text body)
{
    return body.len >= 2 && memcmp(body.data, "\x1f\x8b", 2) == 0;
}

enum status inbox_body_decompress(struct text body, size_t limit,
                                  struct arena *arena, struct text *out,
                                  struct diag *diag)
{
    z_stream z = {.next_in = (Bytef *)body.data, .avail_in = (uInt)body.len};
    struct buffer plain = BUFFER_EMPTY;
    int code = body.len <= UINT_MAX ? inflateInit2(&z, GZIP_ONLY) : Z_MEM_ERROR;
    enum status status = STATUS_OK;

    while (code == Z_OK && plain.len <= limit) {
        Bytef part[16384];

        z.next_out = part;
        z.avail_out = sizeof(part);
        code = inflate(&z, Z_NO_FLUSH);
        buffer_append(&plain, part, sizeof(part) - z.avail_out);
        /* Another gzip member follows. */
        if (code == Z_STREAM_END && z.avail_in > 0)
            code = inflateReset(&z);
    }
    if (plain.len > limit)
        status = diag_set(diag, STATUS_INVALID,
                          "the gzip body expands to more than %zu bytes; raise "
                          "limits.payload",
                          limit);
    else if (code != Z_STREAM_END)
        status = diag_set(diag, STATUS_INVALID, "the gzip body is damaged: %s",
                          z.msg != NULL ? z.msg : "it ends too early");
    else
        *out = arena_copy(arena, buffer_text(&plain));
    inflateEnd(&z);
    buffer_free(&plain);
    return status;
}

struct text inbox_body_without_bom(struct text body)
{
    const size_t bom = strlen(ENCODING_BOM);

    return body.len >= bom && memcmp(body.data, ENCODING_BOM, bom) == 0
               ? (struct text){body.data + bom, body.len - bom}
               : body;
}
