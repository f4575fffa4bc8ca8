#include "base/printable.h"

#include <inttypes.h>

size_t printable_decode(struct text text, uint32_t *code)
{
    static const unsigned char mask[] = {0, 0x7f, 0x1f, 0x0f, 0x07};
    const unsigned char first = (unsigned char)text.data[0];
    const size_t len = first < 0x80   ? 1
                       : first < 0xe0 ? 2
                       : first < 0xf0 ? 3
                                      : 4;

    if (len > 1 && (first < 0xc2 || len > text.len ||
                    !text_utf8_valid((struct text){text.data, len})))
        return 0;
    *code = first & mask[len];
    for (size_t i = 1; i < len; i++)
        *code = *code << 6 | ((unsigned char)text.data[i] & 0x3f);
    return len;
}

/* These are C0, DEL, C1, the bidirectional control characters, and the two
 * code points that XML forbids. */
static bool needs_escape(uint32_t code)
{
    return code < 0x20 || (code >= 0x7f && code < 0xa0) ||
           (code >= 0x200e && code <= 0x200f) ||
           (code >= 0x202a && code <= 0x202e) ||
           (code >= 0x2066 && code <= 0x2069) || code == 0xfffe ||
           code == 0xffff;
}

void printable_append(struct buffer *out, struct text text)
{
    for (size_t i = 0; i < text.len;) {
        uint32_t code = 0;
        const size_t len = printable_decode(
            (struct text){text.data + i, text.len - i}, &code);

        if (len == 0)
            buffer_printf(out, "\\x%02x", (unsigned char)text.data[i]);
        else if (code == '\n')
            buffer_append_string(out, "\\n");
        else if (code == '\t')
            buffer_append_string(out, "\\t");
        else if (needs_escape(code))
            buffer_printf(out, "\\u%04" PRIx32, code);
        else
            buffer_append(out, text.data + i, len);
        i += len > 0 ? len : 1;
    }
}
