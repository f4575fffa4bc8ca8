/* Reads the types before which 0.5.0 to 0.7.0 stopped an acting owner. */
#include "store/migration/conversions.h"

#include "base/json.h"

enum status convert_awaited_type(struct migration_page *page,
                                 struct db_rows *row, struct diag *diag)
{
    struct buffer end = BUFFER_EMPTY;

    (void)diag;
    buffer_append_string(&end, "\",");
    json_write_string(&end, db_get_text(row, 1));
    buffer_append_char(&end, ']');
    migration_write(page, "append",
                    (struct db_value[]){db_text_value(db_get_text(row, 2)),
                                        db_text_value(buffer_text(&end))},
                    2);
    buffer_free(&end);
    return STATUS_OK;
}
