/* Any bytes can be parsed as a key list, and a written key is read back. */
#undef NDEBUG
#include "base/key_list.h"

#include <assert.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static enum status collect(void *arg, struct text key, struct diag *diag)
{
    (void)diag;
    buffer_append_text(arg, key);
    return STATUS_OK;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct text input = {(const char *)data, size};
    struct buffer keys = BUFFER_EMPTY, list = BUFFER_EMPTY;
    struct diag diag;
    enum status status = key_list_each(input, collect, &keys, &diag);

    assert(status == STATUS_OK || status == STATUS_USAGE);
    if (size > 0 && text_utf8_valid(input)) {
        buffer_clear(&keys);
        key_list_write(&list, input);
        status = key_list_each(buffer_text(&list), collect, &keys, &diag);
        assert(status == STATUS_OK && text_equal(buffer_text(&keys), input));
    }
    buffer_free(&keys);
    buffer_free(&list);
    return 0;
}
