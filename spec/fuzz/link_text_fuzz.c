/*
 * Any bytes through the parameter rewriter and the UTF-16 conversions of the
 * links. Valid text must survive each round trip.
 */
#include "base/encoding.h"
#include "driver/db/link/link_text.h"

#include <stdint.h>
#include <stdlib.h>

#define NPARAMS 12

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void require(bool condition)
{
    if (!condition)
        abort();
}

static void check_marks(struct text sql, bool brackets)
{
    struct db_value params[NPARAMS];
    struct link_statement plain, numbered;
    struct diag diag;
    enum status status;

    for (int i = 0; i < NPARAMS; i++)
        params[i] = db_integer(i + 1);
    status = link_text_bind(sql, params, NPARAMS,
                            (struct link_syntax){false, brackets}, &plain,
                            &diag);
    require(status == STATUS_OK || status == STATUS_INVALID);
    require(link_text_bind(sql, params, NPARAMS,
                           (struct link_syntax){true, brackets}, &numbered,
                           &diag) == status);
    require(plain.nparams == numbered.nparams);
    if (status == STATUS_OK) {
        size_t at = 0, marks = 0;

        /* The rewriter removes only the number of each bound parameter. */
        for (size_t i = 0; i < plain.sql.len; i++) {
            int64_t number = 0;

            require(at < sql.len && sql.data[at++] == plain.sql.data[i]);
            if (plain.sql.data[i] != '?' ||
                (i + 1 < plain.sql.len &&
                 plain.sql.data[i + 1] == sql.data[at]))
                continue;
            while (at < sql.len && sql.data[at] >= '0' && sql.data[at] <= '9')
                number = 10 * number + (sql.data[at++] - '0');
            if (number > 0)
                require(marks < plain.nparams &&
                        plain.params[marks++].as.integer == number);
        }
        require(at == sql.len && marks == plain.nparams);
    }
    link_statement_free(&plain);
    link_statement_free(&numbered);
}

/* Java encodes each UTF-16 unit separately, even a surrogate. */
static void append_unit(struct buffer *java, unsigned unit)
{
    if (unit < 0x80) {
        buffer_append_char(java, (char)unit);
        return;
    }
    if (unit < 0x800) {
        buffer_append_char(java, (char)(0xC0 | unit >> 6));
    } else {
        buffer_append_char(java, (char)(0xE0 | unit >> 12));
        buffer_append_char(java, (char)(0x80 | (unit >> 6 & 0x3F)));
    }
    buffer_append_char(java, (char)(0x80 | (unit & 0x3F)));
}

static void check_round_trips(struct text bytes, struct arena *arena)
{
    struct buffer utf8 = BUFFER_EMPTY, java = BUFFER_EMPTY, back = BUFFER_EMPTY;
    struct text rest = bytes;

    if (encoding_convert(ENCODING_UTF16LE, &rest, true, &utf8, NULL) ==
        STATUS_OK) {
        const uint16_t *wide = link_text_widen(arena, buffer_text(&utf8));

        for (size_t i = 0; i < bytes.len / 2; i++) {
            const uint8_t *unit = (const uint8_t *)bytes.data + 2 * i;

            require(wide[i] == (unit[0] | unit[1] << 8));
            append_unit(&java, wide[i]);
        }
        require(wide[bytes.len / 2] == 0);
        link_text_append_java(&back, buffer_text(&java));
        require(text_equal(buffer_text(&back), buffer_text(&utf8)));
    }
    buffer_free(&utf8);
    buffer_free(&java);
    buffer_free(&back);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct text bytes = {(const char *)data, size};
    struct arena arena = ARENA_EMPTY;
    struct buffer out = BUFFER_EMPTY;

    check_marks(bytes, false);
    check_marks(bytes, true);
    check_round_trips(bytes, &arena);
    /* Malformed text must not overrun a buffer. */
    (void)link_text_widen(&arena, bytes);
    link_text_append_java(&out, bytes);
    require(out.len <= size);
    buffer_free(&out);
    arena_free(&arena);
    return 0;
}
