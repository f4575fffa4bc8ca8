/*
 * The parsers of `tables` files advance on any input and stay within it.
 */
#include "driver/db/sql_scan.h"
#include "store/schema/table_definition.h"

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
    struct table_statement statement;
    struct text rest;

    sql_scan_tokens((struct text){(const char *)data, size}, dialects[size % 3],
                    &tokens);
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
    rest = (struct text){(const char *)data, size};
    for (const char *at = rest.data;
         table_definition_statement(&rest, dialects[size % 3], &statement);
         at = rest.data)
        require(statement.sql.len > 0 && statement.sql.data == at &&
                text_end(statement.sql) == rest.data);
    require(rest.len == 0);
    buffer_free(&tokens);
    arena_free(&arena);
    return 0;
}
