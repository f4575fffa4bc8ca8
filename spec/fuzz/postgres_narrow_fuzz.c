/*
 * The classifier of DDL stays within any input, and changes only a routine.
 */
#include "driver/db/postgres/postgres_narrow.h"

#include <stdint.h>
#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char url[] = "search_path%3Dmoontide_scratch_1%2Cmoontide_scratch_0";
    const struct db_session session = {.url = url};
    const struct text sql = {(const char *)data, size};
    const struct postgres_narrow narrow = postgres_narrow_of(&session, sql,
                                                             DB_PERSON);
    struct buffer text = BUFFER_EMPTY;

    postgres_narrow_text(&session, narrow, sql, &text);
    if (narrow.routine == text_equal(buffer_text(&text), sql) ||
        (narrow.routine && narrow.statement))
        abort();
    buffer_free(&text);
    return 0;
}
