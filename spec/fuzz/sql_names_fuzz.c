/*
 * The SQL name scanners advance on any input and stay within it.
 */
#include "driver/db/sql_scan.h"
#include "script/value/sql_names.h"

#include <stdint.h>
#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void require(bool condition)
{
    if (!condition)
        abort();
}

static bool within(struct text part, struct text whole)
{
    return part.data >= whole.data && part.data <= text_end(whole) &&
           part.len <= (size_t)(text_end(whole) - part.data);
}

static void check_dialect(struct text sql, const char *dialect)
{
    struct arena arena = ARENA_EMPTY;
    struct text rest = sql, token;
    size_t count;

    for (size_t before = sql.len; sql_scan_next(&rest, dialect, &token);
         before = rest.len)
        require(within(token, sql) && within(rest, sql) && rest.len < before);
    require(!sql_names_reads(sql, dialect, "p") ||
            sql_names_has(sql, dialect, "p"));
    for (int qualified = 0; qualified < 2; qualified++) {
        const char **tables = sql_names_created(sql, dialect, qualified, &arena,
                                                &count);

        require(count == 0 || sql_names_has(sql, dialect, "create"));
        for (size_t i = 0; i < count; i++)
            require(memmem(sql.data, sql.len, tables[i], strlen(tables[i])) !=
                    NULL);
    }
    arena_free(&arena);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const char *const dialects[] = {"sqlite", "postgres", "mysql", "h2"};
    const struct text sql = {(const char *)data, size};
    struct text rest = sql, left, right;
    size_t dots = 0, pairs = 0;

    for (size_t i = 0; i < size; i++)
        dots += data[i] == '.';
    while (sql_names_next_pair(&rest, &left, &right)) {
        require(within(rest, sql) && within(left, sql) && within(right, rest));
        require(text_end(left) < rest.data && ++pairs <= dots);
    }
    require(pairs == dots);
    for (size_t i = 0; i < sizeof(dialects) / sizeof(*dialects); i++)
        check_dialect(sql, dialects[i]);
    return 0;
}
