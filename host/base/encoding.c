#include "base/encoding.h"

#include "base/utf8.h"

static bool remove_prefix(struct text *text, const char *prefix, size_t len)
{
    if (text->len < len || memcmp(text->data, prefix, len) != 0)
        return false;
    text->data += len;
    text->len -= len;
    return true;
}

enum status encoding_detect(struct text *start, enum encoding *encoding,
                            struct diag *diag)
{
    static const struct {
        const char *magic, *advice;
    } unsupported[] = {
        {"\xff\xfe\0\0", "UTF-32; save it as UTF-8"},
        {"\0\0\xfe\xff", "UTF-32; save it as UTF-8"},
        {"PK\3\4", "a ZIP archive or a spreadsheet; unpack it or export CSV"},
        {"\x28\xb5\x2f\xfd", "compressed with zstd; decompress it first"},
        {"\3757zX", "compressed with xz; decompress it first"},
        {"BZh9", "compressed with bzip2; decompress it first"},
    };
    const char *b = start->data;
    bool full = start->len >= ENCODING_START_SIZE;

    *encoding = ENCODING_UTF8;
    for (size_t i = 0; i < sizeof(unsupported) / sizeof(unsupported[0]); i++)
        if (remove_prefix(start, unsupported[i].magic, ENCODING_START_SIZE))
            return diag_set(diag, STATUS_INVALID, "the file is %s",
                            unsupported[i].advice);
    if (remove_prefix(start, ENCODING_BOM, 3))
        return STATUS_OK;
    /* Without a byte order mark, UTF-16 is recognized by two leading ASCII
     * characters. */
    if (remove_prefix(start, "\xff\xfe", 2) ||
        (full && b[0] != 0 && b[1] == 0 && b[2] != 0 && b[3] == 0))
        *encoding = ENCODING_UTF16LE;
    else if (remove_prefix(start, "\xfe\xff", 2) ||
             (full && b[0] == 0 && b[1] != 0 && b[2] == 0 && b[3] != 0))
        *encoding = ENCODING_UTF16BE;
    return STATUS_OK;
}

static uint32_t code_unit(enum encoding encoding, const char *at)
{
    uint32_t first = (uint8_t)at[0], second = (uint8_t)at[1];

    return encoding == ENCODING_UTF16LE ? second << 8 | first
                                        : first << 8 | second;
}

enum status encoding_convert(enum encoding encoding, struct text *bytes,
                             bool last, struct buffer *out, struct diag *diag)
{
    if (encoding == ENCODING_UTF8) {
        buffer_append_text(out, *bytes);
        bytes->len = 0;
    }
    while (bytes->len >= 2) {
        uint32_t code = code_unit(encoding, bytes->data);
        size_t size = (code & 0xFC00) == 0xD800 ? 4 : 2;
        uint32_t low;
        char utf8[4];

        if (bytes->len < size)
            break;
        low = code_unit(encoding, bytes->data + size - 2);
        if (((low & 0xFC00) == 0xDC00) != (size == 4))
            return diag_set(diag, STATUS_INVALID,
                            "invalid UTF-16: an unpaired surrogate");
        if (size == 4)
            code = 0x10000 + ((code & 0x3FF) << 10) + (low & 0x3FF);
        buffer_append(out, utf8, utf8_encode(code, utf8));
        bytes->data += size;
        bytes->len -= size;
    }
    if (last && bytes->len > 0)
        return diag_set(diag, STATUS_INVALID,
                        "invalid UTF-16: the text ends inside a character");
    return STATUS_OK;
}

enum status encoding_normalize(struct buffer *text, const char *name,
                               struct diag *diag)
{
    struct text bytes = buffer_text(text);
    struct buffer out = BUFFER_EMPTY;
    enum encoding encoding;
    enum status status = encoding_detect(&bytes, &encoding, diag);

    if (status == STATUS_OK)
        status = encoding_convert(encoding, &bytes, true, &out, diag);
    buffer_free(text);
    *text = out;
    if (status != STATUS_OK && diag != NULL)
        diag_wrap(diag, "%s", name);
    return status;
}

enum status encoding_read_file(struct buffer *text, const char *path,
                               size_t limit, struct diag *diag)
{
    enum status status = buffer_read_file(text, path, limit, diag);

    return status == STATUS_OK ? encoding_normalize(text, path, diag) : status;
}
