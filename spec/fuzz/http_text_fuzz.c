/* The input is read as a list's cursor, and as an error with script paths. */
#include "app/ops/op_list.h"
#include "base/memory.h"
#include "front/http/problem.h"

#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static const struct op_param params[] = {OP_PARAM_CURSOR, {.name = NULL}};
static const struct op list = {.name = "l", .params = params};

/* An accepted cursor must be the one that its parts produce. */
static void read_cursor(const char *text)
{
    const char *parts[2];
    struct op_call call;
    struct diag diag;

    op_begin(&call, &list);
    if (op_set(&call, "cursor", text_of(text), &diag) == STATUS_OK &&
        op_cursor_read(&call, "st", parts, &diag) == STATUS_OK &&
        strstr(op_cursor_text(&call, parts, 2), text) == NULL)
        abort();
    op_end(&call);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char *text = mem_copy_text((const char *)data, size);
    struct buffer out = BUFFER_EMPTY;

    read_cursor(text);
    admin_problem_hide_paths(text, "h", &out);
    if (strstr(text, ".lua:") == NULL && strstr(text, ".sql:") == NULL &&
        !text_equal(buffer_text(&out), text_of(text)))
        abort();
    buffer_free(&out);
    mem_free(text);
    return 0;
}
