/* Any text is a condition or a usage error, and text in a JSON array is read
 * back as one value. */
#undef NDEBUG
#include "app/ops/read/read_where.h"
#include "base/json.h"

#include <assert.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct arena arena = ARENA_EMPTY;
    const char *given = arena_string(&arena,
                                     (struct text){(const char *)data, size});
    struct buffer list = BUFFER_EMPTY;
    struct read_model_where where;
    struct diag diag;
    enum status status = read_where_parse(given != NULL ? given : "", &arena,
                                          &where, &diag);

    assert(status == STATUS_USAGE ||
           (status == STATUS_OK &&
            (where.count == 1 || strcmp(where.compare, READ_MODEL_IN) == 0)));
    if (given != NULL && text_utf8_valid(text_of(given))) {
        buffer_append_string(&list, "f in [");
        json_write_string(&list, text_of(given));
        buffer_append_char(&list, ']');
        status = read_where_parse(list.data, &arena, &where, &diag);
        assert(status == STATUS_OK && where.count == 1 &&
               strcmp(where.values[0], given) == 0);
    }
    buffer_free(&list);
    arena_free(&arena);
    return 0;
}
