/*
 * The parser of CREATE TABLE advances on any input and stays within it.
 */
#include "db/placeholder.h"
#include "schema/table_definition.h"

#include <stdint.h>
#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void require(bool condition)
{
    if (!condition)
        abort();
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const char *const dialects[] = {"sqlite", "postgres", "mysql"};
    struct arena arena = ARENA_EMPTY;
    struct buffer tokens = BUFFER_EMPTY;
    struct db_shape table;
    struct text rest;

    placeholder_tokens((struct text){(const char *)data, size},
                       dialects[size % 3], &tokens);
    rest = buffer_text(&tokens);
    for (size_t before = rest.len; table_definition_next(&rest, &arena, &table);
         before = rest.len) {
        require(rest.len < before &&
                text_end(rest) == text_end(buffer_text(&tokens)));
        require(strlen(table.name) <= size);
        for (size_t i = 0; i < table.ncolumns; i++)
            require(strlen(table.columns[i].name) +
                        strlen(table.columns[i].declared) <=
                    2 * size);
    }
    buffer_free(&tokens);
    arena_free(&arena);
    return 0;
}
