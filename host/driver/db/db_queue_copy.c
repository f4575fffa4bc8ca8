#include "driver/db/db_queue_copy.h"

#include "driver/db/db_core.h"

enum status db_queue_copy(struct db *db, enum db_bulk what,
                          const struct db_table *table,
                          const struct db_value *values, size_t nrows,
                          int64_t tag, struct diag *diag)
{
    enum status status = db_queue_bulk(db, what, table, values, nrows, tag,
                                       diag);

    if (status == STATUS_OK && nrows > 0)
        queue_keep(&db->queue);
    return status;
}
