/* Any row must become a message that can be stored and printed. The input is
 * the row's cells, separated by the byte 0x1F. */
#undef NDEBUG
#include "base/clock.h"
#include "base/json.h"
#include "store/source/source_row.h"

#include <assert.h>

#define PARTITIONS 8

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void check_name(struct text name)
{
    assert(name.len > 0 && text_utf8_valid(name));
    assert(text_utf8_length(name) <= MESSAGE_KEY_MAX);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct source_declaration declared = {
        .text = {[SOURCE_NAME] = "shop", [SOURCE_CATEGORY_END] = "-"},
        .first_sequence = 1,
    };
    struct text rest = {(const char *)data, size};
    struct source_row row = {.position = 1};
    struct arena arena = ARENA_EMPTY;
    struct message m;

    for (int role = SOURCE_ID; role < SOURCE_ROLES && rest.len > 0; role++) {
        const char *end = memchr(rest.data, 0x1F, rest.len);
        size_t len = end != NULL ? (size_t)(end - rest.data) : rest.len;

        row.cells[role] = (struct text){rest.data, len};
        len += end != NULL;
        rest = (struct text){rest.data + len, rest.len - len};
    }
    source_row_message(&declared, &row, PARTITIONS, &arena, &m);
    check_name(m.type);
    if (!message_is_unplaced(&m))
        check_name(m.key);
    assert(json_check(m.payload, NULL, NULL) == STATUS_OK);
    assert(m.metadata.data == NULL ||
           json_check(m.metadata, NULL, NULL) == STATUS_OK);
    assert(m.occurred_at >= CLOCK_MIN && m.occurred_at <= CLOCK_MAX);
    assert(m.revision >= 0 && m.partition >= 0 && m.partition < PARTITIONS);
    arena_free(&arena);
    return 0;
}
