/*
 * The copy of the configuration under libFuzzer: reading stays within the
 * input, and writing the files again gives the same bytes.
 */
#include "app/config/settings_files.h"

#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct text rest = {(const char *)data, size}, content;
    struct buffer copy = BUFFER_EMPTY;
    const char *path;

    while (settings_files_next(&rest, &path, &content))
        settings_files_add(&copy, path, content);
    if (!text_equal(buffer_text(&copy),
                    (struct text){(const char *)data, size - rest.len}))
        abort();
    buffer_free(&copy);
    return 0;
}
