/*
 * Encoding -- converts text as editors and exports save it (a byte order mark,
 * UTF-16) to plain UTF-8. It never guesses a legacy code page.
 */
#ifndef HOST_BASE_ENCODING_H
#define HOST_BASE_ENCODING_H

#include "base/attribute.h"
#include "base/buffer.h"

#define ENCODING_BOM        "\xef\xbb\xbf"
#define ENCODING_START_SIZE 4 /* bytes that encoding_detect needs */

enum encoding { ENCODING_UTF8, ENCODING_UTF16LE, ENCODING_UTF16BE };

/** Removes a byte order mark from *start. INVALID names a recognized format
 * that is not supported, such as UTF-32 or ZIP. */
enum status encoding_detect(struct text *start, enum encoding *encoding,
                            NULLABLE struct diag *diag) MUST_CHECK
    NONNULL(1, 2);

/** Appends *bytes to `out` as UTF-8. An incomplete last character stays in
 * *bytes, unless `last` is set. INVALID: malformed UTF-16. */
enum status encoding_convert(enum encoding encoding, struct text *bytes,
                             bool last, struct buffer *out,
                             NULLABLE struct diag *diag) MUST_CHECK
    NONNULL(2, 4);

/** Runs encoding_detect and encoding_convert on a whole text, in place. `name`
 * identifies the text in errors. */
enum status encoding_normalize(struct buffer *text, const char *name,
                               NULLABLE struct diag *diag) MUST_CHECK
    NONNULL(1, 2);

/** Reads a file into an empty buffer with buffer_read_file, then calls
 * encoding_normalize. */
enum status encoding_read_file(struct buffer *text, const char *path,
                               size_t limit,
                               NULLABLE struct diag *diag) MUST_CHECK
    NONNULL(1, 2);

#endif
