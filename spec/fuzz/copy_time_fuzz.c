/*
 * A copy reads its own spelling of a date or a time back unchanged. Otherwise
 * the checksums of the two databases would differ.
 */
#include "feature/copy/copy_time.h"

#include <stdint.h>
#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char once[COPY_TIME_SIZE], twice[COPY_TIME_SIZE];
    struct copy_limit limit;

    if (size == 0)
        return 0;
    limit = (struct copy_limit){.kind = *data & 1 ? COPY_DAY : COPY_CLOCK,
                                .cuts = (*data & 2) != 0,
                                .has_zone = (*data & 4) != 0,
                                .scale = *data >> 3 & 7};
    if (copy_time_spell(&limit, (struct text){(const char *)data + 1, size - 1},
                        once) &&
        !(copy_time_spell(&limit, text_of(once), twice) &&
          strcmp(once, twice) == 0 && copy_time_same(text_of(once), twice)))
        abort();
    return 0;
}
