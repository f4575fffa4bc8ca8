/*
 * Any input is parsed into values that lie within it, and each value is encoded
 * with the length that it had. No E frame counts as a success.
 */
#include "driver/db/jdbc/jdbc_wire.h"

#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct text rest = {(const char *)data, size};
    struct buffer again = BUFFER_EMPTY;
    struct db_value value;
    struct diag diag;
    size_t command;

    if (jdbc_wire_failure(rest, &command, &diag) == STATUS_OK)
        abort();
    while (jdbc_wire_take(&rest, &value)) {
        jdbc_wire_value(&again, &value);
        if (again.len != size - rest.len)
            abort();
    }
    buffer_free(&again);
    return 0;
}
