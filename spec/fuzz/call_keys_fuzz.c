/*
 * The stored idempotency keys under libFuzzer: parsed keys survive printing,
 * and a new call still gets a valid number.
 */
#include "model/http/call_keys.h"

#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static struct buffer reprint(const char *text)
{
    struct call_keys keys = {.count = 0};
    struct buffer printed = BUFFER_EMPTY;

    call_keys_parse(&keys, text);
    if (call_keys_choose(&keys, &(struct call_identity){.lines = ""}, 1) < 1)
        abort();
    call_keys_print(&keys, &printed);
    call_keys_free(&keys);
    return printed;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct buffer input = BUFFER_EMPTY, first, second;

    buffer_append(&input, data, size);
    first = reprint(buffer_text(&input).data);
    second = reprint(buffer_text(&first).data);
    if (!text_equal(buffer_text(&first), buffer_text(&second)))
        abort();
    buffer_free(&second);
    buffer_free(&first);
    buffer_free(&input);
    return 0;
}
