/* Checked header templates must expand to JSON without control characters. */
#undef NDEBUG
#include "base/json.h"
#include "driver/net/headers.h"

#include <assert.h>
#include <ctype.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void fill(struct text templates, struct text attribute)
{
    const struct cloudevent event = {
        .id = attribute, .key = attribute, .time_us = 1, .hlc = INT64_MAX};
    struct cloudevent staged = {.hlc = 0};
    struct wire_header headers[3 * HEADERS_MAX];
    struct arena arena = ARENA_EMPTY;
    struct diag diag;
    struct text filled;
    size_t count = 0;

    if (json_check(templates, NULL, NULL) != STATUS_OK ||
        headers_check(templates, true, &diag) != STATUS_OK)
        return;
    filled = headers_fill(&event, templates, &arena);
    assert(json_check(filled, NULL, NULL) == STATUS_OK);
    headers_append(filled, &arena, headers, &count);
    assert(count <= HEADERS_MAX);
    for (size_t i = 0; i < count; i++)
        for (size_t at = 0; at < headers[i].value.len; at++)
            assert(!iscntrl((unsigned char)headers[i].value.data[at]));
    staged.metadata = headers_stage(TEXT_NONE, filled, &arena);
    headers_unstage(&staged, &arena);
    assert(text_equal(staged.headers, filled));
    arena_free(&arena);
}

/* The input serves as the templates, as one template, and as metadata. */
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct text input = {(const char *)data, size};
    struct cloudevent event = {.metadata = input};
    struct buffer one = BUFFER_EMPTY;
    struct arena arena = ARENA_EMPTY;

    fill(input, TEXT_LITERAL("a\r\nb"));
    buffer_append_string(&one, "{\"h\":");
    json_write_string(&one, input);
    buffer_append_char(&one, '}');
    fill(buffer_text(&one), input);
    buffer_free(&one);
    headers_unstage(&event, &arena);
    arena_free(&arena);
    return 0;
}
